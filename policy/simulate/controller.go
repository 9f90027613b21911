// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

const (
	// target and kubelet are placeholders for the release and version of an upgraded machine. Real values are not needed, because
	// the fleet contains only eligible clusters.
	target, kubelet = "target", "v1.0"
)

// observe builds the input of cluster.Next from the simulated state.
func (rc *rolloutCluster) observe() cluster.Observation {
	o, m := rc.stored, rc.fleet.Members[rc.member]
	o.Intent, o.NotAfter, o.NotAfterFor, o.Hold = rc.read.intent, rc.read.notAfter, rc.notAfterRole(), rc.read.hold
	o.BeforeStart, o.WaveOpen, o.AllowSingleControlPlane = rc.in.BeforeStart, rc.read.waveOpen, true
	o.Reachable, o.Access, o.Present, o.Paused = m.Ready, m.Upgrade, !rc.deleted, rc.paused
	if !m.Ready {
		o.ReachMessage, o.UnreachableSince = "management cluster "+rc.member+" is unreachable", m.Since
	}
	switch {
	case rc.holder == rc:
		o.Claim.State = cluster.ClaimOurs
	case rc.holder != nil:
		o.Claim = cluster.Claim{State: cluster.ClaimOther, By: "rollout " + rc.holder.in.Name}
	case rc.claimedBy != "":
		o.Claim = cluster.Claim{State: cluster.ClaimOther, By: rc.claimedBy}
	}
	if rc.blocked != nil && rc.holder != rc { // It waits like a cluster that its rollout holds, and is deferred once its wave is open.
		o.Intent = policy.Wait
		o.Hold = reportedWait(*rc.blocked)
	}
	o.Deferral.OwnerRequest, o.Deferral.Max = rc.ownerRequest, cmp.Or(rc.in.MaxDeferral, policy.UnlimitedDeferral)
	o.Health.Status = cluster.Status(rc.health)
	o.Method, o.Replacement.StableHealth = rc.fleet.Method, o.Health
	o.StartBefore, o.Groups, o.Checks = rc.startBefore, rc.observedGroups(), rc.upgradeChecks()
	rc.observeReview(&o)
	rc.observeLaterMinor(&o)
	return o
}

// waveOpen reports whether the wave of the cluster is open or was open before.
func (rc *rolloutCluster) waveOpen() bool {
	d, wave := &rc.lastDecision, rc.fleet.Clusters[rc.index].Wave
	switch {
	case d.Waiting != nil && d.Waiting.Reason == policy.ReasonHubIsolated, wave < 0, wave >= len(rc.fleet.Waves):
		return false
	case d.Phase == policy.PhaseProgressing:
		return rc.fleet.Waves[wave].Name == d.Current || !rc.fleet.Waves[wave].StartedAt.IsZero()
	}
	return d.Phase == policy.PhaseCatchingUp
}

// observedGroups returns the node groups of the cluster with their machines. They are valid until the next call for any cluster.
func (rc *rolloutCluster) observedGroups() []cluster.NodeGroup {
	groups := slices.Grow(rc.simulation.owners[:0], len(rc.planned))[:len(rc.planned)]
	machines := slices.Grow(rc.simulation.machines[:0], rc.total)[:rc.total]
	clear(machines)
	rc.simulation.owners, rc.simulation.machines = groups, machines
	for i, work := range rc.planned {
		o, group := &groups[i], rc.nodeGroup(i)
		*o = cluster.NodeGroup{
			Kind: group.Kind, Name: group.Name, Role: rc.role(i), Target: target, Present: true,
			GrantedAt: rc.grantedAt(i), Replicas: work.Machines, Machines: machines[:work.Machines],
			Health: cluster.Verdict{Status: cluster.Status(rc.health), Message: "it is not healthy"},
		}
		done := work.Machines
		switch {
		case i > rc.workIndex:
			done = 0
		case i == rc.workIndex:
			done -= rc.work[0].Machines
		}
		machines = machines[work.Machines:]
		for k := range o.Machines {
			m := &o.Machines[k]
			switch {
			case k < done:
				m.Verified.Status, m.Release, m.Kubelet = cluster.True, target, kubelet
			case i == rc.workIndex && k == done && rc.failure != "":
				m.Name, m.LastError = rc.nextMachine(), rc.failure
			case i == rc.workIndex && rc.running != nil && k < done+rc.running.Count:
				m.Name, m.InFlight = rc.nextMachine(), true
			}
		}
		rc.model().describe(rc, i, o)
	}
	return groups
}

// nodeGroup returns the name of an item of the planned work, or else its number.
func (rc *rolloutCluster) nodeGroup(i int) NodeGroup {
	if i < len(rc.nodeGroups) {
		return rc.nodeGroups[i]
	}
	return NodeGroup{Kind: "NodeGroup", Name: strconv.Itoa(i + 1)}
}

// grantedAt returns the start time of a node group that this rollout has finished upgrading, or zero for any other.
func (rc *rolloutCluster) grantedAt(owner int) time.Time {
	if owner >= rc.workIndex {
		return time.Time{}
	}
	return rc.stored.StartedAt
}

// nextMachine returns the name of the machine that is being upgraded, or else of the next one.
func (rc *rolloutCluster) nextMachine() string { return rc.name() + "-" + strconv.Itoa(rc.done+1) }

// store persists the state that the controller needs for its next step. It reports whether that requires another reconcile.
func (rc *rolloutCluster) store(step cluster.Step) (changed bool) {
	o := &rc.stored
	if changed = step.Phase != o.Phase || step.Reason != o.Reason; changed {
		o.Since = rc.now
	}
	o.Phase, o.Reason, o.Message = step.Phase, step.Reason, step.Message
	o.Fault = step.Fault
	o.LastError, o.Settled = step.LastError, step.Settled
	o.Worked = o.Worked.Run(step.WorkAllowed && o.ProgressDeadline > 0, rc.now)
	o.Blocked = step.CountBlocked(o.Blocked, rc.now)
	if waits := step.Phase == policy.Pending || step.Phase == policy.Deferred; step.Starts || waits && step.Settled {
		o.StartedAt = rc.transitionTime(step.Starts, o.StartedAt)
	}
	o.VerifiedSince = rc.transitionTime(step.AllVerified, o.VerifiedSince)
	startsCounting := step.DeferralCounts && o.Deferral.Since.IsZero() // Only the next step knows when that ends.
	o.Deferral.Since = rc.transitionTime(step.DeferralCounts, o.Deferral.Since)
	return changed || startsCounting
}

// transitionTime returns the transition time of a condition: zero if it is false, otherwise the stored time, which defaults to now.
func (rc *rolloutCluster) transitionTime(is bool, stored time.Time) time.Time {
	switch {
	case !is:
		return time.Time{}
	case stored.IsZero():
		return rc.now
	}
	return stored
}

// applyStep applies the action of a step to the simulated cluster.
func (rc *rolloutCluster) applyStep(step cluster.Step) {
	switch step.Action {
	case cluster.TakeClaim:
		rc.holder = rc
	case cluster.ReleaseClaim:
		rc.releaseClaim()
	case cluster.SetPermission:
		rc.startBefore = step.Until
	case cluster.GrantOwner:
		rc.granted, rc.upgrading, rc.held = rc.workIndex+1, true, false
	case cluster.ProposeCommit:
		rc.propose()
		rc.followReview()
	case cluster.WithdrawOwner:
		rc.model().stop(rc)
	case cluster.Settle:
		rc.granted, rc.startBefore = 0, time.Time{}
	case cluster.None, cluster.ClearReleases, cluster.RetireOwner, cluster.ReturnRelease, cluster.DeleteMachine,
		cluster.RefillPool, cluster.DisownPools, cluster.AnnounceCommit, cluster.PushCommit, cluster.RevertCommit, cluster.RecordValues,
		cluster.CompleteK8sdUpgrade, cluster.DeleteK8sdUpgrade, cluster.SetTemplateRelease: // never needed here
	}
}

// releaseClaim lets other rollouts upgrade the cluster.
func (rc *rolloutCluster) releaseClaim() {
	rc.holder = nil
	for _, r := range rc.rollouts {
		if other := r.byPath[rc.path]; other != nil && other != rc {
			rc.queue.schedule(rc.now, other.reconcile)
		}
	}
}
