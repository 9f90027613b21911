// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package program_test

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/clock"
	"k8s.io/utils/dump"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/windlass-dev/windlass/cmd/internal/program"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// reader returns a client of an installation, whose resource versions depend on its content. With an error, each read fails.
func reader(t *testing.T, change func(*program.InstalledObjects), fails error) client.WithWatch {
	t.Helper()
	o, b := chart(t), fakeapi.NewBuilder().WithScheme(newScheme(t))
	if change != nil {
		change(&o)
	}
	add := func(object client.Object) {
		object.SetResourceVersion(fmt.Sprint(crc32.ChecksumIEEE([]byte(dump.ForHash(object)))))
		b.WithObjects(object)
	}
	for i := range o.CRDs {
		add(&o.CRDs[i])
	}
	for i := range o.Policies {
		add(&o.Policies[i])
	}
	for i := range o.Bindings {
		add(&o.Bindings[i])
	}
	if fails != nil {
		b.WithInterceptorFuncs(interceptor.Funcs{
			Get: func(context.Context, client.WithWatch, client.ObjectKey, client.Object, ...client.GetOption) error {
				return fails
			},
			List: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) error { return fails },
		})
	}
	return b.Build()
}

func dropLabels(o *program.InstalledObjects) { o.CRDs[0].Labels = nil }

func failGets(c client.WithWatch) client.Reader {
	return interceptor.NewClient(c, interceptor.Funcs{
		Get: func(context.Context, client.WithWatch, client.ObjectKey, client.Object, ...client.GetOption) error {
			return errors.New("connection reset")
		},
	})
}

func TestAnUnchangedInstallationIsNotReadAgain(t *testing.T) {
	current := reader(t, nil, nil)
	m := &program.InstallationMonitor{Reader: current}
	m.Check(t.Context())
	m.Reader = interceptor.NewClient(current, interceptor.Funcs{
		Get: func(_ context.Context, _ client.WithWatch, key client.ObjectKey, _ client.Object, _ ...client.GetOption) error {
			t.Errorf("%s was read again", key.Name)
			return nil
		},
	})
	if m.Check(t.Context()); m.Ready(nil) != nil {
		t.Error(m.Ready(nil))
	}
}

func TestMonitorReportsReadinessAndWhetherTheHubMayWrite(t *testing.T) {
	current, unreachable := reader(t, nil, nil), reader(t, nil, errors.New("connection refused"))
	oldCRD, oldPolicy := reader(t, dropField, nil), reader(t, addVariable, nil)
	oldRBAC := reader(t, nil, apierrors.NewForbidden(schema.GroupResource{Resource: "customresourcedefinitions"}, approvals, errors.New("no")))
	type result struct{ Ready, Writes, NamesCommand bool }
	for name, tc := range map[string]struct {
		checks []client.Reader
		want   result
	}{
		"current":                   {[]client.Reader{current}, result{Ready: true, Writes: true}},
		"an old CRD":                {[]client.Reader{oldCRD}, result{NamesCommand: true}},
		"a CRD that becomes old":    {[]client.Reader{current, oldCRD}, result{NamesCommand: true}},
		"a CRD that is upgraded":    {[]client.Reader{oldCRD, current}, result{Ready: true, Writes: true}},
		"a policy that is modified": {[]client.Reader{current, oldPolicy}, result{Writes: true, NamesCommand: true}},
		"a binding that only warns": {[]client.Reader{current, reader(t, onlyWarn, nil)}, result{Writes: true, NamesCommand: true}},
		"a CRD that is deleted":     {[]client.Reader{current, reader(t, dropCRD, nil)}, result{NamesCommand: true}},
		"a CRD without its label that becomes old": {
			[]client.Reader{reader(t, dropLabels, nil), reader(t, func(o *program.InstalledObjects) { dropLabels(o); dropField(o) }, nil)},
			result{NamesCommand: true},
		},
		"a change whose first read fails": {[]client.Reader{current, failGets(oldCRD), oldCRD}, result{NamesCommand: true}},
		"RBAC permissions that return":    {[]client.Reader{current, oldRBAC, current}, result{Ready: true, Writes: true}},
		"an old policy":                   {[]client.Reader{oldPolicy}, result{Writes: true, NamesCommand: true}},
		"old RBAC permissions":            {[]client.Reader{oldRBAC}, result{NamesCommand: true}},
		"unreachable from the start":      {[]client.Reader{unreachable}, result{}},
		"unreachable after a good read":   {[]client.Reader{current, unreachable}, result{Ready: true, Writes: true}},
	} {
		t.Run(name, func(t *testing.T) {
			m := &program.InstallationMonitor{}
			for _, m.Reader = range tc.checks {
				m.Check(t.Context())
			}
			err := m.Ready(nil)
			got := result{err == nil, m.MayWrite() == nil, err != nil && strings.Contains(err.Error(), "windlass init")}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("%v (-want +got):\n%s", err, diff)
			}
		})
	}
}

// eagerClock ends each wait at once.
type eagerClock struct{ clock.RealClock }

func (eagerClock) After(time.Duration) <-chan time.Time { return time.After(0) }

func TestARunningHubStopsWhenACRDBecomesOutdated(t *testing.T) {
	m := &program.InstallationMonitor{Reader: reader(t, nil, nil), Clock: eagerClock{}}
	m.Check(t.Context())
	m.Reader = reader(t, dropField, nil)
	if err := m.Start(t.Context()); err == nil || !strings.Contains(err.Error(), "windlass init") {
		t.Errorf("got %v, want an error that names the command", err)
	}
}
