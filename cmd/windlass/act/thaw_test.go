// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act_test

import (
	"context"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/windlass-dev/windlass/cmd/windlass/act"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestThawFailsOnlyIfAConcurrentWriteChangesTheSpec(t *testing.T) {
	const name = "freeze-all-4d2kq"
	type result struct {
		Failed           bool
		Reason, LiftedBy string
	}
	for title, c := range map[string]struct {
		write func(*fleetv1.Freeze)
		want  result
	}{
		"a label": {
			func(f *fleetv1.Freeze) { f.Labels = map[string]string{"team": "storage"} },
			result{Reason: "nodes lose their disks; ended: disk replaced", LiftedBy: "oncall@example.com"},
		},
		"its reason": {
			func(f *fleetv1.Freeze) { f.Spec.Reason = "and their network" },
			result{Failed: true, Reason: "and their network"},
		},
	} {
		t.Run(title, func(t *testing.T) {
			w := newFixture(t)
			w.freeze()
			p, _ := w.person(act.Options{})
			overtake := sync.OnceFunc(func() { virtual.Edit(w.Env, name, c.write) })
			p.Hub = interceptor.NewClient(p.Hub, interceptor.Funcs{
				Patch: func(ctx context.Context, hub client.WithWatch, o client.Object, patch client.Patch, opts ...client.PatchOption) error {
					overtake()
					return hub.Patch(ctx, o, patch, opts...)
				},
			})

			failure := p.Thaw(t.Context(), name)

			var f fleetv1.Freeze
			if err := w.Operator().Get(t.Context(), client.ObjectKey{Namespace: "fleet", Name: name}, &f); err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(c.want, result{failure != nil, f.Spec.Reason, f.Spec.LiftedBy}); diff != "" {
				t.Errorf("error %v (-want +got):\n%s", failure, diff)
			}
		})
	}
}
