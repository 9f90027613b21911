// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// A minor upgrade that loses its release gets a successor, which normally needs nothing but a new approval. If each successor loses its
// release too before a cluster has started, no single rollout ever waits for too long.

// maxIdleSuccessors is how many successors may be lost without progress before action is required.
const maxIdleSuccessors = 2

// stalledMinorUpgrade returns the item of a policy with patchedBy whose successors make no progress, unless a listed one explains that.
func (a advisor) stalledMinorUpgrade(p *fleetv1.RolloutPolicy, listed []Item) []Item {
	m := a.asMinorPolicy(p)
	if m == nil || !p.HasPatchPolicies() || m.isStopped(listed) {
		return nil
	}
	waiting := slices.DeleteFunc(m.remaining(), m.hasOwnObstacle)
	if len(waiting) == 0 {
		return nil
	}
	since := m.idleSince(waiting)
	lost, limit := m.lostSuccessors(since), maxIdleSuccessors
	if len(lost) > 0 && lackedApproval(lost[len(lost)-1]) { // Each successor has asked for that.
		return nil
	}
	what := fmt.Sprintf("policy %s makes no progress with the minor upgrade of %s", m.label(), text.Count(len(waiting), "cluster"))
	m.lagging = waiting[0].Path()
	if race := newChannelRace(m, waiting, since); race != nil {
		if steps := race.remedy(); len(steps) > 0 {
			why := action(minorUpgradeStalled, race.describe(), &metav1.Time{Time: since})
			return []Item{m.itemWith(m.offer(nil, fixed(steps...)), minorUpgradeStalled, what, Cause{Why: why})}
		}
		limit *= 2 // A window may have just been added, and needs its chance.
	}
	if len(lost) < limit {
		return nil
	}
	message := fmt.Sprintf("%d successive rollouts have upgraded no cluster; %s", len(lost), lost[len(lost)-1].Spec.Recovery.Reason)
	return m.itemsFor(action(minorUpgradeStalled, message, &metav1.Time{Time: since}), what)
}

// isStopped reports whether a user or a listed problem stops the policy. An approval alone would not end a stall.
func (m *minorPolicy) isStopped(listed []Item) bool {
	stops := func(item Item) bool {
		return item.Affects(m.object) && item.Reason != policy.ReasonAwaitingApproval && !policy.ReasonIs(item.Reason, policy.ReleasesSlot)
	}
	isPaused := func(p *fleetv1.RolloutPolicy) bool { return p.Spec.Paused }
	return m.isCancelled() || slices.ContainsFunc(append(linkedPolicies(m.subject), m.object), isPaused) || slices.ContainsFunc(listed, stops)
}

func (m *minorPolicy) hasOwnObstacle(wc *fleetv1.WorkloadCluster) bool {
	if cu := m.upgradeOf(wc); isLeftOut(cu) && cu.Status.Reason != policy.ReasonChannelMoved && !policy.ReasonIs(cu.Status.Reason, policy.ForWindow) {
		return true
	}
	return wc.Status.Unsupported != "" || isPaused(wc) || model.OwnerDefers(wc, m.now)
}

// idleSince returns since when the policy could have upgraded one of some clusters, and has started none.
func (m *minorPolicy) idleSince(waiting []*fleetv1.WorkloadCluster) (since time.Time) {
	for _, wc := range waiting {
		since = policy.Earlier(since, wc.CreationTimestamp.Time)
	}
	since = policy.Later(since, m.object.CreationTimestamp.Time)
	for _, ro := range m.Series(m.object).OwnRollouts {
		if ro.Spec.Recovery == nil {
			since = policy.Later(since, ro.CreationTimestamp.Time)
		}
		for _, cu := range m.UpgradesIn(ro) {
			isAdvancing := cu.Status.Phase == fleetv1.UpgradeSucceeded || cu.Status.Phase == fleetv1.UpgradeProgressing
			if isAdvancing && model.RaisesMinor(ro, cu) {
				since = policy.Later(since, fleetv1.Instant(cu.Status.StartedAt))
			}
		}
	}
	for _, f := range m.Fleet(m.last).Freezes {
		applies := f.All || len(f.Clusters) > 0
		if applies && f.From.Before(m.now) {
			since = policy.Later(since, policy.Earlier(f.Until, m.now))
		}
	}
	return since
}

// lostSuccessors returns the successors since a time that have lost their release too, the oldest first.
func (m *minorPolicy) lostSuccessors(since time.Time) (lost []*fleetv1.Rollout) {
	for _, ro := range m.Series(m.object).OwnRollouts {
		reason := waitOf(ro).Reason
		isLost := ro.Status.Phase == fleetv1.RolloutSuperseded || reason == policy.ReasonChannelMoved || policy.ReasonIs(reason, policy.LostRelease)
		if isLost && ro.Spec.Recovery != nil && ro.CreationTimestamp.After(since) {
			lost = append(lost, ro)
		}
	}
	slices.SortFunc(lost, func(a, b *fleetv1.Rollout) int { return cmp.Compare(a.Spec.Number, b.Spec.Number) })
	return lost
}

// lackedApproval reports whether the first unfinished wave of a rollout was never approved.
func lackedApproval(ro *fleetv1.Rollout) bool {
	for _, w := range ro.Status.Waves {
		if w.Succeeded < w.Planned {
			return w.Approvals != nil && w.Approvals.Given < w.Approvals.Needed
		}
	}
	return false
}

func explainStall(s subject) []Step {
	return []Step{
		{When: "see what the next cluster waits for", Verb: "explain", Args: []string{s.lagging}, ReadOnly: true},
		{When: "see why each release was given up", Verb: "versions", ReadOnly: true},
	}
}
