// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import "github.com/windlass-dev/windlass/policy"

// ami-b was rolled back in the canary. No other cluster may start with it, no rollback may return to it, and no report should count a
// cluster as behind for lacking it. If a user has only cancelled its rollout, it must not start either, but clusters still lack its fixes.
// So whether an artifact is bad depends on what has happened, where, and what the hub wants to do with it.
//
// The code in finding*.go answers that in one place. finding_sources.go collects the facts against an artifact, and finding_table.go says
// which of them stop each use.

// Finding is one fact against an artifact.
type Finding struct {
	Source FindingSource
	State  FindingState
	// Artifact has only a version if the finding is about a whole release.
	Artifact policy.ArtifactName
	// Cluster is the path of the cluster that shows it, and Rollout the name of its rollout. Either may be empty.
	Cluster, Rollout string
}

// FindingSource is where a finding is stored.
type FindingSource string

// These are the sources.
const (
	// FromCatalog is the VersionCatalog of the policy.
	FromCatalog FindingSource = "Catalog"
	// FromWitness is an incident of one of its canaries, trials or staging clusters, or another entry of its suspensions.
	FromWitness FindingSource = "Witness"
	// FromLedger is its evidence, which forgets a failure when the artifact is replaced.
	FromLedger FindingSource = "Ledger"
	// FromRollout is its last Rollout of the release.
	FromRollout FindingSource = "Rollout"
	// FromCorrection is one of its rollbacks that has installed the artifact in a broken cluster.
	FromCorrection FindingSource = "Correction"
	// FromCluster is the last upgrade of a cluster to the artifact, by any policy.
	FromCluster FindingSource = "Cluster"
	// FromOtherWitness is the upgrade of one of the policy's clusters that has gone first in a rollout of another policy.
	FromOtherWitness FindingSource = "OtherWitness"
	// FromOwner is another client that has undone the upgrade of a cluster.
	FromOwner FindingSource = "Owner"
	// FromStagingWitness is an incident or a suspension of the policy in follow.after, and FromStagingLedger is the evidence of that
	// policy.
	FromStagingWitness FindingSource = "StagingWitness"
	FromStagingLedger  FindingSource = "StagingLedger"
	// FromLinkedPolicy is a failure in a policy that patchedBy links to this one, in either direction, or one that has left a minor upgrade
	// unfinished.
	FromLinkedPolicy FindingSource = "LinkedPolicy"
	// FromEarlierPolicy is anything that a policy along follow.after has against the release.
	FromEarlierPolicy FindingSource = "EarlierPolicy"
)

// FindingState is what has happened to the artifact.
type FindingState string

// These are the states.
const (
	FoundBlocked    FindingState = "Blocked"
	FoundWithdrawn  FindingState = "Withdrawn"
	FoundFailed     FindingState = "Failed"
	FoundSuspended  FindingState = "Suspended"
	FoundCancelled  FindingState = "Cancelled"
	FoundRolledBack FindingState = "RolledBack"
	// FoundAboveMax means that its version is above follow.maxVersions.
	FoundAboveMax FindingState = "AboveMax"
	// FoundUndecided means that a cluster has a fault, but that the artifact need not be the cause.
	FoundUndecided FindingState = "Undecided"
)

// Findings has the findings against the artifacts of one release, in the order of the table.
type Findings []Finding

// CollectFindings returns the findings that can stop a use. Some sources are costly, so it reads only those that matter.
func CollectFindings(use Use, read func(FindingSource) Findings) (found Findings) {
	var source FindingSource
	var findings Findings
	for i := range findingTable {
		row := &findingTable[i]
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
func (l Findings) Stops(use Use, artifact, cluster string) (Finding, bool) {
	name := policy.ParseArtifact(artifact)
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
func (l Findings) Allows(use Use, artifact, cluster string) bool {
	_, stops := l.Stops(use, artifact, cluster)
	return !stops
}

func (f Finding) scope(use Use) stopScope {
	for i := range findingTable {
		if findingTable[i].source == f.Source && findingTable[i].state == f.State {
			return findingTable[i].stops[use]
		}
	}
	return no
}

// Predicate completes a sentence about the artifact, as in "has failed in mgmt/shop/eu-1".
func (f Finding) Predicate() string {
	switch f.State {
	case FoundBlocked:
		return "is blocked"
	case FoundWithdrawn:
		return "is withdrawn"
	case FoundAboveMax:
		return "is above follow.maxVersions"
	case FoundCancelled:
		return "was cancelled"
	case FoundSuspended:
		return "is halted because of " + f.Cluster
	case FoundRolledBack:
		return "was rolled back in " + f.Cluster
	case FoundFailed, FoundUndecided:
	}
	return "has failed in " + f.Cluster
}
