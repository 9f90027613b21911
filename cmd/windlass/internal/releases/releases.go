// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package releases reports how far each release has come, for windlass versions and the dashboard.
package releases

import (
	"cmp"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/hubstate"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy/version"
)

// Progress is an artifact in one policy.
type Progress struct {
	observe.ArtifactProgress

	Namespace string `json:"namespace"`
	Policy    string `json:"policy"`
}

// Following returns the policies that follow a catalog, or any catalog if the name is empty. Staging comes before production.
func Following(s *hubstate.State, catalog string) []*fleetv1.RolloutPolicy {
	all := slices.DeleteFunc(slices.Clone(s.Policies), func(p *fleetv1.RolloutPolicy) bool {
		follow := p.Spec.Target.Follow
		return follow == nil || cmp.Or(catalog, follow.Catalog) != follow.Catalog
	})
	slices.SortFunc(all, func(a, b *fleetv1.RolloutPolicy) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(stage(s, a), stage(s, b)), cmp.Compare(a.Name, b.Name))
	})
	return all
}

// stage counts the policies along follow.after, which may form a cycle.
func stage(s *hubstate.State, p *fleetv1.RolloutPolicy) (n int) {
	for ; p != nil && p.Spec.Target.Follow != nil && n <= len(s.Policies); n++ {
		p = s.Policy(p.Namespace, p.Spec.Target.Follow.After)
	}
	return n
}

// List returns the artifacts of the policies in Following, the newest first.
func List(s *hubstate.State, catalog string, now time.Time) (all []Progress) {
	for _, p := range Following(s, catalog) {
		for _, progress := range s.Series(p).Progress(now) {
			all = append(all, Progress{progress, p.Namespace, p.Name})
		}
	}
	slices.SortStableFunc(all, func(a, b Progress) int {
		return cmp.Or(version.CompareReleases(b.Version, a.Version), b.Published.Compare(a.Published), cmp.Compare(a.Artifact, b.Artifact))
	})
	return all
}
