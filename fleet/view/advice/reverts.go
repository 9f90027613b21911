// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"fmt"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// A client that undoes an upgrade is one cause, whether it does so during the upgrade or after it. It has one item for each cluster:
// that of a rollout which it has stopped, or else its own. Held pools and the lag of the cluster are its effects.

// withReverts adds the reverted clusters to the listed items.
func (a advisor) withReverts(listed []Item) []Item {
	var own []Item
	for _, wc := range a.WorkloadClusters {
		r := a.revertOf(wc)
		if r.stopped == nil && r.record == nil {
			continue
		}
		var holds []Item
		listed, holds = r.withoutEffects(listed)
		switch i := slices.IndexFunc(listed, r.isCauseOf); {
		case i >= 0:
			r.addTo(&listed[i], holds)
		case r.requiresAction() || len(holds) > 0:
			own = append(own, r.item(holds))
		}
	}
	return append(listed, own...)
}

// reverted is a cluster in which another client may have undone the writes of the hub.
type reverted struct {
	subject

	cluster *fleetv1.WorkloadCluster
	// record is set for a revert after a verified upgrade, and stopped is an upgrade that a revert has interrupted.
	record  *fleetv1.Revert
	stopped *fleetv1.ClusterUpgrade
	// declared means that a ClusterRepository declares the cluster.
	declared bool
}

func (a advisor) revertOf(wc *fleetv1.WorkloadCluster) reverted {
	r := reverted{cluster: wc}
	if v := wc.Status.Verified; v != nil && !a.wasRepairedByOwner(wc) {
		r.record = v.Revert
	}
	upgrades := a.UpgradesOf(wc.Namespace, wc.Path())
	r.stopped = a.stoppedByRevert(upgrades)
	if r.record == nil && r.stopped == nil {
		return r
	}
	if r.stopped != nil && !wc.Status.Verified.WentBack() { // The later revert counts.
		r.record = nil
	}
	r.subject = a.subjectOf(wc)
	r.member = wc.Spec.ManagementCluster
	r.declared = a.RepositoryOf(wc) != nil
	if len(upgrades) > 0 {
		last := lastOfItsPolicy(upgrades)
		r.policyName = last.Labels[model.PolicyLabel]
		r.rollout = a.currentRollout(last)
	}
	return r
}

// lastOfItsPolicy returns the last upgrade of the policy that has started the cluster last, or else the last of all. A later plan of
// another policy, such as a minor upgrade, does not restore what was reverted.
func lastOfItsPolicy(upgrades []*fleetv1.ClusterUpgrade) *fleetv1.ClusterUpgrade {
	started := upgrades[len(upgrades)-1]
	for _, cu := range upgrades {
		if fleetv1.Instant(cu.Status.StartedAt).After(fleetv1.Instant(started.Status.StartedAt)) {
			started = cu
		}
	}
	last := started
	for _, cu := range upgrades {
		if cu.Labels[model.PolicyLabel] == started.Labels[model.PolicyLabel] {
			last = cu
		}
	}
	return last
}

// stoppedByRevert returns the last upgrade that has started, if a revert has interrupted it.
func (a advisor) stoppedByRevert(upgrades []*fleetv1.ClusterUpgrade) (stopped *fleetv1.ClusterUpgrade) {
	for _, cu := range upgrades {
		switch {
		case cu.Status.Reason == policy.ReasonDowngrade: // Its owner has upgraded the cluster past the target since.
			stopped = nil
		case outcome.IsReverted(&cu.Status) && model.Traits(cu).WritesVersion && !cu.Spec.Skip && !cu.TriedAgain() && a.ClusterOf(cu) != nil:
			stopped = cu
		case cu.Status.StartedAt != nil:
			stopped = nil
		}
	}
	return stopped
}

// currentRollout returns the name of the last rollout that has the policy and the version of an upgrade. A catch-up for other clusters
// may have followed its own.
func (a advisor) currentRollout(cu *fleetv1.ClusterUpgrade) string {
	own := a.rolloutOf(cu)
	for _, ro := range a.Rollouts {
		if own != nil && ro.Spec.Policy == own.Spec.Policy && ro.Spec.Target.Version == own.Spec.Target.Version && !ro.IsRollback() && a.IsCurrent(ro) {
			return ro.Name
		}
	}
	return cu.Spec.Rollout.Name
}

// requiresAction is false once the cluster is upgraded again and the same write can no longer undo that.
func (r reverted) requiresAction() bool {
	switch {
	case r.record == nil, r.record.State == fleetv1.RevertIntended:
		return false
	case r.record.State == fleetv1.RevertRestored:
		return !r.declared && !r.isGuarded()
	}
	return true
}

// isGuarded reports whether the management cluster refuses the same write. The guard of an earlier release does not cover variables.
func (r reverted) isGuarded() bool {
	mc := r.ManagementCluster(r.namespace, r.member)
	if mc == nil || !mc.Spec.GuardVersions {
		return false
	}
	return r.cluster.Status.ClusterClass == "" || !mc.Status.GuardOutdated
}

// withoutEffects removes the cluster from the items that only list it as behind, and returns the items of its holds.
func (r reverted) withoutEffects(listed []Item) (kept, holds []Item) {
	wentBack := r.record != nil && r.record.State != fleetv1.RevertRestored
	for _, item := range listed {
		switch {
		case !item.concerns(r.cluster):
		case item.Hold != nil && r.stopped != nil && r.stopped.Status.Commit == nil: // A GitOps tool may still apply a reverted commit.
			holds = append(holds, item)
			continue
		case item.Reason == leftBehind && wentBack:
			if item = r.withoutCluster(item); len(item.Causes)+item.More == 0 {
				continue
			}
		}
		kept = append(kept, item)
	}
	return kept, holds
}

func (r reverted) withoutCluster(item Item) Item {
	item.Causes = slices.DeleteFunc(slices.Clone(item.Causes), func(c Cause) bool {
		hasOwnFault := c.Why != nil && c.Why.Reason != policy.ReasonFailedBefore && r.stopped == nil
		return c.Cluster == r.name && !hasOwnFault
	})
	item.What = fmt.Sprintf(endedWithout, r.Qualify(item.Namespace, item.Name), text.Count(len(item.Causes)+item.More, "cluster"))
	return item
}

// isCauseOf reports whether an item is about a rollout that the revert has stopped, during the cluster's upgrade or its soak.
func (r reverted) isCauseOf(item Item) bool {
	if item.Kind != "Rollout" || item.Namespace != r.namespace {
		return false
	}
	if r.stopped != nil {
		return item.concerns(r.cluster) || item.Name == r.stopped.Spec.Rollout.Name && policy.ReasonIs(item.Reason, policy.NamesFailure)
	}
	cu := r.upgradeIn(item.Name, r.cluster)
	goesFirst := cu != nil && (cu.Spec.Canary || cu.Spec.Trial)
	return item.Reason == policy.ReasonSoakStopped && goesFirst && stored.RevertedSince(r.cluster, cu)
}

// addTo names the writer in the item of a rollout, and adds the steps that keep it from repeating the revert.
func (r reverted) addTo(item *Item, holds []Item) {
	if r.stopped == nil {
		item.Causes = append(item.Causes, r.cause(clientText(r.record.Writer)))
	}
	cures := slices.DeleteFunc(r.offer(nil, r.cures), func(step Step) bool {
		return slices.ContainsFunc(item.Steps, func(other Step) bool { return other.When == step.When })
	})
	item.Steps = slices.Concat(cures, item.Steps)
	item.addHolds(holds)
}

// addHolds takes over the items of holds, each with the step that releases it.
func (item *Item) addHolds(holds []Item) {
	for _, held := range holds {
		item.Steps = append(item.Steps, held.Steps[len(held.Steps)-1])
		item.CausedHolds = append(item.CausedHolds, *held.Hold)
	}
}

func (r reverted) item(holds []Item) Item {
	what := "cluster " + r.label() + " was reverted during its upgrade"
	if r.record != nil {
		what = "cluster " + r.label() + " was reverted by " + clientText(r.record.Writer)
	}
	steps := slices.Concat(r.offer(nil, r.cures), r.offer(nil, r.upgradeAgain, r.acceptRevert)) // These are no alternatives to the cures.
	item := r.itemWith(steps, policy.ReasonWriteReverted, what, r.cause("that client"))
	item.addHolds(holds)
	return item
}

func (r reverted) cause(writer string) Cause {
	if r.record == nil {
		return Cause{r.name, action(policy.ReasonWriteReverted, r.stopped.Status.Message, r.stopped.Status.Since)}
	}
	v := r.cluster.Status.Verified
	message := fmt.Sprintf("%s has undone the upgrade to %s", writer, v.Artifact)
	if v.Reverts > 1 {
		message += " " + text.Times(int(v.Reverts))
	}
	if r.record.State == fleetv1.RevertRestored {
		message += ". The hub has upgraded the cluster again, but the next apply of the same file would undo that too"
	} else {
		message += ": " + r.record.Message + ". " + r.outlook()
	}
	return Cause{r.name, action(policy.ReasonWriteReverted, message, &r.record.Time)}
}

// catchesUp reports whether the hub is going to upgrade the cluster again by itself.
func (r reverted) catchesUp() bool {
	if !r.ownPolicy().Spec.UpgradesBehind() || r.stopped != nil {
		return false
	}
	if cu := r.upgradeIn(r.rollout, r.cluster); cu != nil && (cu.Spec.Ineligible != nil || cu.Spec.Skip || isFailed(cu)) {
		return false // Each further catch-up omits it too.
	}
	return !stored.LeftAlone(&r.cluster.Status, r.declared)
}

func (r reverted) outlook() string {
	switch {
	case r.stopped == nil && r.planned(r.namespace, r.name):
		return "Rollout " + r.rollout + " upgrades it again"
	case r.catchesUp():
		return "The hub upgrades it again once, in a catch-up"
	}
	return "The hub leaves it as it is until a restart or the next release"
}

// clientText names a field manager with its tool. d may be nil.
func clientText(d *fleetv1.Declarer) string {
	switch {
	case d == nil:
		return "another client"
	case d.Tool == "":
		return fmt.Sprintf("field manager %q", d.Name)
	}
	return fmt.Sprintf("%s (field manager %q)", d.Tool, d.Name)
}

// isLeftAlone reports whether the cluster of an upgrade was reverted, and catch-up does not upgrade it again.
func isLeftAlone(s *hubstate.State, cu *fleetv1.ClusterUpgrade) bool {
	wc := s.ClusterOf(cu)
	return wc != nil && stored.LeftAlone(&wc.Status, s.RepositoryOf(wc) != nil)
}
