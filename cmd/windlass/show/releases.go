// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"cmp"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// The code in releases*.go reports how far each release has come, for windlass versions and the dashboard.

// ReleaseProgress is an artifact in one policy.
type ReleaseProgress struct {
	model.ArtifactProgress

	Namespace string `json:"namespace"`
	Policy    string `json:"policy"`
	// Received counts the clusters that the records show to have got it. It is zero if as many still run it.
	Received int `json:"received,omitempty"`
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

// ListReleases returns the artifacts of the policies in Following, the newest first. It uses the records if the state has them.
func ListReleases(s *hubstate.State, catalog string, now time.Time) (all []ReleaseProgress) {
	for _, p := range Following(s, catalog) {
		for _, progress := range s.Series(p).Progress(now) {
			all = append(all, ReleaseProgress{ArtifactProgress: progress, Namespace: p.Namespace, Policy: p.Name}.WithRecords(s.Records))
		}
	}
	slices.SortStableFunc(all, func(a, b ReleaseProgress) int {
		return cmp.Or(version.CompareReleases(b.Version, a.Version), b.Published.Compare(a.Published), cmp.Compare(a.Artifact, b.Artifact))
	})
	return all
}

// WithoutSuperseded omits the artifacts that no cluster runs, that no policy is going to install, and that a later release of their minor
// version has replaced. all is a result of List.
func WithoutSuperseded(s *hubstate.State, all []ReleaseProgress) []ReleaseProgress {
	type artifact struct{ namespace, name string }
	relevant := map[artifact]bool{}
	for _, p := range all {
		isReplaced := slices.ContainsFunc(all, func(other ReleaseProgress) bool { return other.replaces(p) })
		if p.Installed > 0 || !isReplaced || isInProgress(s, p) {
			relevant[artifact{p.Namespace, p.Artifact}] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(all), func(p ReleaseProgress) bool { return !relevant[artifact{p.Namespace, p.Artifact}] })
}

// replaces compares times within one version, whose artifacts may also be those of different clusters.
func (p ReleaseProgress) replaces(earlier ReleaseProgress) bool {
	if p.Namespace != earlier.Namespace || p.Policy != earlier.Policy || p.State == "Blocked" || !release.SameMinor(p.Version, earlier.Version) {
		return false
	}
	if p.Version == earlier.Version {
		return p.Published.After(earlier.Published) && p.Clusters >= earlier.Clusters
	}
	return version.Newer(p.Version, earlier.Version)
}

// isInProgress reports whether the policy of an artifact is rolling out its version, or has that as its next one.
func isInProgress(s *hubstate.State, p ReleaseProgress) bool {
	return slices.ContainsFunc(s.Policy(p.Namespace, p.Policy).Status.Steps, func(step fleetv1.PolicyStep) bool {
		ro := s.Rollout(p.Namespace, step.Rollout)
		isRunning := ro != nil && ro.Status.EndedAt == nil && step.Version == p.Version
		return isRunning || step.Next == p.Version
	})
}
