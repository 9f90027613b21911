// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package orchestrate_test

import (
	"testing"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/windlass-dev/windlass/engine/orchestrate"
)

// Workers are never newer than the control plane, in whatever order the upgrades are requested.
func TestPoolRequestedWithItsControlPlaneIsUpgradedAfterIt(t *testing.T) {
	w := newFixture(t, 1, 1)
	w.grant("a")
	w.grant("cp")
	w.settle("a")
	same(t, "marked", []string(nil), w.marked())
	same(t, "reason shown", orchestrate.ControlPlaneInFlight, w.waits("a"))
	w.annotate("cp", nil, keys.To)
	w.settle("a")
	same(t, "marked after the control plane", []string{"a-0"}, w.marked())
}

// Nothing else triggers a reconcile of the pools.
func TestFinishedControlPlaneEnqueuesItsPools(t *testing.T) {
	w := newFixture(t, 1, 1)
	w.grant("cp")
	asked := w.get("cp")
	w.annotate("cp", nil, keys.To)
	done := w.get("cp")
	for _, watch := range w.orchestrator(nil).Watches() {
		if watch.GVK != done.GroupVersionKind() || watch.Matters == nil {
			continue
		}
		same(t, "requests", []orchestrate.Request{request("a")}, watch.Requests(t.Context(), done))
		same(t, "it is done", true, watch.Matters(asked, done))
		same(t, "it is asked", true, watch.Matters(done, asked))
		same(t, "it is as it was", false, watch.Matters(asked, asked))
		return
	}
	t.Error("pools are not woken by their control plane")
}

func TestChangedMachineEnqueuesItsNodeGroupsUnlessAllAreIdle(t *testing.T) {
	asked := map[string]string{keys.To: target}
	for name, c := range map[string]struct {
		granted, machine string
		before, after    map[string]string
		want             []string
	}{
		"nothing is requested":                  {machine: "cp-0", after: map[string]string{onMachine.Release: target}},
		"its pool has a request":                {granted: "a", machine: "a-0", want: []string{"a"}},
		"a pool may wait for it":                {granted: "a", machine: "cp-0", want: []string{"a"}},
		"only another node group has a request": {granted: "cp", machine: "a-0"},
		"it has a manual request":               {machine: "a-0", after: asked, want: []string{"a"}},
		"it is done, and needs no lock":         {machine: "cp-0", before: asked, want: []string{"a", "cp"}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, 1, 1)
			if c.granted != "" {
				w.grant(c.granted)
			}
			before, after, woken := w.get(c.machine), w.get(c.machine), sets.New[string]()
			before.SetAnnotations(c.before)
			after.SetAnnotations(c.after)
			for _, watch := range w.orchestrator(nil).Watches() {
				if watch.GVK == kinds.Machine && (watch.Matters == nil || watch.Matters(before, after)) {
					for _, r := range watch.Requests(t.Context(), after) {
						woken.Insert(r.Name)
					}
				}
			}
			same(t, "woken", sets.New(c.want...), woken)
		})
	}
}
