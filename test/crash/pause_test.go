// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package crash_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// The permission of the last hub is still on the cluster. In a large fleet the next one needs seconds for its first decision.
func TestLaw22_NoMachineBeginsThatWasStoppedWhileNoHubRan(t *testing.T) {
	t.Parallel()
	const by, reason = "oncall@example.com", "disks are lost"
	named := metav1.ObjectMeta{Namespace: namespace, Name: "stop"}
	_, points, copies := crashPoints()
	for name, stop := range map[string]func(*world){
		"by a pause": func(w *world) {
			p := w.objects["RolloutPolicy/"+namespace+"/k8s"].(*fleetv1.RolloutPolicy).DeepCopy()
			p.Spec.Paused = true
			w.put(p)
		},
		"by a Freeze": func(w *world) {
			w.create(&fleetv1.Freeze{ObjectMeta: named, Spec: fleetv1.FreezeSpec{
				Scope: fleetv1.FreezeScope{All: new(true)}, By: by, Reason: reason,
			}})
		},
		"by a cancel": func(w *world) {
			w.create(&fleetv1.RolloutAction{ObjectMeta: named, Spec: fleetv1.RolloutActionSpec{
				Rollout: w.rollout().Name, Verb: fleetv1.VerbCancel, By: by, Reason: reason,
			}})
		},
	} {
		t.Run(name, func(t *testing.T) {
			for i, left := range copies {
				if name == "by a cancel" && left.rollout().Name == "" {
					continue // there is nothing to cancel yet
				}
				w := left.copy()
				stop(w)
				before, h := w.refreshes(), w.newHub()
				h.slow = true
				h.runFor(10 * time.Minute)
				if begun := w.refreshes() - before; begun > 0 || !h.engineRuns {
					t.Errorf("the hub ends %s: the next one begins %d refreshes; its engine runs: %t", points[i], begun, h.engineRuns)
				}
			}
		})
	}
}
