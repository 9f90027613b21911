// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// Production installs only what staging has verified, often days after staging's Rollout has ended or was pruned. This file maintains
// that list in the status. An entry includes its values, so that a result for the image of March does not admit the image of April.

// MaxVerified and maxUnverified limit the lists of a policy.
const MaxVerified, maxUnverified = 60, 10

// Verification records that a rollout has brought a cluster to a release.
type Verification struct {
	// Values is the Target.Fingerprint of the release.
	Version, Values string
	At              time.Time
	// Rollout and Caveat are set if the evidence is incomplete.
	Rollout, Caveat string
}

// find returns the first entry that has the version of a target together with all its values, or the zero value.
func find(all []Verification, t Target) Verification {
	return policy.First(all, func(v Verification) bool { return v.Version == t.Version && t.CoveredBy(v.Values) })
}

func isAmong(all []Verification, t Target) bool { return find(all, t).Version != "" }

// verifiedAt returns when the rollout has shown that its release works, apart from its checks; zero if it has not.
func (r *Record) verifiedAt() time.Time {
	cancelled := slices.ContainsFunc(r.Artifacts, func(a policy.ArtifactState) bool { return a.Cancelled })
	switch {
	case cancelled, r.hasFailedArtifact():
	case r.Resumes: // It has omitted the other clusters.
	case !r.PromotedAt.IsZero() && r.Failed == 0:
		return r.PromotedAt
	case r.Phase == policy.PhaseSucceeded:
		return r.EndedAt
	}
	return time.Time{}
}

func (r *Record) hasVerified() bool { return !r.verifiedAt().IsZero() }

// reached returns its target, with the newer version that its channel has installed, if any.
func (r *Record) reached() Target {
	t := r.Target
	if t.Revisions != nil || r.VerifiedVersion == "" { // With revisions, a newer version is that of a new machine.
		return t
	}
	if version.Newer(r.VerifiedVersion, t.Version) || version.OnlyMinor(t.Version) {
		t.Version = r.VerifiedVersion
	}
	return t
}

func (r *Record) verification(caveat string) Verification {
	v := Verification{Version: r.reached().Version, At: r.verifiedAt(), Values: r.Target.Fingerprint}
	if r.Done == 0 && !r.Repeats {
		caveat = cmp.Or(caveat, "a restart accepted its values without upgrading a cluster")
	}
	if i := slices.IndexFunc(r.Artifacts, func(a policy.ArtifactState) bool { return a.Evidence == policy.EvidenceUntested }); i >= 0 {
		untested := r.Artifacts[i]
		kinds, _, _ := untested.Scope().Uncovered(r.Artifacts)
		caveat = cmp.Or(caveat, "none of its available clusters had got "+policy.WithKinds(policy.WithLookup(untested.Name, untested.Lookup), kinds))
	}
	if caveat != "" {
		v.Rollout = r.Name
		v.Caveat = caveat
	}
	return v
}

// succeeded returns the rollouts that have brought a cluster to a known version, the oldest first.
func (s *State) succeeded() []*Record {
	sorted := s.releases()
	slices.Reverse(sorted)
	return slices.DeleteFunc(sorted, func(r *Record) bool {
		if !r.hasVerified() || version.OnlyMinor(r.reached().Version) {
			return true
		}
		return r.Done <= r.UpgradedElsewhere && !s.acceptsValues(r) && !s.repeatsPass(r)
	})
}

// repeatsPass reports whether a rollout continues one in which an artifact of its release has passed.
func (s *State) repeatsPass(r *Record) bool { return r.Repeats && r.inheritsPass(s.Evidence()) }

// inheritsPass reports whether an artifact of a rollout's release has passed in any rollout of the policy.
func (r *Record) inheritsPass(known Ledger) bool {
	return slices.ContainsFunc(known, func(e Entry) bool {
		return e.Cleared() && e.Target == r.Target.Resolver.ID() && r.Target.has(e.Artifact)
	})
}

// hasPass reports whether a cluster still ran the release of a rollout at the end of its soak and its checks. A rollout without
// artifacts needs none: it has no cluster, or an earlier hub has stored it.
func (r *Record) hasPass(known Ledger) bool {
	passed := func(a policy.ArtifactState) bool { return a.Evidence == policy.EvidencePassed }
	return r.Migrated || len(r.Artifacts) == 0 || slices.ContainsFunc(r.Artifacts, passed) || r.inheritsPass(known)
}

// incompletePass describes the kinds of machines that a follower without canaries has, and that have not run the release of a rollout.
// That follower would give them the release all at once. It is empty if there are none.
func (r *Record) incompletePass(s *State) string {
	unprotected := policy.Filter(s.Followers, func(f Follower) bool { return !f.HasCanaries })
	if len(unprotected) == 0 || r.Migrated || len(r.Artifacts) == 0 || isAmong(s.Status.Verified, r.reached()) {
		return ""
	}
	var covered, missing []string
	for _, e := range s.Evidence() {
		switch {
		case !e.Cleared() || !r.Target.has(e.Artifact):
		case e.Coverage == "":
			return ""
		default:
			covered = append(covered, e.Coverage.Kinds()...)
		}
	}
	if len(covered) == 0 { // It has no pass at all, or one that a later rollout does not inherit.
		return ""
	}
	for _, f := range unprotected {
		missing = append(missing, policy.Filter(f.Kinds(r.Version), func(kind string) bool { return !slices.Contains(covered, kind) })...)
	}
	if len(missing) == 0 {
		return ""
	}
	return "none of its clusters had run it on " + policy.JoinNames(policy.Distinct(missing))
}

// acceptsValues reports whether a user has restarted a verified version with values that no cluster of the policy needs.
func (s *State) acceptsValues(r *Record) bool {
	changesNothing := r.Restart && r.Target.hasValues() && r.Planned && r.Total == 0
	return changesNothing && isAmong(s.Status.Verified, Target{Version: r.Version}) && !isAmong(s.Status.Unverified, r.reached())
}

// Verified adds to the verified releases of the policy those of its rollouts that have succeeded with a cluster and have a pass,
// unless checks were overridden without countAsVerified.
func (s *State) Verified() []Verification {
	verified := slices.Clone(s.Status.Verified)
	for _, r := range s.succeeded() {
		inherited := r.Behind && isAmong(s.Status.Unverified, r.reached()) // A catch-up does not repeat those checks.
		if !inherited && r.Checks.Overridden == "" && !isAmong(verified, r.reached()) && r.hasPass(s.Evidence()) && r.incompletePass(s) == "" {
			verified = append(verified, r.verification(r.Checks.Caveat))
		}
	}
	return limitVerified(verified)
}

// limitVerified drops the oldest entries beyond the limit, but keeps the last one of each minor version. It goes by time and
// not by position, because a Rollout that still exists adds its dropped entry again.
func limitVerified(all []Verification) []Verification {
	surplus := len(all) - MaxVerified
	if surplus <= 0 {
		return all
	}
	slices.SortFunc(all, func(a, b Verification) int {
		return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.Version, b.Version), cmp.Compare(a.Values, b.Values))
	})
	var kept []Verification
	for i, v := range all {
		hasLater := slices.ContainsFunc(all[i+1:], func(later Verification) bool { return SameMinor(later.Version, v.Version) })
		if surplus > 0 && hasLater {
			surplus--
			continue
		}
		kept = append(kept, v)
	}
	return kept[surplus:]
}

// Unverified returns the last releases that Verified omits because of their checks or their coverage.
func (s *State) Unverified() []Verification {
	all, verified := slices.Clone(s.Status.Unverified), s.Verified()
	for _, r := range s.succeeded() {
		reached := r.reached()
		why := cmp.Or(r.Checks.Overridden, r.incompletePass(s), find(all, reached).Caveat)
		all = slices.DeleteFunc(all, func(v Verification) bool { return v.Version == reached.Version && v.Values == reached.Fingerprint })
		if why != "" && !isAmong(verified, reached) {
			all = append(all, r.verification(why))
		}
	}
	return all[max(0, len(all)-maxUnverified):]
}

// VerifiedForFollowers is Verified with the releases that differ from a verified one only for clusters that the policy does not
// have, or that have failed locally. They count if each follower recovers automatically and has canaries, so that it tries those
// artifacts itself.
func (s *State) VerifiedForFollowers(now time.Time) []Verification {
	verified := s.Verified()
	unprotected := func(f Follower) bool { return !f.Recovers || !f.HasCanaries }
	if len(s.Followers) == 0 || !s.Catalog.Exists || slices.ContainsFunc(s.Followers, unprotected) {
		return verified
	}
	add := func(t Target, r *Record, caveat string) {
		verified = append(verified, Verification{Version: t.Version, Values: t.Fingerprint, At: now.Truncate(time.Second), Rollout: r.Name, Caveat: caveat})
	}
	for _, r := range s.succeeded() {
		current := r.Target.Resolver.Current()
		if isAmong(verified, r.Target) && !isAmong(verified, current) && s.changedOnlyElsewhere(r) {
			add(current, r, "some of its values applied to none of that policy's clusters")
		}
	}
	for _, r := range s.Rollouts {
		if !isAmong(verified, r.Target) && s.hasOnlyLocalFailures(r) && s.hasPassedArtifact(r.Target) {
			add(r.Target, r, "its new values applied only to clusters that were deferred for faults of their own")
		}
	}
	return limitVerified(verified)
}

// changedOnlyElsewhere reports whether a rollout is the last of its step, and its clusters still get the same values.
func (s *State) changedOnlyElsewhere(r *Record) bool {
	replaced := slices.ContainsFunc(s.Rollouts, func(next *Record) bool { return next.Supersedes(r) })
	return !replaced && !s.ValuesChanged(r.Target) && len(s.inputFor(s.Target(r.Version)).Candidates) > 0
}

// hasOnlyLocalFailures reports whether they have deferred all clusters of a running rollout.
func (s *State) hasOnlyLocalFailures(r *Record) bool {
	if r.Phase != policy.PhaseProgressing || r.Deferred == 0 || r.hasFailedArtifact() {
		return false
	}
	upgrades := s.upgradesOf(r)
	return len(upgrades) > 0 && policy.Every(upgrades, func(u *Upgrade) bool { return policy.IsLocalFailure(u.Reason) })
}

// hasPassedArtifact reports whether any cluster of the policy gets an artifact from a target that has passed.
func (s *State) hasPassedArtifact(t Target) bool {
	known, id := s.Evidence(), t.Resolver.ID()
	return slices.ContainsFunc(s.Fleet.Selected(), func(w *Workload) bool { return known.Find(id, t.artifact(w)).Cleared() })
}

// Accepted reports whether a user has exempted a release from follow.after and follow.minAge.
func (s *State) Accepted(t Target) bool { return slices.Contains(s.Settings.Accepted, t.Name()) }

// Caveat describes the incomplete evidence with which the policy in follow.after has verified a release; empty if there is none.
func (s *State) Caveat(t Target) string {
	if s.After == nil {
		return ""
	}
	if v := find(s.After.Verified, t); v.Caveat != "" {
		return fmt.Sprintf("when policy %s verified %s, %s", s.After.Name, v.Version, v.Caveat)
	}
	return s.timeoutCaveat(t)
}

// Evidence returns the ledger of the policy, including the rollouts that its status does not have yet.
func (s *State) Evidence() Ledger {
	var reports []Report
	for _, r := range s.Rollouts {
		// A channel without a patch version may install anything by the next rollout.
		if r.Planned && !r.isRollback() && !version.OnlyMinor(r.Version) {
			reports = append(reports, s.withVerdicts(r.report()))
		}
	}
	return s.Status.Evidence.With(reports)
}

// report returns what the rollout shows for later ones. A pass for which a check was overridden counts only in that rollout. After
// an edit of a Check it counts once the rollout is complete: otherwise a user could edit, cancel, and restore the Check.
func (r *Record) report() Report {
	artifacts, edited := slices.Clone(r.Artifacts), r.Checks.Edited && !r.completed()
	for i, a := range artifacts {
		doubtful := edited || slices.Contains(r.Checks.OverriddenIn, a.Cluster)
		if a.Evidence == policy.EvidencePassed && doubtful {
			artifacts[i].Evidence = policy.EvidenceUntested
		}
	}
	return Report{Target: r.Target.Resolver.ID(), Version: r.Version, Number: r.Number, Artifacts: artifacts}
}
