// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"slices"

	"github.com/windlass-dev/windlass/policy"
)

// Outlook says which releases of a policy a cluster can be behind. An abandoned one does not count: it is blocked or withdrawn, has
// failed, or was rolled back. An Outlook is not safe for concurrent use.
type Outlook struct {
	state *State
	// rollouts has the newest first, and no rollbacks.
	rollouts []*Record
	evidence Ledger
	// rolledBack has the undone upgrades that no restart or repetition has followed, by artifact.
	rolledBack map[string][]*Upgrade
	// unfinished has the artifact that a cluster has only in part, by its ID.
	unfinished map[string]string
	releases   map[string][]prospect
}

// prospect is a release with what is known against it.
type prospect struct {
	target Target
	// excluded means that the catalog blocks it or has withdrawn it, and rejected that the policy in follow.after does not pass it on.
	excluded, rejected bool
	// failed are those of its artifacts that have failed their trial.
	failed []string
}

// Outlook returns that of the policy.
func (s *State) Outlook() *Outlook {
	o := &Outlook{
		state: s, rollouts: slices.DeleteFunc(slices.Clone(s.Rollouts), (*Record).isRollback), evidence: s.Evidence(),
		rolledBack: map[string][]*Upgrade{}, unfinished: map[string]string{}, releases: map[string][]prospect{},
	}
	slices.SortFunc(o.rollouts, func(a, b *Record) int { return cmp.Compare(b.Number, a.Number) })
	for _, u := range s.Fleet.Upgrades() {
		r := s.rollout(u.Rollout)
		restarts := func(next *Record) bool {
			return (next.Restart || next.Repeats) && next.Supersedes(r) && next.Target.has(u.Artifact)
		}
		if u.RolledBackBy != "" && r != nil && !slices.ContainsFunc(o.rollouts, restarts) {
			o.rolledBack[u.Artifact] = append(o.rolledBack[u.Artifact], u)
		}
	}
	for _, u := range s.lastInstalled() {
		if !u.succeeded() && u.RolledBackBy == "" {
			o.unfinished[u.Cluster] = u.Artifact
		}
	}
	return o
}

// Newest returns the newest release of a version that is not abandoned for all clusters alike.
func (o *Outlook) Newest(v string) (Target, bool) {
	for _, p := range o.releasesOf(v) {
		if !p.excluded && !p.rejected {
			return p.target, true
		}
	}
	return Target{}, false
}

// Wanted returns the release with which a cluster that runs a version is compared: the newest that it has, or that is not abandoned.
func (o *Outlook) Wanted(w *Workload, v string) (Target, bool) {
	has := func(t Target) bool { return t.Resolver.Installed(w) && t.Revisions.InstalledIn(v, w.Groups) }
	for _, p := range o.releasesOf(v) {
		if !o.isAbandoned(w, p) || has(p.target) {
			return p.target, true
		}
	}
	return Target{}, false
}

// AbandonsVersion reports whether each release of a version is abandoned for a cluster.
func (o *Outlook) AbandonsVersion(w *Workload, v string) bool {
	return !slices.ContainsFunc(o.releasesOf(v), func(p prospect) bool { return !o.isAbandoned(w, p) })
}

// Abandons reports whether the release of a rollout is abandoned for a cluster.
func (o *Outlook) Abandons(w *Workload, r *Record) bool {
	return !r.isRollback() && o.isAbandoned(w, o.prospectOf(r.Target, o.state.isRecalled(r)))
}

// releasesOf returns the current values of a version, the retained ones, and those of its rollouts.
func (o *Outlook) releasesOf(v string) []prospect {
	if all, found := o.releases[v]; found {
		return all
	}
	s := o.state
	excluded := func(t Target) bool {
		if s.follows() {
			return s.Catalog.excludes(v, t.Pairs...)
		}
		return s.Catalog.Block(v, t.Pairs...) != "" // A version that the policy names does not depend on the source.
	}
	current := s.Target(v)
	all := []prospect{o.prospectOf(current, excluded(current))}
	for _, e := range s.retained(current) {
		p := o.prospectOf(e.Target, excluded(e.Target))
		// The evidence of the followed policy no longer has the failures of replaced values.
		unverified := s.After != nil && !s.Accepted(e.Target) && !isAmong(s.After.Verified, e.Target)
		timedOut := s.Settings.AfterTimeout > 0 && s.rolloutOf(e.Target) != nil
		p.rejected = p.rejected || unverified && !timedOut
		all = append(all, p)
	}
	for _, r := range o.rollouts {
		listed := slices.ContainsFunc(all, func(p prospect) bool { return p.target.Fingerprint == r.Target.Fingerprint })
		if r.Version == v && r.Wanted && !listed {
			all = append(all, o.prospectOf(r.Target, s.isRecalled(r)))
		}
	}
	o.releases[v] = all
	return all
}

func (o *Outlook) prospectOf(t Target, excluded bool) prospect {
	p := prospect{target: t, excluded: excluded, rejected: o.state.hasFailedInStaging(t)}
	for _, e := range o.evidence {
		if e.Evidence == policy.EvidenceFailed && e.Target == t.Resolver.ID() && t.has(e.Artifact) {
			p.failed = append(p.failed, e.Artifact)
		}
	}
	// The ledger forgets a failure with the next release.
	if i := slices.IndexFunc(o.rollouts, func(r *Record) bool { return r.Wanted && r.Target.Name() == t.Name() }); i >= 0 {
		for _, a := range o.rollouts[i].Artifacts {
			if a.Evidence == policy.EvidenceFailed {
				p.failed = append(p.failed, a.Name)
			}
		}
	}
	return p
}

// hasFailedInStaging reports whether a failure in the policy in follow.after keeps a release from starting.
func (s *State) hasFailedInStaging(t Target) bool {
	if s.After == nil || s.Accepted(t) || isAmong(s.Status.Verified, t) {
		return false
	}
	failedTrial := func(e Entry) bool { return e.Evidence == policy.EvidenceFailed && t.has(e.Artifact) }
	broke := func(x Suspension) bool { return x.State == Failed && t.has(x.Artifact) }
	return slices.ContainsFunc(s.After.Evidence, failedTrial) || slices.ContainsFunc(s.After.Suspensions, broke)
}

// isAbandoned is false for a cluster that is stuck in the middle of the upgrade to a release, since that has no complete one.
func (o *Outlook) isAbandoned(w *Workload, p prospect) bool {
	if !p.excluded && !p.rejected && len(p.failed)+len(o.rolledBack) == 0 {
		return false // Naming the artifact is costly.
	}
	name := p.target.artifact(w)
	switch {
	case o.unfinished[w.ID] == name:
		return false
	case p.excluded, p.rejected, slices.Contains(p.failed, name):
		return true
	}
	return slices.ContainsFunc(o.rolledBack[name], func(u *Upgrade) bool {
		// Without a trial, the other clusters still get the artifact unless the failure has stopped the rollout.
		r := o.state.rollout(u.Rollout)
		stopped := r.Phase == policy.PhaseHalted || !r.Running
		return u.Cluster == w.ID || stopped && r.artifact(name).Evidence != policy.EvidencePassed
	})
}
