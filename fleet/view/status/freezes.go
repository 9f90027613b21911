// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"cmp"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// Freeze describes an active or scheduled stop of upgrades.
type Freeze struct {
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	// Active is false until From. Until is absent for a Freeze that lasts until it is thawed.
	Active bool      `json:"active"`
	From   time.Time `json:"from,omitzero"`
	Until  time.Time `json:"until,omitzero"`
	Reason string    `json:"reason,omitempty"`
	By     string    `json:"by,omitempty"`
	// Policies are named in its scope. It does not stop other policies in their clusters.
	Policies []string `json:"policies,omitempty"`
	// Clusters are the paths of those that it covers.
	Clusters []string `json:"clusters"`
	// Holds names the rollouts whose later waves wait for those clusters, although the Freeze does not cover them.
	Holds []string `json:"holds,omitempty"`
}

func (f *Fleet) addFreezes() {
	objects := slices.SortedFunc(slices.Values(f.State.Freezes), func(a, b *fleetv1.Freeze) int {
		return cmp.Or(fleetv1.Instant(a.Spec.From).Compare(fleetv1.Instant(b.Spec.From)), cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	for _, object := range objects {
		from, until := model.FreezeSpan(&object.Spec)
		if !until.IsZero() && !f.Time.Before(until) {
			continue
		}
		freeze := &Freeze{
			Namespace: object.Namespace, Name: object.Name, Active: !f.Time.Before(from), From: from.UTC(), Until: until.UTC(),
			Reason: object.Spec.Reason, By: object.Spec.By, Policies: object.Spec.Scope.Policies, Clusters: []string{},
		}
		covers := model.FreezeCoverage(&object.Spec)
		for _, c := range f.Clusters {
			if slices.Contains(f.State.In(c.Namespace).Freezes, object) && covers(c.Object, c.policyNames()) {
				freeze.Clusters = append(freeze.Clusters, c.Name)
				c.Progress.Freezes = append(c.Progress.Freezes, freeze)
			}
		}
		for _, ro := range f.State.Rollouts {
			if freeze.Active && ro.Status.EndedAt == nil && f.holdsLaterWaves(freeze, object.Spec.Scope.Clusters, ro) {
				freeze.Holds = append(freeze.Holds, ro.Name)
			}
		}
		f.Freezes = append(f.Freezes, freeze)
	}
}

// frozenWave counts the clusters of a wave as a Freeze affects them.
type frozenWave struct {
	canary bool
	// frozen have not started, and named is the part of them that the Freeze lists. free are unfinished and not covered.
	frozen, named, free, succeeded int
}

// frozenWaves counts what a Freeze covers in each wave of a rollout.
func (f *Fleet) frozenWaves(freeze *Freeze, named []string, ro *fleetv1.Rollout) map[string]frozenWave {
	waves := map[string]frozenWave{}
	for _, cu := range f.State.UpgradesIn(ro) {
		c, w := f.Cluster(cu.Namespace, cu.Path()), waves[cu.Spec.Wave]
		w.canary = cu.Spec.Canary
		switch {
		case cu.Status.Phase == fleetv1.UpgradeSucceeded:
			w.succeeded++
		case c == nil, c.stageIn(cu) == "", cu.Status.Phase == fleetv1.UpgradeDeferred:
		case !slices.Contains(c.Progress.Freezes, freeze):
			w.free++
		case slices.Contains(named, c.Name):
			w.frozen++
			w.named++
		default:
			w.frozen++
		}
		waves[cu.Spec.Wave] = w
	}
	return waves
}

// holdsLaterWaves reports whether a Freeze covers a canary, or all that is left of a wave without a success, before clusters that are free.
// After an earlier success, a wave does not wait for a cluster that is frozen by name.
func (f *Fleet) holdsLaterWaves(freeze *Freeze, named []string, ro *fleetv1.Rollout) bool {
	waves := f.frozenWaves(freeze, named, ro)
	holds, followsSuccess := false, false
	for _, status := range ro.Status.Waves {
		w := waves[status.Name]
		if holds && w.free > 0 {
			return true
		}
		isPassedOver := w.named > 0 && followsSuccess
		lacksSuccess := w.free+w.succeeded == 0 && !isPassedOver
		if status.ClosedAt == nil && w.frozen > 0 {
			holds = holds || w.canary || lacksSuccess
		}
		followsSuccess = followsSuccess || w.free+w.succeeded > 0
	}
	return false
}

// policyNames includes a policy that no longer selects the cluster, if its running rollout was planned with it.
func (c *Cluster) policyNames() (names []string) {
	for _, p := range c.Policies {
		names = append(names, p.Name)
	}
	for _, cu := range c.Progress.Upgrades {
		if ro := c.rolloutOf(cu); ro.Status.EndedAt == nil {
			names = append(names, ro.Spec.Policy.Name)
		}
	}
	return names
}

// activeFreeze returns the Freeze that stops a cluster longest, or nil.
func (p Progress) activeFreeze() (longest *Freeze) {
	for _, f := range p.Freezes {
		switch {
		case !f.Active:
		case f.Until.IsZero():
			return f
		case longest == nil, f.Until.After(longest.Until):
			longest = f
		}
	}
	return longest
}
