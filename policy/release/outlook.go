// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"

	"github.com/windlass-dev/windlass/policy"
)

// v1.35.6 has failed in the canary, so all other clusters stay on v1.35.5. Reporting them as behind would ask users to install a release
// that the hub has given up. This file finds the release with which a cluster should be compared instead.

// Outlook says which releases of a policy a cluster can be behind. An abandoned one does not count: it is blocked or withdrawn, has
// failed, or was rolled back. An Outlook is not safe for concurrent use.
type Outlook struct {
	state *State
	// rollouts has the newest first, and no rollbacks.
	rollouts  []*Record
	timelines map[string]timeline
	// releases are by version, and findings by Target.Name.
	releases map[string][]Target
	findings map[string]Findings
}

// Outlook says which releases the clusters of the policy can be behind.
func (s *State) Outlook() *Outlook {
	return &Outlook{state: s, rollouts: s.releases(), timelines: s.timelines(), releases: map[string][]Target{}, findings: map[string]Findings{}}
}

// Newest returns the newest release of a version that is not abandoned for all clusters alike.
func (o *Outlook) Newest(v string) (Target, bool) {
	newest := policy.First(o.releasesOf(v), func(t Target) bool { return o.against(t).Allows(UseCountAsBehind, "", "") })
	return newest, newest.Resolver != nil
}

// Wanted returns the release with which a cluster that runs a version is compared: the newest that it has, or that is not abandoned.
func (o *Outlook) Wanted(w *Workload, v string) (Target, bool) {
	has := func(t Target) bool { return t.Resolver.Installed(w) && t.HasRevisions(w.Groups) }
	wanted := policy.First(o.releasesOf(v), func(t Target) bool { return !o.isAbandoned(w, t) || has(t) })
	return wanted, wanted.Resolver != nil
}

// AbandonsVersion reports whether each release of a version is abandoned for a cluster.
func (o *Outlook) AbandonsVersion(w *Workload, v string) bool {
	return !slices.ContainsFunc(o.releasesOf(v), func(t Target) bool { return !o.isAbandoned(w, t) })
}

// Abandons reports whether the release of a rollout is abandoned for a cluster.
func (o *Outlook) Abandons(w *Workload, r *Record) bool {
	return !r.isRollback() && o.isAbandoned(w, r.Target)
}

// releasesOf returns the current values of a version, the retained ones, and those of its rollouts.
func (o *Outlook) releasesOf(v string) []Target {
	if all, found := o.releases[v]; found {
		return all
	}
	s := o.state
	all := []Target{s.Target(v)}
	for _, e := range s.retained(all[0]) {
		all = append(all, e.Target)
		// The ledger of staging no longer has the failures of replaced values, so any that it has not verified may have failed.
		unverified := s.After != nil && !s.Accepted(e.Target) && !isAmong(s.After.Verified, e.Target)
		if unverified && s.rolloutOf(e.Target) == nil && e.Target.Name() != all[0].Name() {
			o.findings[e.Target.Name()] = Findings{{Source: FromStagingLedger, State: FoundFailed}}
		}
	}
	for _, r := range o.rollouts {
		listed := slices.ContainsFunc(all, func(t Target) bool { return t.Fingerprint == r.Target.Fingerprint })
		if r.Version == v && r.Wanted && !listed {
			all = append(all, r.Target)
		}
	}
	o.releases[v] = all
	return all
}

// against returns the findings against a release. Those of staging do not count once the policy has verified it in its own clusters.
func (o *Outlook) against(t Target) Findings {
	if _, known := o.findings[t.Name()]; !known {
		s := *o.state
		if isAmong(s.Status.Verified, t) {
			s.After = nil
		}
		o.findings[t.Name()] = s.findings(UseCountAsBehind, t)
	}
	return o.findings[t.Name()]
}

// isAbandoned is false for a cluster that is stuck in the middle of the upgrade to a release, since that has no complete one.
func (o *Outlook) isAbandoned(w *Workload, t Target) bool {
	found := o.against(t)
	if len(found) == 0 {
		return false // Naming the artifact is costly.
	}
	artifact, last := t.artifact(w), o.timelines[w.ID].lastArtifact()
	isStuck := last != nil && last.Artifact == artifact && !last.succeeded() && last.RolledBackBy == ""
	return !isStuck && !found.Allows(UseCountAsBehind, artifact, w.Path)
}

// Names returns each Target.Name of a version, the current one first. It is empty if the policy does not have the version.
func Names(s *State, v string) (names []string) {
	isFollowed := s.follows() && s.Catalog.has(v)
	if isFollowed || slices.Contains(s.Settings.Versions, v) {
		for _, t := range s.Outlook().releasesOf(v) {
			names = append(names, t.Name())
		}
	}
	return names
}
