// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show_test

import (
	"context"
	"errors"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

func started(t *testing.T, hub client.WithWatch) *show.Source {
	t.Helper()
	s := show.NewSource(hub, "fleet")
	s.Start(t.Context())
	t.Cleanup(s.Wait)
	return s
}

func TestListSelectsByNamespaceAndLabel(t *testing.T) {
	freeze := func(namespace, name, team string) client.Object {
		return &fleetv1.Freeze{Namespace: namespace, Name: name, Labels: map[string]string{"team": team}}
	}
	s := started(t, fakeapi.Hub(t, freeze("fleet", "a", "x"), freeze("fleet", "b", "y"), freeze("other", "c", "x")).Build())
	for _, c := range []struct {
		options []client.ListOption
		want    []string
	}{
		{[]client.ListOption{client.InNamespace("fleet"), client.MatchingLabels{"team": "x"}}, []string{"a"}},
		{[]client.ListOption{client.InNamespace("fleet")}, []string{"a", "b"}},
		{nil, []string{"a", "b", "c"}},
		{[]client.ListOption{client.InNamespace("other")}, []string{"c"}}, // from the informer of all namespaces
	} {
		freezes, err := kube.List[fleetv1.Freeze](t.Context(), s, c.options...)
		var got []string
		for _, f := range freezes {
			got = append(got, f.Name)
		}
		if diff := cmp.Diff(c.want, slices.Sorted(slices.Values(got))); diff != "" || err != nil {
			t.Errorf("%v: %v (-want +got):\n%s", c.options, err, diff)
		}
	}
}

func TestAKindThatCannotBeListedIsAnError(t *testing.T) {
	for name, c := range map[string]struct {
		err    error
		broken bool
	}{
		"forbidden":      {apierrors.NewForbidden(fleetv1.GroupVersion.WithResource("freezes").GroupResource(), "", errors.New("no")), false},
		"a server error": {apierrors.NewInternalError(errors.New("no")), true},
	} {
		t.Run(name, func(t *testing.T) {
			s := started(t, interceptor.NewClient(fakeapi.Hub(t).Build(), interceptor.Funcs{
				List: func(ctx context.Context, hub client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
					if _, is := list.(*fleetv1.FreezeList); is {
						return c.err
					}
					return hub.List(ctx, list, opts...)
				},
			}))
			if _, err := kube.List[fleetv1.Freeze](t.Context(), s); !errors.Is(err, c.err) {
				t.Errorf("the error is %v", err)
			}
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			broken := false
			for s.Next(ctx, func(state show.WatchState) { broken = state.Broken != nil; cancel() }) && c.broken {
				t.Log("objects have changed before the state was reported")
			}
			if broken != c.broken {
				t.Errorf("the connection is broken: %t", broken)
			}
		})
	}
}
