// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/fleet/advice"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

// denyWrites lasts until the repair. Half of the time a Freeze follows, which needs such a write.
func (f *randomFleet) denyWrites() {
	d := oneOf(f, "denied writes", []option[virtual.Denial]{
		{"holds", virtual.Denial{Text: "windlass.dev/held"}},
		{"MachineDeployments", virtual.Denial{Kind: "MachineDeployment"}},
		{"Clusters", virtual.Denial{Kind: "Cluster"}},
		{"all", virtual.Denial{}},
	}...).value
	d.Code = oneOf[int32](f, "code", http.StatusForbidden, http.StatusUnprocessableEntity, http.StatusInternalServerError)
	f.allowWrites()
	f.note("  %+v", d)
	f.Deny(mgmt, d)
	if f.stops.denied = true; f.oneIn(2, "and a Freeze") {
		f.note("freeze")
		f.command("freeze", "--all")
	}
}

// allowWrites returns when the hub has repeated the denied writes.
func (f *randomFleet) allowWrites() {
	if f.Deny(mgmt, virtual.Denial{}); f.stops.denied {
		f.Run(70 * time.Second)
		f.stops.denied = false
	}
}

// reportsDeniedStop reports whether a required action quotes the denial. Nothing else excuses a start after a stop.
func (f *randomFleet) reportsDeniedStop() bool {
	if !f.stops.denied {
		return false
	}
	listed, _ := json.Marshal(f.required())
	return strings.Contains(string(listed), virtual.DenialText) || f.Clock.Since(f.stops.disturbedAt) < time.Minute
}

// checkStalls lets the current faults persist in a copy of the fleet. At every quiet point each rollout must have made progress, wait
// with a known end, or require action.
func (f *randomFleet) checkStalls() {
	if len(f.unfinished()) == 0 {
		return
	}
	fork := &randomFleet{Env: f.Fork(f.t), t: f.t}
	fork.StartHub()
	last, since := "", fork.Clock.Now()
	for end := since.Add(48 * time.Hour); fork.Clock.Now().Before(end); {
		fork.Run(20 * time.Minute)
		silent := fork.silentRollouts()
		if len(silent) == 0 {
			return
		}
		if now := fork.achievements(); now != last {
			last, since = now, fork.Clock.Now()
		}
		if fork.Clock.Since(since) > fork.longestSilence() { // No window or soak of this test is that long.
			fork.violates("silent stall", "if the faults persist, rollout %s makes no progress from %s on, and requires no action",
				silent[0].Name, since.Format(time.DateTime))
		}
	}
}

// achievements changes when a rollout starts or ends, or a machine or a cluster finishes. Repeated attempts do not change it.
func (f *randomFleet) achievements() (text string) {
	for _, ro := range f.unfinished() {
		text += fmt.Sprint(ro.Name, ro.Status.Wave, ro.Status.Done, ro.Status.Failed, ro.Status.Skipped)
	}
	return fmt.Sprint(text, len(f.Created))
}

// longestSilence is longer while a cluster waits for another client, or for machines that cannot be stopped. A local failure
// requires action after a day, and a paused canary is replaced then.
func (f *randomFleet) longestSilence() time.Duration {
	if slices.ContainsFunc(virtual.List[*fleetv1.ClusterUpgrade](f.Env), func(cu *fleetv1.ClusterUpgrade) bool { return cu.Status.LocalFailure != nil }) {
		return 26 * time.Hour
	}
	if slices.ContainsFunc(f.unfinished(), f.waitsForPausedWitness) {
		return 26 * time.Hour
	}
	for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](f.Env) {
		if slices.Contains([]string{"ForeignUpgrade", "ClaimedByOther", "ClusterDeleting", "CleaningUp"}, cu.Status.Reason) {
			return 14 * time.Hour
		}
	}
	return 4 * time.Hour
}

// waitsForPausedWitness reports whether a rollout waits for a canary or a trial until a known time, and a Cluster is paused.
func (f *randomFleet) waitsForPausedWitness(ro *fleetv1.Rollout) bool {
	if w := ro.Status.Waiting; w == nil || w.Reason != policy.ReasonCanaryDeferred || w.Until == nil {
		return false
	}
	return slices.ContainsFunc(f.Objects(mgmt, "Cluster"), func(c *unstructured.Unstructured) bool {
		paused, _, _ := unstructured.NestedBool(c.Object, "spec", "paused")
		return paused
	})
}

// silentRollouts returns the unfinished rollouts that no required action explains.
func (f *randomFleet) silentRollouts() []*fleetv1.Rollout {
	items := f.required()
	return slices.DeleteFunc(f.unfinished(), func(ro *fleetv1.Rollout) bool {
		behindAnother := f.waitsForAnother(ro)
		if f.awaitsNextRelease(ro) || f.waitsForOwner(ro) || behindAnother && slices.ContainsFunc(f.unfinished(), f.waitsForOwner) {
			return true
		}
		return slices.ContainsFunc(items, func(item advice.Item) bool {
			brokenCluster := item.Reason == "ClusterBroken" && (behindAnother || item.Policy == ro.Spec.Policy.Name && waitsForVerdict(ro))
			if undo := f.rollbackOf(item.Name); undo != nil && undo.Rollout == ro.Name && waitsForVerdict(ro) {
				return true
			}
			return listsRollout(item, ro) || item.Kind == "ManagementCluster" || behindAnother && item.Kind == "Rollout" || brokenCluster
		})
	})
}

// waitsForVerdict reports whether a broken cluster has stopped a rollout. The required action then belongs to that cluster.
func waitsForVerdict(ro *fleetv1.Rollout) bool {
	reasons := []string{
		policy.ReasonVersionSuspended, policy.ReasonSoakCheckFailed, policy.ReasonCanaryFailed, policy.ReasonFailureBudgetExceeded,
		policy.ReasonNothingProven, policy.ReasonRolledBack,
	}
	return ro.Status.Waiting != nil && slices.Contains(reasons, ro.Status.Waiting.Reason)
}

func (f *randomFleet) recoversAutomatically(ro *fleetv1.Rollout) bool {
	return slices.ContainsFunc(virtual.List[*fleetv1.RolloutPolicy](f.Env), func(p *fleetv1.RolloutPolicy) bool {
		return p.UID == ro.Spec.Policy.UID && p.RecoversAutomatically()
	})
}

// waitsForOwner reports whether a rollout with automatic recovery has only paused clusters left. They require action after a week.
func (f *randomFleet) waitsForOwner(ro *fleetv1.Rollout) bool {
	left := slices.DeleteFunc(virtual.List[*fleetv1.ClusterUpgrade](f.Env), func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Spec.Rollout.UID != ro.UID || cu.Status.EndedAt != nil
	})
	return f.recoversAutomatically(ro) && len(left) > 0 && !slices.ContainsFunc(left, func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Status.Reason != policy.ReasonClusterPaused && cu.Status.Reason != policy.ReasonOwnerPaused
	})
}

func (f *randomFleet) waitsForAnother(ro *fleetv1.Rollout) bool {
	reasons := []string{policy.ReasonHigherPriorityRollout, policy.ReasonClaimedByOther, policy.ReasonMaxConcurrency}
	if w := ro.Status.Waiting; w != nil && slices.Contains(reasons, w.Reason) {
		return true
	}
	return slices.ContainsFunc(virtual.List[*fleetv1.ClusterUpgrade](f.Env), func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Spec.Rollout.UID == ro.UID && slices.Contains(reasons, cu.Status.Reason)
	})
}
