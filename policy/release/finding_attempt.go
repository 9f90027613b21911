// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

// The upgrade of eu-7 to the image ami-b fails. If a new machine did not join, and no cluster has passed ami-b, the image is probably bad.
// If the canary has soaked with it, eu-7 may have a fault of its own. If the management cluster was unreachable, the failure shows nothing
// about the image. Blaming it each time would keep good patches from the fleet, and never blaming it would install a bad one again.
//
// This file turns one failed upgrade into the state of a finding, and does the same for a correction. finding_table.go says what each
// state stops. The finding of an ordinary upgrade concerns only its own cluster, because a canary or a trial stops the others through its
// incident and the ledger. That of a correction can pause the release for all clusters.

// Attempt is an upgrade that has failed in a cluster.
type Attempt struct {
	// MayBlameArtifact means that the version or the image could have caused the failure. It is false for a change by another client, an
	// unreachable management cluster, and a local failure such as a blocked drain.
	MayBlameArtifact bool
	// PassedElsewhere means that a canary or a trial has run the same artifact, and has finished its soak.
	PassedElsewhere bool
}

// State classifies the attempt as a finding. It is empty if the attempt says nothing against the artifact.
func (a Attempt) State() FindingState {
	switch {
	case a.MayBlameArtifact && a.PassedElsewhere:
		// The artifact works in another cluster, so either it or this cluster may be at fault.
		return FoundUndecided
	case a.MayBlameArtifact:
		// Nothing else explains the failure, and no cluster has shown that the artifact works.
		return FoundFailed
	case a.PassedElsewhere:
		// The cause is unrelated, and the artifact is known to work.
		return ""
	}
	// The cause is unrelated, but the artifact is still untested, as if a user had cancelled the attempt.
	return FoundCancelled
}

// repair is the upgrade of a correction: ami-b has broken a cluster that cannot go back, so that gets the newly published ami-c.
type repair struct {
	Attempt
	// FailsChecks means that the cluster fails a check with the correction. FailedChecksBefore means that a failing check was also the
	// fault to repair, and HasRecovered that this fault has ended since.
	FailsChecks, FailedChecksBefore, HasRecovered bool
	// InstalledNothing means that its new Machine got no instance, or that it has failed at the same machine and in the same way as the
	// earlier upgrade.
	InstalledNothing bool
	// InWitness means that its cluster has gone first, and that neither a user nor another witness has set its fault aside.
	InWitness bool
}

// State classifies a correction as a finding against its own artifact. It is empty if the correction says nothing against that.
//
// The cluster was broken before, so its failure is weaker evidence than that of a healthy one. If a check failed with ami-b and still
// fails with ami-c, the cause may be a database that is down. Only a new kind of failure in a witness fails ami-c.
func (r repair) State() FindingState {
	switch {
	case r.PassedElsewhere, r.FailsChecks && r.HasRecovered, !r.FailsChecks && !r.MayBlameArtifact:
		// The artifact works elsewhere, the cluster has recovered with it, or no failure can be blamed on it.
		return ""
	case !r.InWitness, r.InstalledNothing, r.FailsChecks && r.FailedChecksBefore:
		// The cluster is no witness, has never run the artifact, or has only kept its fault. Other broken clusters do not get the
		// correction, but the ordinary rollout of its values may try them in one further cluster.
		return FoundUndecided
	}
	return FoundFailed
}
