// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package load_test

import (
	"context"
	"errors"
	"math/bits"
	"reflect"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/load"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// recordingHub has a Freeze in the namespaces fleet and hub. It records its lists, and fails that of Checks if failure is set.
func recordingHub(t *testing.T, listed *[]string, failure error) client.Reader {
	t.Helper()
	hub := fakeapi.Hub(t, &fleetv1.Freeze{Namespace: "fleet", Name: "own"}, &fleetv1.Freeze{Namespace: "hub", Name: "all"}).Build()
	return interceptor.NewClient(hub, interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
			*listed = append(*listed, reflect.TypeOf(list).Elem().Name())
			if _, is := list.(*fleetv1.CheckList); is && failure != nil {
				return failure
			}
			return c.List(ctx, list, opts...)
		},
	})
}

func TestEachKindIsListedOnce(t *testing.T) {
	var listed []string
	hub := recordingHub(t, &listed, nil)
	s, err := load.Snapshot(t.Context(), hub, "fleet", "hub", model.KindFreeze)
	if diff := cmp.Diff([]string{"FreezeList"}, listed); diff != "" || err != nil || s.Unread != model.AllKinds&^model.KindFreeze {
		t.Errorf("%v; the unread kinds are %b; lists (-want +got):\n%s", err, s.Unread, diff)
	}
	err = load.Into(t.Context(), hub, &s, model.AllKinds)
	if err != nil || s.Lacks(model.AllKinds) || len(listed) != bits.OnesCount(uint(model.AllKinds)) {
		t.Errorf("%v; the unread kinds are %b after the lists %v", err, s.Unread, listed)
	}
}

func TestTheFreezesOfTheHubAreReadOnce(t *testing.T) {
	for namespace, want := range map[string]int{"fleet": 2, "hub": 1, "": 2} {
		s, err := load.Snapshot(t.Context(), recordingHub(t, new([]string), nil), namespace, "hub", model.AllKinds)
		if len(s.Freezes) != want || err != nil {
			t.Errorf("namespace %q has %d Freezes, want %d: %v", namespace, len(s.Freezes), want, err)
		}
	}
}

func TestAKindThatCannotBeListedStaysUnread(t *testing.T) {
	failure := errors.New("timeout")
	s, err := load.Snapshot(t.Context(), recordingHub(t, new([]string), failure), "fleet", "hub", model.AllKinds)
	if !errors.Is(err, failure) || s.Lacks(model.KindPolicy) || !s.Lacks(model.KindCheck) || !s.Lacks(model.KindFreeze) {
		t.Errorf("%v; the unread kinds are %b", err, s.Unread)
	}
}
