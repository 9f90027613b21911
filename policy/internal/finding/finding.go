// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package finding decides whether an artifact is bad. release.State collects the findings, and the table in this package says which
// of them stop each use of an artifact.
package finding

import "github.com/windlass-dev/windlass/policy/internal/artifactname"

// Finding is one fact against an artifact.
type Finding struct {
	Source Source
	State  State
	// Artifact has only a version if the finding is about a whole release.
	Artifact artifactname.Name
	// Cluster is the path of the cluster that shows it, and Rollout the name of its rollout. Either may be empty.
	Cluster, Rollout string
}

// Source is where a finding is stored.
type Source string

// These are the sources.
const (
	// Catalog is the VersionCatalog of the policy.
	Catalog Source = "Catalog"
	// Witness is an incident of one of its canaries, trials or staging clusters, or another entry of its suspensions.
	Witness Source = "Witness"
	// Ledger is its evidence, which forgets a failure when the artifact is replaced.
	Ledger Source = "Ledger"
	// Rollout is its last Rollout of the release.
	Rollout Source = "Rollout"
	// Correction is one of its rollbacks that has installed the artifact in a broken cluster.
	Correction Source = "Correction"
	// Cluster is the last upgrade of a cluster to the artifact, by any policy.
	Cluster Source = "Cluster"
	// OtherWitness is like Cluster, but covers only the policy's clusters that have gone first in another policy.
	OtherWitness Source = "OtherWitness"
	// Owner is another client that has undone the upgrade of a cluster.
	Owner Source = "Owner"
	// StagingWitness and StagingLedger are Witness and Ledger of the policy in follow.after.
	StagingWitness Source = "StagingWitness"
	StagingLedger  Source = "StagingLedger"
	// LinkedPolicy is a failure in a policy that patchedBy links to this one, in either direction, or one that has left a minor upgrade
	// unfinished.
	LinkedPolicy Source = "LinkedPolicy"
	// EarlierPolicy is anything that a policy along follow.after has against the release.
	EarlierPolicy Source = "EarlierPolicy"
)

// State is what has happened to the artifact.
type State string

// These are the states.
const (
	Blocked    State = "Blocked"
	Withdrawn  State = "Withdrawn"
	Failed     State = "Failed"
	Suspended  State = "Suspended"
	Cancelled  State = "Cancelled"
	RolledBack State = "RolledBack"
	// AboveMax means that its version is above follow.maxVersions.
	AboveMax State = "AboveMax"
	// Undecided means that a cluster has a fault, but that the artifact need not be the cause.
	Undecided State = "Undecided"
)

// List has the findings against the artifacts of one release, in the order of the table.
type List []Finding

// Collect returns the findings that can stop a use. Some sources are costly, so it reads only those that matter.
func Collect(use Use, read func(Source) List) (found List) {
	var source Source
	var findings List
	for i := range table {
		row := &table[i]
		if row.stops[use] == no {
			continue
		}
		if row.source != source {
			source = row.source
			findings = read(source)
		}
		for _, f := range findings {
			if f.State == row.state {
				f.Source = source
				found = append(found, f)
			}
		}
	}
	return found
}

// Stops returns the first finding that stops a use of an artifact in a cluster. Without an artifact, it returns one that stops the
// whole release.
func (l List) Stops(use Use, artifact, cluster string) (Finding, bool) {
	name := artifactname.Parse(artifact)
	for _, f := range l {
		switch f.scope(use) {
		case no:
		case here:
			if f.Artifact == name && f.Cluster == cluster {
				return f, true
			}
		case all:
			if f.Artifact == name {
				return f, true
			}
		case whole:
			return f, true
		}
	}
	return Finding{}, false
}

// Allows reports whether Stops finds nothing.
func (l List) Allows(use Use, artifact, cluster string) bool {
	_, stops := l.Stops(use, artifact, cluster)
	return !stops
}

func (f Finding) scope(use Use) scope {
	for i := range table {
		if table[i].source == f.Source && table[i].state == f.State {
			return table[i].stops[use]
		}
	}
	return no
}

// Predicate completes a sentence about the artifact, as in "has failed in mgmt/shop/eu-1".
func (f Finding) Predicate() string {
	switch f.State {
	case Blocked:
		return "is blocked"
	case Withdrawn:
		return "is withdrawn"
	case AboveMax:
		return "is above follow.maxVersions"
	case Cancelled:
		return "was cancelled"
	case Suspended:
		return "is suspended because of " + f.Cluster
	case RolledBack:
		return "was rolled back in " + f.Cluster
	case Failed, Undecided:
	}
	return "has failed in " + f.Cluster
}
