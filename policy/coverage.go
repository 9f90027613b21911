// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"slices"
	"strings"
	"time"
)

// The workers of the canary are scaled to zero each night, which is when it is upgraded. Its control plane runs the new image, but that
// shows nothing about workers. A pass therefore covers only the kinds of machines that have run the artifact, and a cluster that has
// others is a trial (invariant "Canaries go first"). The passes of several clusters add up.

// Coverage lists the kinds of machines that a cluster upgrades, such as "control plane; workers". The empty value is that of a hub which
// has recorded none, and covers everything.
type Coverage string

const (
	coverageSeparator = "; "
	// noMachines is the coverage of a cluster in which only empty pools are upgraded.
	noMachines Coverage = "no machines"

	// EmptyPoolPatience is how long a pool may stay at zero replicas before the wait for its machines requires action. It outlasts a weekend.
	EmptyPoolPatience = 72 * time.Hour
)

// NewCoverage joins kinds of machines, which may repeat.
func NewCoverage(kinds []string) Coverage {
	if len(kinds) == 0 {
		return noMachines
	}
	return Coverage(strings.Join(Distinct(kinds), coverageSeparator))
}

// Kinds is the inverse of NewCoverage.
func (c Coverage) Kinds() []string {
	if c == "" || c == noMachines {
		return nil
	}
	return strings.Split(string(c), coverageSeparator)
}

// WithKinds names an artifact together with kinds of machines, of which there may be none.
func WithKinds(artifact string, kinds []string) string {
	if len(kinds) == 0 {
		return artifact
	}
	return artifact + " on " + JoinNames(kinds)
}

// Scope is what one pass is about.
type Scope struct {
	Artifact, Lookup string
	Coverage         Coverage
}

// Scope returns what a pass of the cluster would be about.
func (c *Cluster) Scope() Scope { return Scope{c.Artifact, c.Lookup, c.Coverage} }

// Scope returns what the evidence is about.
func (a ArtifactState) Scope() Scope { return Scope{a.Name, a.Lookup, a.Coverage} }

// With returns evidence about the scope. cluster is the path of the one that has tried it, or empty.
func (t Scope) With(evidence Evidence, cluster string) ArtifactState {
	return ArtifactState{Name: t.Artifact, Lookup: t.Lookup, Coverage: t.Coverage, Evidence: evidence, Cluster: cluster}
}

// Uncovered compares a scope with the known evidence. It returns the kinds of machines that no pass covers, and the cluster of a pass
// that applies. found is false, and kinds is empty, if the artifact has not passed with this lookup anywhere.
func (t Scope) Uncovered(known []ArtifactState) (kinds []string, passedIn string, found bool) {
	kinds = t.Coverage.Kinds()
	for _, pass := range known {
		if pass.Name != t.Artifact || pass.Evidence != EvidencePassed || !includesLookups(pass.Lookup, t.Lookup) {
			continue
		}
		found = true
		passedIn = pass.Cluster
		covered := pass.Coverage.Kinds()
		kinds = slices.DeleteFunc(kinds, func(kind string) bool { return pass.Coverage == "" || slices.Contains(covered, kind) })
		if len(kinds) == 0 {
			break
		}
	}
	if !found {
		return nil, "", false
	}
	return kinds, passedIn, true
}

// coverBy passes an untested artifact if other passes cover all its kinds of machines.
func (a *artifact) coverBy(known []ArtifactState) {
	if kinds, passedIn, found := a.Scope().Uncovered(known); found && len(kinds) == 0 {
		a.record(EvidencePassed, passedIn)
	}
}

// overlappingTrial returns an artifact that is being tried, and that differs from an untested one only in its coverage, or nil. Two
// such trials could give the same image to the same kind of machines.
func (s passes) overlappingTrial(a *artifact) *artifact {
	return s.onlyTrial(Filter(s.artifacts.byName[a.Name], func(other *artifact) bool { return other.Lookup == a.Lookup && !other.passed() }))
}

// EmptyPool is a pool that had machines when its cluster started, and has since been scaled to zero. The zero value stands for none.
type EmptyPool struct {
	Name  string
	Since time.Time
}
