// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// strip removes all of the hub's annotations from pool-a.
func strip(o *cluster.Observation) {
	change("pool-a", func(o *cluster.NodeGroup) { o.To, o.HasTo, o.Ours, o.PlanMatches = "", false, false, false })(o)
}

func TestRepeatedRevertsAreReportedAndStopFurtherWrites(t *testing.T) {
	for name, changes := range map[string]edit{
		"all annotations of a node group": strip,
		"its target":                      change("pool-a", func(o *cluster.NodeGroup) { o.To, o.HasTo = "", false }),
		"its target, to another":          change("pool-a", func(o *cluster.NodeGroup) { o.To, o.HasTo = older, true }),
		"the claim, with all else on the Cluster": func(o *cluster.Observation) {
			o.Claim, o.StartBefore = cluster.Claim{}, time.Time{}
		},
		"the permission": func(o *cluster.Observation) { o.StartBefore = time.Time{} },
	} {
		t.Run(name, func(t *testing.T) {
			w := partiallyUpgraded(t)
			w.o.ChangedBy = "argocd wrote MachineDeployment/pool-a last"
			writes, named := 0, false
			for range 3 * 30 { // every 20 seconds, for half an hour
				changes(&w.o)
				for range 20 {
					step := cluster.Next(w.o, w.now)
					w.checkStep(t, step)
					w.storeStatus(step)
					w.logStep(step)
					if step.Reason == policy.ReasonChangedByOther && step.Phase != policy.Deferred {
						named = true
					}
					if step.Action == cluster.None {
						break
					}
					writes++
					w.apply(step)
				}
				w.now = w.now.Add(20 * time.Second)
				if w.o.Phase == policy.Deferred {
					w.o.Intent = policy.Wait
				}
			}
			if !named || writes > 20 {
				t.Errorf("named: %t, after %d writes in half an hour\n%s", named, writes, w.log.String())
			}
			if w.o.Phase != policy.Deferred || w.o.Reason != policy.ReasonChangedByOther || w.o.Claim.State != cluster.ClaimNone {
				t.Errorf("in the end: %s(%s)\n%s", w.o.Phase, w.o.Reason, w.log.String())
			}
		})
	}
}

// A single revert is repaired silently. Removals by the engine or the hub do not count as reverts.
func TestSingleRevertIsRepaired(t *testing.T) {
	w := partiallyUpgraded(t)
	strip(&w.o)
	w.runToEnd(t)
	if w.o.Phase != policy.Succeeded || w.o.Rewrites != 1 {
		t.Errorf("%s(%s) after %d rewrites\n%s", w.o.Phase, w.o.Reason, w.o.Rewrites, w.log.String())
	}
	w = partiallyUpgraded(t)
	for late := 0; late < 5; w.engine() { // A pool that gets new machines of the old version is requested again.
		if o := find(&w.o, "pool-a"); o.Finished {
			o.Replicas++
			o.Machines = append(o.Machines, owner(cluster.Workers, "", fmt.Sprintf("late-%d", late), 1).Machines...)
			late++
		}
		w.settle(t)
	}
	w.runToEnd(t)
	if w.o.Phase != policy.Succeeded || w.o.Rewrites != 0 {
		t.Errorf("%s(%s) after %d rewrites\n%s", w.o.Phase, w.o.Reason, w.o.Rewrites, w.log.String())
	}
}
