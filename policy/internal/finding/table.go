// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package finding

// Use is something that the hub does with an artifact.
type Use int

// These are the uses.
const (
	// Start plans the artifact for a cluster, without a user's request.
	Start Use = iota
	// Continue starts further machines in a running rollout.
	Continue
	// Finish starts a rollout for a cluster that has only a part of the artifact, and accepts no newer version.
	Finish
	// Overtake starts the release after follow.afterTimeout, although staging has not verified it.
	Overtake
	// Keep leaves the artifact in a broken cluster until that has a verdict of its own.
	Keep
	// ReturnTo makes it the target of a rollback, and CorrectWith that of a correction.
	ReturnTo
	CorrectWith
	// CountAsBehind reports a cluster that lacks it.
	CountAsBehind
	// Recommend advises a command that installs it, without a warning.
	Recommend

	uses
)

// scope is what a finding stops.
type scope int

const (
	no scope = iota
	// here is its artifact in its cluster.
	here
	// all is its artifact in all clusters.
	all
	// whole is each release that has the artifact, including the images of other regions.
	whole
)

type stops [uses]scope

// table says which findings stop each use. A use that a row omits is not stopped. The rows of a source are adjacent.
var table = []struct {
	source Source
	state  State
	stops  stops
}{
	// A block does not choose an even older target for a rollback. It refuses the rollback (release.ReturnBlock).
	{Catalog, Blocked, stops{Start: whole, Continue: whole, Finish: whole, CorrectWith: whole, CountAsBehind: whole, Recommend: whole}},
	{Catalog, Withdrawn, stops{Start: whole, Continue: whole, Finish: whole, CorrectWith: whole, CountAsBehind: whole, Recommend: whole}},
	// The policy never proposes such a release, and pauses a rollout that has it.
	{Catalog, AboveMax, stops{Finish: whole, CorrectWith: whole, CountAsBehind: whole, Recommend: whole}},

	// Staging verifies a release as a whole. A suspension may end, so clusters still count as behind.
	{StagingWitness, Failed, stops{Start: whole, Continue: whole, Keep: all, ReturnTo: all, CorrectWith: all, CountAsBehind: whole, Recommend: all}},
	{StagingWitness, Cancelled, stops{Start: whole, Continue: whole, CorrectWith: all, CountAsBehind: whole}},
	{StagingWitness, Suspended, stops{Start: whole, Continue: whole, CorrectWith: all, Recommend: all}},
	{StagingWitness, Undecided, stops{Start: whole, Continue: whole}},
	{StagingLedger, Failed, stops{CountAsBehind: whole}},
	{EarlierPolicy, Suspended, stops{Overtake: whole}},

	// A minor upgrade and its patch policies install the same releases. A cancellation stops only its own policy.
	{LinkedPolicy, Failed, stops{Start: whole, Continue: whole, CorrectWith: all, CountAsBehind: whole, Recommend: all}},
	{LinkedPolicy, Suspended, stops{Start: whole, Continue: whole, CorrectWith: all, Recommend: all}},
	{LinkedPolicy, Undecided, stops{Start: whole, Continue: whole}},

	// Only a witness condemns an artifact for other clusters. Its verdict stops new plans through the ledger, which lets a new
	// publication have a new trial.
	{Witness, Failed, stops{Continue: whole, Keep: all, ReturnTo: all, CorrectWith: all, Recommend: all}},
	{Witness, Cancelled, stops{ReturnTo: here, CorrectWith: all}},
	{Witness, Suspended, stops{Continue: whole, ReturnTo: here, CorrectWith: all}},
	{Witness, Undecided, stops{Continue: whole}},
	{Ledger, Failed, stops{Start: all, CorrectWith: all, CountAsBehind: all, Recommend: all}},
	{Ledger, Cancelled, stops{Start: all, CorrectWith: all}},

	// A rollout without trials has no evidence. It counts as rolled back if the rollback of a cluster has stopped it.
	{Rollout, Failed, stops{Finish: all, CountAsBehind: all, Recommend: all}},
	{Rollout, Cancelled, stops{Finish: all}},
	{Rollout, RolledBack, stops{CountAsBehind: all}},

	// After a failure in a canary, another cluster would go first in its place, and break too. If the canary has only kept its
	// earlier fault, a new plan lets one further cluster try.
	{Correction, Failed, stops{Continue: whole, CorrectWith: all, Recommend: all}},
	{Correction, Undecided, stops{Continue: here, CorrectWith: all}},

	// One cluster says little about the others.
	{Cluster, Failed, stops{Finish: here, CorrectWith: here, Recommend: here}},
	{Cluster, Undecided, stops{CorrectWith: here, Recommend: here}},
	{Cluster, Cancelled, stops{Finish: here}},
	{Cluster, RolledBack, stops{Start: here, Continue: here, ReturnTo: here, CorrectWith: here, CountAsBehind: here, Recommend: here}},

	// The plan omits that cluster, so another one would go first in its place, and break too.
	{OtherWitness, RolledBack, stops{Start: all}},

	// Each round of a fight with another client would replace all machines twice.
	{Owner, RolledBack, stops{Start: here}},
}
