// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

// The table below has a row for each kind of finding, which lists the uses that it stops, and how widely. For example, the row of
// FromLedger and FoundFailed has UseStart: all. Once ami-us has failed its trial, that row keeps it out of all plans, but does not stop
// ami-eu of the same release. With whole it would stop that too, and with here it would omit only the cluster that has failed.

// Use is something that the hub does with an artifact.
type Use int

// These are the uses.
const (
	// UseStart plans the artifact for a cluster, without a user's request.
	UseStart Use = iota
	// UseContinue starts further machines in a running rollout.
	UseContinue
	// UseFinish starts a rollout for a cluster that has only a part of the artifact, and accepts no newer version.
	UseFinish
	// UseOvertake starts the release after follow.afterTimeout, although staging has not verified it.
	UseOvertake
	// UseKeep leaves the artifact in a broken cluster without offering it a correction.
	UseKeep
	// UseReturnTo makes it the target of a rollback, and UseCorrectWith that of a correction.
	UseReturnTo
	UseCorrectWith
	// UseCountAsBehind reports a cluster that lacks it.
	UseCountAsBehind
	// UseRecommend advises a command that installs it, without a warning.
	UseRecommend

	uses
)

// stopScope is what a finding stops.
type stopScope int

const (
	no stopScope = iota
	// here is its artifact in its cluster.
	here
	// all is its artifact in all clusters.
	all
	// whole is each release that has the artifact, including the images of other regions.
	whole
)

type stops [uses]stopScope

// findingTable says which findings stop each use. A use that a row omits is not stopped. The rows of a source are adjacent.
var findingTable = []struct {
	source FindingSource
	state  FindingState
	stops  stops
}{
	// A block does not choose an even older target for a rollback. It refuses the rollback (ReturnBlock).
	{FromCatalog, FoundBlocked, stops{UseStart: whole, UseContinue: whole, UseFinish: whole, UseCorrectWith: whole, UseCountAsBehind: whole, UseRecommend: whole}},
	{FromCatalog, FoundWithdrawn, stops{UseStart: whole, UseContinue: whole, UseFinish: whole, UseCorrectWith: whole, UseCountAsBehind: whole, UseRecommend: whole}},
	// The policy never proposes such a release, and pauses a rollout that has it.
	{FromCatalog, FoundAboveMax, stops{UseFinish: whole, UseCorrectWith: whole, UseCountAsBehind: whole, UseRecommend: whole}},

	// Staging verifies a release as a whole. A suspension may end, so clusters still count as behind.
	{FromStagingWitness, FoundFailed, stops{UseStart: whole, UseContinue: whole, UseKeep: all, UseReturnTo: all, UseCorrectWith: all, UseCountAsBehind: whole, UseRecommend: all}},
	{FromStagingWitness, FoundCancelled, stops{UseStart: whole, UseContinue: whole, UseCorrectWith: all, UseCountAsBehind: whole}},
	{FromStagingWitness, FoundSuspended, stops{UseStart: whole, UseContinue: whole, UseCorrectWith: all, UseRecommend: all}},
	{FromStagingWitness, FoundUndecided, stops{UseStart: whole, UseContinue: whole}},
	{FromStagingLedger, FoundFailed, stops{UseCountAsBehind: whole}},
	{FromEarlierPolicy, FoundSuspended, stops{UseOvertake: whole}},

	// A minor upgrade and its patch policies install the same releases. A cancellation stops only its own policy.
	{FromLinkedPolicy, FoundFailed, stops{UseStart: whole, UseContinue: whole, UseCorrectWith: all, UseCountAsBehind: whole, UseRecommend: all}},
	{FromLinkedPolicy, FoundSuspended, stops{UseStart: whole, UseContinue: whole, UseCorrectWith: all, UseRecommend: all}},
	{FromLinkedPolicy, FoundUndecided, stops{UseStart: whole, UseContinue: whole}},

	// Only a witness condemns an artifact for other clusters. Its verdict stops new plans through the ledger, which lets a new
	// publication have a new trial.
	{FromWitness, FoundFailed, stops{UseContinue: whole, UseKeep: all, UseReturnTo: all, UseCorrectWith: all, UseRecommend: all}},
	{FromWitness, FoundCancelled, stops{UseReturnTo: here, UseCorrectWith: all}},
	{FromWitness, FoundSuspended, stops{UseContinue: whole, UseReturnTo: here, UseCorrectWith: all}},
	{FromWitness, FoundUndecided, stops{UseContinue: whole}},
	{FromLedger, FoundFailed, stops{UseStart: all, UseCorrectWith: all, UseCountAsBehind: all, UseRecommend: all}},
	{FromLedger, FoundCancelled, stops{UseStart: all, UseCorrectWith: all}},

	// A rollout without trials has no evidence. It counts as rolled back if the rollback of a cluster has stopped it.
	{FromRollout, FoundFailed, stops{UseFinish: all, UseCountAsBehind: all, UseRecommend: all}},
	{FromRollout, FoundCancelled, stops{UseFinish: all}},
	{FromRollout, FoundRolledBack, stops{UseCountAsBehind: all}},

	// After a failure in a canary, another cluster would go first in its place, and break too. If the canary has only kept its
	// earlier fault, a new plan lets one further cluster try.
	{FromCorrection, FoundFailed, stops{UseContinue: whole, UseCorrectWith: all, UseRecommend: all}},
	{FromCorrection, FoundUndecided, stops{UseContinue: here, UseCorrectWith: all}},

	// One cluster says little about the others.
	{FromCluster, FoundFailed, stops{UseFinish: here, UseCorrectWith: here, UseRecommend: here}},
	{FromCluster, FoundUndecided, stops{UseCorrectWith: here, UseRecommend: here}},
	{FromCluster, FoundCancelled, stops{UseFinish: here}},
	{FromCluster, FoundRolledBack, stops{UseStart: here, UseContinue: here, UseReturnTo: here, UseCorrectWith: here, UseCountAsBehind: here, UseRecommend: here}},

	// The plan omits that cluster, so another one would go first in its place, and break too.
	{FromOtherWitness, FoundRolledBack, stops{UseStart: all}},

	// Each round of a fight with another client would replace all machines twice.
	{FromOwner, FoundRolledBack, stops{UseStart: here}},
}
