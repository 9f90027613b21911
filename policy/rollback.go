// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

// The canary succeeds with a bad image, breaks during its soak, and is rolled back. It is healthy again, so its soak would end, and pass
// an image that it no longer runs. This file makes such a rollback a failure of the artifact. Unlike other failures, a resume does not
// set it aside.

// undoneBy reports whether the rollback of a cluster is final for its artifact. If that works elsewhere, or a user has set the
// failure aside, it concerns only the cluster.
func (a *artifact) undoneBy(c *Cluster) bool {
	if !c.RolledBack {
		return false
	}
	if c.Phase == Succeeded { // Its soak would pass with the previous image.
		return a.stored.Evidence != EvidencePassed
	}
	return a.stored.Evidence == EvidenceFailed
}

func (a *artifact) undo(c *Cluster) {
	a.fail(c, wait(ReasonCanaryFailed, "%s tried %s, and is rolled back", c.Path, a.label()))
	a.undone = true
}

// undoneArtifact returns a rolled back artifact that keeps a resume from having any effect, or nil.
func (a *action) undoneArtifact() (found *artifact) {
	others := a.status.phase == PhaseHalted
	for _, artifact := range a.artifacts.all {
		if artifact.undone {
			found = artifact
		} else if artifact.failure != nil {
			others = true
		}
	}
	if others && a.isolatesArtifacts() {
		return nil
	}
	return found
}

// rolledBackText follows the name of a cluster or an artifact in the refusal of an action.
const rolledBackText = "is rolled back: publish another image, or cancel and restart the rollout to try this one again"
