// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"slices"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// Rollouts are pruned, but what they have shown has to last. If the image ami-eu2 has passed its trial, a catch-up next month needs no
// second trial, and if it has failed, that catch-up must not install it. The ledger in the policy's status keeps these results.

// MaxEntries limits the length of a Ledger.
const MaxEntries = 300

// Entry is the evidence about one artifact.
type Entry struct {
	// Target identifies the target without its values. The same version is another artifact with another ClusterClass.
	Target   string
	Artifact string
	// Lookup and Coverage limit a pass (see policy.Scope). A failure or a cancellation counts for all clusters.
	Lookup   string
	Coverage policy.Coverage
	Evidence policy.Evidence
	// Cluster is the path of the cluster that has tried the artifact. If that is still untested, its trial is unfinished.
	Cluster string
	// Cancelled means that a user has cancelled its rollout.
	Cancelled bool
	// Version and Number identify the rollout that has reported this.
	Version string
	Number  int64
}

// Scope returns what the entry is about.
func (e Entry) Scope() policy.Scope {
	return policy.Scope{Artifact: e.Artifact, Lookup: e.Lookup, Coverage: e.Coverage}
}

// Cleared reports whether any cluster within its scope may install the artifact.
func (e Entry) Cleared() bool { return e.Evidence == policy.EvidencePassed && !e.Cancelled }

// Stopped reports whether only a restart installs the artifact again.
func (e Entry) Stopped() bool { return e.Evidence == policy.EvidenceFailed || e.Cancelled }

// Ledger is the evidence of one policy, with the oldest entry first. An artifact without an entry is untested.
type Ledger []Entry

// Report is the evidence of one rollout that has a plan.
type Report struct {
	Target, Version string
	Number          int64
	Artifacts       []policy.ArtifactState
}

// Find returns the worst entry among the scopes of an artifact.
func (l Ledger) Find(target, artifact string) Entry {
	all := policy.Filter(l, func(e Entry) bool { return e.Target == target && e.Artifact == artifact })
	unfinished := policy.First(all, func(e Entry) bool { return !e.Cleared() })
	return cmp.Or(policy.First(all, Entry.Stopped), unfinished, cmp.Or(all...), Entry{Target: target, Artifact: artifact, Evidence: policy.EvidenceUntested})
}

// FindScope returns the entry for one scope of an artifact.
func (l Ledger) FindScope(target string, scope policy.Scope) Entry {
	known := policy.First(l, func(e Entry) bool { return e.Target == target && e.Scope() == scope })
	return cmp.Or(known, Entry{Target: target, Artifact: scope.Artifact, Lookup: scope.Lookup, Coverage: scope.Coverage, Evidence: policy.EvidenceUntested})
}

// PassesOf returns the entries that clear an artifact with a lookup, whatever they cover.
func (l Ledger) PassesOf(artifact, lookup string) Ledger {
	return policy.Filter(l, func(e Entry) bool { return e.Artifact == artifact && e.Lookup == lookup && e.Cleared() })
}

// With returns the ledger after the reports of some rollouts. Adding the same reports again changes nothing.
func (l Ledger) With(reports []Report) Ledger {
	next := slices.Clone(l)
	for _, r := range slices.SortedFunc(slices.Values(reports), func(a, b Report) int { return cmp.Compare(a.Number, b.Number) }) {
		next = slices.DeleteFunc(next, r.outdates)
		for _, a := range r.Artifacts {
			known := a.Evidence != policy.EvidenceUntested || a.Cluster != "" || a.Cancelled
			if known && next.FindScope(r.Target, a.Scope()).Number < r.Number {
				next = append(next, Entry{
					Target: r.Target, Artifact: a.Name, Lookup: a.Lookup, Coverage: a.Coverage, Evidence: a.Evidence, Cluster: a.Cluster,
					Cancelled: a.Cancelled, Version: r.Version, Number: r.Number,
				})
			}
		}
	}
	slices.SortStableFunc(next, func(a, b Entry) int { return cmp.Compare(a.Number, b.Number) })
	return next.bounded()
}

// outdates reports whether a report replaces an entry. A rollout lists the stopped artifacts that its release still has, so any
// other failure or cancellation is forgotten: publishing that artifact again gives it a new trial.
func (r Report) outdates(e Entry) bool {
	if e.Number > r.Number || version.MinorOf(e.Version) != version.MinorOf(r.Version) {
		return false
	}
	if !e.Cleared() {
		return !version.Newer(e.Version, r.Version) // A new image of an older version leaves the newer one on offer.
	}
	return e.Target == r.Target && slices.ContainsFunc(r.Artifacts, func(a policy.ArtifactState) bool { return a.Scope() == e.Scope() })
}

// bounded drops the oldest passes first, which only costs another trial.
func (l Ledger) bounded() Ledger {
	for len(l) > MaxEntries {
		oldest := max(0, slices.IndexFunc(l, Entry.Cleared))
		l = slices.Delete(l, oldest, oldest+1)
	}
	return l
}
