// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// A patch breaks an application that the canary does not have. One broken cluster among 300 says little, since some application is always
// down, but the rollout must not continue beside one broken cluster after another. This file suspends an artifact while a share of the
// clusters that run it are broken. It changes no machine, so a shared outage costs only time.

// A fault is widespread in at least minWidespread clusters, and one in widespreadShare of those that run the artifact.
const minWidespread, widespreadShare = 2, 10

// markWidespread sets Widespread in the incidents, and requires action for those that have no clock of their own.
func (o *observer) markWidespread(all []Incident) {
	broken := map[string][]*Incident{}
	for i := range all {
		x := &all[i]
		x.Widespread = false
		if x.IsOnlyReported() {
			x.RequiresAction = false
		}
		if o.maySpread(*x) && o.now.Sub(x.BrokeAt) >= SuspendAfter {
			broken[x.Artifact] = append(broken[x.Artifact], x)
		}
	}
	for artifact, group := range broken {
		needed := max(minWidespread, (len(o.running(artifact))+widespreadShare-1)/widespreadShare)
		if len(group) < needed {
			continue
		}
		slices.SortFunc(group, func(a, b *Incident) int { return a.BrokeAt.Compare(b.BrokeAt) })
		isOverdue := o.now.Sub(group[needed-1].BrokeAt) >= undoAfter
		for _, x := range group {
			x.Widespread = !x.Witness
			if x.IsOnlyReported() {
				x.RequiresAction = isOverdue
			}
		}
	}
}

// maySpread reports whether an incident is a present fault that has started soon after a successful upgrade, and has no other known cause.
func (o *observer) maySpread(x Incident) bool {
	u := o.last[x.Cluster]
	if !x.isOf(u) || !u.succeeded() || u.RolledBackBy != "" {
		return false
	}
	isUnrelated := x.OwnFault || slices.Contains(o.Settings.Dismissals, x.Dismissal())
	return x.IsOpen() && x.IsBroken() && x.Cause.IsObserved() && !x.isLate(u) && !isUnrelated
}

// nextSpread returns when a fault next counts toward a widespread one, or makes that require action. It is zero if none does.
func (o *observer) nextSpread(all []Incident) (next time.Time) {
	if faults := policy.Filter(all, o.maySpread); len(faults) >= minWidespread {
		for _, x := range faults {
			next = policy.NextAfter(o.now, next, x.BrokeAt.Add(SuspendAfter), x.BrokeAt.Add(undoAfter))
		}
	}
	return next
}
