// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

// Attempt is an upgrade that has failed in a cluster.
type Attempt struct {
	// MayBlameArtifact is false if another client or an outage has caused that.
	MayBlameArtifact bool
	// PassedElsewhere means that the artifact has passed a trial.
	PassedElsewhere bool
}

// State classifies the attempt as a finding. It is empty if the attempt says nothing against the artifact.
func (a Attempt) State() FindingState {
	switch {
	case a.MayBlameArtifact && a.PassedElsewhere:
		return FoundUndecided
	case a.MayBlameArtifact:
		return FoundFailed
	case a.PassedElsewhere:
		return ""
	}
	return FoundCancelled
}

// repair is the upgrade of a correction.
type repair struct {
	Attempt
	// FailsChecks is its result. FailedChecksBefore was the fault that it should repair, and HasRecovered means that this has ended since.
	FailsChecks, FailedChecksBefore, HasRecovered bool
	// InstalledNothing means that it has got no instance, or has failed at the same machine and in the same way as the earlier upgrade.
	InstalledNothing bool
	// InWitness means that its cluster has gone first, and that neither a user nor another witness has set its fault aside.
	InWitness bool
}

// State is like Attempt.State. A repair only repairs: one that leaves its cluster as it was neither passes nor fails.
func (r repair) State() FindingState {
	switch {
	case r.PassedElsewhere, r.FailsChecks && r.HasRecovered, !r.FailsChecks && !r.MayBlameArtifact:
		return ""
	case !r.InWitness, r.InstalledNothing, r.FailsChecks && r.FailedChecksBefore:
		return FoundUndecided
	}
	return FoundFailed
}
