// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"cmp"
	"fmt"
	"slices"
	"sync"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
)

// A minor upgrade has a policy of its own, and can take several rollouts: successors for new releases, and catch-ups for new clusters.
// Between two of them, only the policy shows whether a cluster is still going to be upgraded.

// minorPolicy takes clusters to one minor version, and leaves their patches to other policies. It has patchedBy, or a fixed version.
type minorPolicy struct {
	subject
	object *fleetv1.RolloutPolicy
	to     minorVersion
	// last is its current Rollout, or nil.
	last     *fleetv1.Rollout
	selected func() map[string]*fleetv1.WorkloadCluster
}

// climbs reports whether a policy installs both patches and minor upgrades.
func climbs(p *fleetv1.RolloutPolicy) bool {
	return p.Spec.Target.MinorUpgrade == fleetv1.MinorUpgradeAllow && p.Spec.Target.HasSteps() && !p.HasPatchPolicies()
}

// asMinorPolicy returns nil for any other policy, and for nil.
func (a advisor) asMinorPolicy(p *fleetv1.RolloutPolicy) *minorPolicy {
	if p == nil || p.Spec.Target.MinorUpgrade != fleetv1.MinorUpgradeAllow || climbs(p) || !p.DeletionTimestamp.IsZero() {
		return nil
	}
	m := &minorPolicy{subject: a.subjectOf(p), object: p, last: a.Latest(p.Namespace, p.Name)}
	m.rollout = p.Status.Rollout
	if m.last != nil {
		m.rollout = m.last.Name
	}
	m.to = minorOf(cmp.Or(m.follow().UpTo, p.Spec.Target.Version))
	m.selected = sync.OnceValue(func() map[string]*fleetv1.WorkloadCluster { return model.ByName(a.Series(p).Selected()) })
	return m
}

// minorPolicies returns the policies for minor upgrades in a namespace, sorted by name.
func (a advisor) minorPolicies(namespace string) (all []*minorPolicy) {
	for _, p := range a.Policies {
		if m := a.asMinorPolicy(p); m != nil && p.Namespace == namespace {
			all = append(all, m)
		}
	}
	slices.SortFunc(all, func(a, b *minorPolicy) int { return cmp.Compare(a.name, b.name) })
	return all
}

// RemainingInMinorUpgrade returns the sorted paths of the clusters that the policy of a minor upgrade has yet to take to its minor version.
// continues means that the hub is going to upgrade at least one. It returns nothing for a policy that also installs patches.
func RemainingInMinorUpgrade(s *hubstate.State, p *fleetv1.RolloutPolicy, now time.Time) (paths []string, continues bool) {
	m := (advisor{s, now}).asMinorPolicy(p)
	if m == nil {
		return nil, false
	}
	for _, wc := range m.remaining() {
		paths = append(paths, wc.Path())
		continues = continues || m.takes(wc)
	}
	return paths, continues
}

// remaining returns the selected clusters that have the previous minor version, sorted by path.
func (m *minorPolicy) remaining() (all []*fleetv1.WorkloadCluster) {
	for _, wc := range m.selected() {
		// The inventory shows a success a moment later, and the policy may upgrade only the control plane.
		cu := m.upgradeOf(wc)
		hasSucceeded := cu != nil && cu.Status.Phase == fleetv1.UpgradeSucceeded
		if minorOf(model.OldestKubelet(wc)) == m.to-1 && !hasSucceeded {
			all = append(all, wc)
		}
	}
	slices.SortFunc(all, func(a, b *fleetv1.WorkloadCluster) int { return cmp.Compare(a.Path(), b.Path()) })
	return all
}

// upgradeOf returns the upgrade of a cluster in the current rollout, or nil.
func (m *minorPolicy) upgradeOf(wc *fleetv1.WorkloadCluster) *fleetv1.ClusterUpgrade {
	if cu := m.upgradeIn(m.rollout, wc); cu != nil && m.ClusterOf(cu) != nil {
		return cu
	}
	return nil
}

func (m *minorPolicy) isRunning() bool { return m.last != nil && !outcome.Ended(m.last.Status.Phase) }

func (m *minorPolicy) isCancelled() bool {
	if m.last == nil {
		return m.rollout != "" && m.ownStep().Phase != fleetv1.RolloutSucceeded
	}
	return m.last.Status.Phase == fleetv1.RolloutCancelled
}

// takes reports whether this rollout or a later one is going to upgrade a cluster, without a retry or a restart.
func (m *minorPolicy) takes(wc *fleetv1.WorkloadCluster) bool {
	cu := m.upgradeOf(wc)
	isDropped := cu != nil && isGivenUp(cu) && !m.awaitsRetry(cu)
	switch {
	case m.isCancelled():
		return false
	case m.isRunning() && cu != nil && !isDropped:
		return true
	case m.selected()[wc.Name] == nil:
		return false
	case m.awaitsPlan():
		return true
	case isDropped && m.isRunning(): // A newer release supersedes only a rollout that has stopped.
		return isFailed(cu) && m.object.RecoversAutomatically(m.rolloutOf(cu)) && m.waitsForTime(m.object, m.ownStep())
	}
	catchesUp := !isDropped && m.catchesUpWith(wc)
	return catchesUp || m.hasNextRelease()
}

// isGivenUp reports whether neither the rollout of an upgrade nor a catch-up continues it.
func isGivenUp(cu *fleetv1.ClusterUpgrade) bool {
	hasStopped := cu.Spec.Ineligible != nil || isFailed(cu) || cu.Status.Phase == fleetv1.UpgradeSkipped
	return cu.Spec.Skip || hasStopped && !cu.TriedAgain()
}

// awaitsPlan reports whether the hub has yet to plan the first rollout, a restart or a successor.
func (m *minorPolicy) awaitsPlan() bool {
	if m.last == nil {
		return m.now.Sub(m.object.CreationTimestamp.Time) < recountDelay
	}
	isPlanning := m.isRunning() && m.last.Status.Plan == nil
	return isPlanning || m.last.Status.Phase == fleetv1.RolloutSuperseded
}

func (m *minorPolicy) hasNextRelease() bool {
	step := m.ownStep()
	hasFailed := policy.RequiresAction(step.Reason) && !awaitsUser(step.Reason)
	return step.Next != "" && step.Reason != policy.ReasonNoNewerVersion && !hasFailed
}

func (m *minorPolicy) catchesUpWith(wc *fleetv1.WorkloadCluster) bool {
	if m.last == nil || !m.object.Spec.UpgradesBehind() {
		return false
	}
	behind := storedBehind(m.object, m.last)
	isUncounted := m.now.Sub(policy.Later(wc.CreationTimestamp.Time, fleetv1.Instant(m.last.Status.EndedAt))) < recountDelay
	return m.last.Status.EndedAt == nil || isUncounted || slices.Contains(behind.Clusters, wc.Path()) || int(behind.Count) > len(behind.Clusters)
}

// continuation returns the steps after which the policy upgrades a cluster that it selects, but has given up.
func (m *minorPolicy) continuation() []Step {
	switch {
	case m.isRunning():
		return act("cancel the rollout, and then repeat the command with restart in place of cancel", "cancel")(m.subject)
	case m.restartable(m.namespace, m.rollout):
		return act("continue the minor upgrade in a new rollout", "restart")(m.subject)
	case !m.object.HasPatchPolicies():
		return kubectl("set another release of "+m.to.String()+" as the target", "edit", []string{"rolloutpolicy", m.name})
	}
	return []Step{{When: "it can continue once a release of " + m.to.String() + " has qualified. See the releases", Verb: "versions", ReadOnly: true}}
}

// draftMinorUpgrade names the policy only if the default name is taken. With that of a deleted policy, it would stay cancelled.
func draftMinorUpgrade(s subject, to minorVersion, when string) Step {
	step := Step{When: when, Verb: "policy new", Args: []string{"--minor", to.String()}}
	usual := fmt.Sprintf("minor-1-%d", int(to))
	name := usual
	for i := 2; s.Policy(s.namespace, name) != nil || s.Latest(s.namespace, name) != nil; i++ {
		name = fmt.Sprintf("%s-%d", usual, i)
	}
	if name != usual {
		step.Args = slices.Insert(step.Args, 0, name)
	}
	return step
}

// approvesAllWaves reports whether the subject's rollout is a minor upgrade, which is one decision for all of its waves.
func approvesAllWaves(s subject) bool {
	ro := s.ownRollout()
	if ro.IsRollback() || waitOf(ro).Reason == policy.ReasonApprovalRejected || s.asMinorPolicy(s.ownPolicy()) == nil {
		return false
	}
	return s.ownPolicy().HasPatchPolicies() || cmp.Or(ro.Status.Plan, &fleetv1.RolloutPlan{}).Minor > 0
}

// whyApproveAgain continues the sentence that a rollout of a minor upgrade waits. It is empty for the first rollout.
func whyApproveAgain(s subject) string {
	ro := s.ownRollout()
	const again = " for a new approval, because "
	switch recovery := ro.Spec.Recovery; {
	case !approvesAllWaves(s):
	case recovery != nil && recovery.Supersedes != "":
		return again + recovery.Reason
	case ro.Spec.Behind:
		return again + "it has clusters that are new, or that the previous rollout has missed"
	case ro.Spec.Number > 1:
		return again + "the previous rollout has ended without its clusters"
	}
	return ""
}

// restartsWithNewerRelease reports whether a minor upgrade has ended, and its restart would install another release.
func (a advisor) restartsWithNewerRelease(ro *fleetv1.Rollout) bool {
	m := a.asMinorPolicy(a.Policy(ro.Namespace, ro.Spec.Policy.Name))
	if m == nil || !m.object.HasPatchPolicies() || m.last != ro || m.isRunning() {
		return false
	}
	target, whyNot := model.RestartTargetAt(a.Series(m.object), ro.Spec.Target, a.now)
	return whyNot == "" && model.ReleaseID(target) != model.ReleaseID(ro.Spec.Target)
}

// inheritsCancellation reports whether a minor upgrade waits for the restart of a rollout that an earlier policy of its name has left.
func inheritsCancellation(p *fleetv1.RolloutPolicy, ro *fleetv1.Rollout) bool {
	return p.HasPatchPolicies() && p.UID != ro.Spec.Policy.UID && slices.Contains(p.Status.CurrentRollouts(), ro.Name)
}
