// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// UnhealthyLimit is how long a cluster may be unhealthy with an artifact that has not passed, or suspend one, before it is rolled back.
//
// Deprecated: Use UndoAfter.
const UnhealthyLimit = UndoAfter

// Attempt is an upgrade that has changed a cluster.
//
// Deprecated: The hub decides about a rollback by the Incident of an upgrade.
type Attempt struct {
	Phase           policy.ClusterPhase
	Reason, Message string
	// RetryUntil is how long a late machine may still join, after which the hub would retry the cluster.
	RetryUntil time.Time
	// SoakFailure describes a check that has finally failed during its soak.
	SoakFailure string
	// Passed means that its artifact has passed, here or in another cluster.
	Passed bool
	// UnhealthySince is set while the cluster is known to be unhealthy after its upgrade.
	UnhealthySince time.Time
	// Suspension is set while the cluster keeps the policies that follow its own from installing the artifact.
	Suspension *Suspension
}

// Damage returns how the artifact has broken the cluster. It is empty if it has not, or if that may still clear by itself.
func (a Attempt) Damage(now time.Time) string {
	switch {
	case a.Reason == policy.ReasonChangedByOther, a.Reason == policy.ReasonMemberUnreachable, now.Before(a.RetryUntil):
		return ""
	case a.Phase == policy.Failed:
		return a.Message
	case a.Phase != policy.Succeeded:
		return ""
	case a.SoakFailure != "":
		return a.SoakFailure
	case a.Suspension != nil && now.Sub(a.Suspension.Since) >= UnhealthyLimit:
		return a.Suspension.Message
	case a.Passed, a.UnhealthySince.IsZero(), now.Sub(a.UnhealthySince) < UnhealthyLimit:
		return ""
	}
	return "it was unhealthy for " + text.Duration(UnhealthyLimit)
}
