// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"

	"github.com/windlass-dev/windlass/policy"
)

// A cluster with a ClusterClass breaks with the image of v1.35.6. Cluster API refuses an earlier version for it, so there is no rollback.
// A user publishes a corrected image, but as an ordinary release that would leave the cluster broken until minAge has passed.
//
// A broken cluster that is not rolled back gets the values that the catalog has now for the same version. That is a rollback with another target: it
// does not wait for minAge, and is no evidence for other clusters.

// correction is a release that may repair a cluster.
type correction struct {
	target   Target
	artifact string
}

// correctionFor returns a corrected image for the cluster of an upgrade, if the catalog has one that nothing speaks against.
func (s *State) correctionFor(u *Upgrade, w *Workload) (c correction, found bool) {
	c.target = s.rollout(u.Rollout).Target.Resolver.Current()
	isSetBack := u.WritesVersion && !w.hasVersion(u.Version)
	if isSetBack || !c.target.hasValues() || !c.target.Resolver.Complete(w) {
		return c, false
	}
	c.artifact = c.target.Resolver.Artifact(w, u.Declared)
	had := slices.ContainsFunc(s.timeline(u.Cluster).changes(u.ClusterUID), func(other *Upgrade) bool {
		return other.Artifact == c.artifact && (other == u || !other.succeeded() || other.RolledBackBy != "")
	})
	sameRevisions := !u.WritesVersion && c.target.has(u.Artifact) // The artifact also changes if an architecture loses its last machine.
	offered := s.whyNotOffered(c.target).Reason == ""             // A catalog that was not read has no findings.
	return c, offered && !had && !sameRevisions && s.findings(UseCorrectWith, c.target).Allows(UseCorrectWith, c.artifact, u.Path)
}

// dueCorrection returns the correction that the policy installs now, or nil.
func (s *State) dueCorrection(x Incident, u *Upgrade, w *Workload) *Rollback {
	if !s.Settings.RollsBackPatches || !x.staysBroken(u, w) {
		return nil
	}
	c, found := s.correctionFor(u, w)
	tried := func(r *Record) bool {
		return r.isCorrection() && r.Undoes.Upgrade == u.Name && r.Undoes.To == c.artifact
	}
	// A new machine installs the revision that its channel has by then.
	mayBeCause := x.Cause.IsObserved() && c.target.Revisions.compare(c.target.Version, w.Groups).current > 0
	// No user has published a revision of the snap store as a fix, so staging goes first as usual.
	awaitsStaging := c.target.Revisions != nil && s.Catalog.FromStore && s.After != nil && !isAmong(s.After.Verified, c.target) && !s.Accepted(c.target)
	if !found || awaitsStaging || slices.ContainsFunc(s.Rollouts, tried) || mayBeCause {
		return nil
	}
	return &Rollback{Of: s.rollout(u.Rollout), Upgrade: u, Dropped: x.dropped(), Correction: &c.target, Artifact: c.artifact, Reason: x.whyRepaired()}
}

// staysBroken reports whether a cluster still suffers from an upgrade. Its owner may have repaired it.
func (x Incident) staysBroken(u *Upgrade, w *Workload) bool {
	switch {
	case x.Dismissed:
		return false
	case x.Cause.IsObserved():
		return x.needsUndo() || x.OwnFault
	case x.Cause == CauseFinal && x.needsUndo(), u.failed() && !u.WritesVersion: // A failed refresh need not show in the health.
		return true
	}
	return !w.Ready || slices.ContainsFunc(w.Groups, func(g NodeGroup) bool { return g.Outdated > 0 })
}

// givesWayToCorrection reports whether a rollback cannot repair its cluster. One that fails only its checks has restored a working image.
func (s *State) givesWayToCorrection(r *Record) bool {
	switch {
	case r.wasCancelled(), r.hasRepaired():
		return false
	case s.hasFailedItsChecks(r):
		return r.isCorrection()
	case r.isHaltedByBlock():
		return true
	}
	isStuck := func(u *Upgrade) bool { return u.Reason == policy.ReasonVersionRefused || u.failed() && !u.TriedAgain }
	return !r.Running || slices.ContainsFunc(s.upgradesOf(r), isStuck)
}

// hasRepaired reports whether a rollback has given its cluster its target.
func (r *Record) hasRepaired() bool { return r.Phase == policy.PhaseSucceeded && r.Done > 0 }

// corrected returns the clusters in which a correction has installed a release, or may do so before a rollout gets to them. That
// rollout still verifies them, or a policy with only such a cluster would never verify the release.
func (s *State) corrected(t Target) (paths []string) {
	for _, x := range s.Status.Incidents {
		awaitsCorrection := x.State == IncidentSuspended && policy.ParseArtifact(x.Artifact).Version == t.Version && !t.has(x.Artifact)
		if s.Settings.RollsBackPatches && awaitsCorrection {
			paths = append(paths, x.Cluster)
		}
	}
	for _, r := range s.Rollouts {
		if !r.isCorrection() || !t.has(r.Undoes.To) {
			continue
		}
		if undone := s.upgrade(r.Undoes.Upgrade); undone != nil && s.timeline(undone.Cluster).endsWith(undone) {
			paths = append(paths, undone.Path)
		}
	}
	return paths
}
