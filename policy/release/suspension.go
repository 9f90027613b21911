// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// Staging has verified a release while the only cluster with ami-us was deferred. When that cluster gets its turn, it is the first to run
// ami-us. It has not broken, so there is no incident, but production should wait for its result. The same holds if a user cancels the
// rollout of an artifact in staging. Review keeps the suspensions for such cases. Those of broken clusters follow from their incidents
// (incident.go).

// maxSuspensions limits the result of Review.
const maxSuspensions = 100

// SuspensionState is how long a Suspension lasts.
type SuspensionState string

// These are the states of a Suspension.
const (
	// OnTrial lasts until the cluster has been upgraded, or has shown whether a fault lasts.
	OnTrial SuspensionState = "OnTrial"
	// Suspended lasts until the cluster recovers.
	Suspended SuspensionState = "Suspended"
	// Failed means that the cluster did not recover while it had the artifact. Only a new upgrade to it ends that.
	Failed SuspensionState = "Failed"
)

// Suspension is evidence from staging against an artifact. Production installs no release that has it, even a verified one.
type Suspension struct {
	Artifact, Cluster string
	State             SuspensionState
	Message           string
	Since             time.Time
	// GraceUntil is the end of a grace period that an earlier release has stored. The hub starts none.
	GraceUntil time.Time
}

// Installation is the artifact that a staging cluster was last given.
type Installation struct {
	Artifact, Cluster string
	// SucceededAt is zero unless the upgrade has succeeded.
	SucceededAt time.Time
	// OnTrial means that it is the first to get the artifact, although its release already counts as verified.
	OnTrial bool
	// Problem is why the cluster is worse than before, if it is.
	Problem string
	// Unknown means that the absence of a problem shows nothing.
	Unknown bool
}

// Review returns the suspensions of a policy, given the stored ones and what its clusters show now.
func Review(stored []Suspension, clusters []Installation, now time.Time) (all []Suspension) {
	for _, s := range stored {
		if next, lasts := s.reviewed(clusters, now); lasts {
			all = append(all, next)
		}
	}
	for _, c := range clusters {
		known := slices.ContainsFunc(all, func(s Suspension) bool { return s.Artifact == c.Artifact && s.State != OnTrial })
		switch {
		case known:
		case c.Problem != "":
			all = append(all, Suspension{Artifact: c.Artifact, Cluster: c.Cluster, State: Suspended, Message: c.Problem, Since: now})
		case c.OnTrial && !slices.ContainsFunc(all, c.causes):
			all = append(all, Suspension{Artifact: c.Artifact, Cluster: c.Cluster, State: OnTrial, Message: "it is being upgraded", Since: now})
		}
	}
	return all[max(0, len(all)-maxSuspensions):]
}

func (c Installation) causes(s Suspension) bool {
	return c.Cluster == s.Cluster && c.Artifact == s.Artifact
}

// reviewed returns a stored suspension in its next state, and whether it lasts.
func (s Suspension) reviewed(clusters []Installation, now time.Time) (next Suspension, lasts bool) {
	cause := slices.IndexFunc(clusters, func(c Installation) bool { return c.causes(s) })
	if cause < 0 || !now.Before(s.GraceUntil) {
		s.GraceUntil = time.Time{}
	}
	switch {
	case s.State == OnTrial:
		return s, cause >= 0 && clusters[cause].OnTrial
	case s.State == Failed:
		return s, !slices.ContainsFunc(clusters, func(c Installation) bool { return c.Artifact == s.Artifact && c.SucceededAt.After(s.Since) })
	// The cluster is gone or has another artifact, so it can no longer recover with this one.
	case cause < 0:
		s.State = Failed
		s.Since = now
		return s, true
	}
	return s, clusters[cause].Problem != "" || clusters[cause].Unknown
}

// Waiting returns the wait of a policy that follows the one with the suspension.
func (s Suspension) Waiting(after string) policy.Waiting {
	where := s.Cluster + " of policy " + after
	switch s.State {
	case OnTrial:
		return policy.Waiting{Reason: policy.ReasonWaitingForTrial, Message: where + " tries " + s.Artifact + " first"}
	case Failed:
		return policy.Waiting{Reason: policy.ReasonVersionSuspended, Message: s.Artifact + " has failed in " + where + ": " + s.Message}
	case Suspended:
	}
	return policy.Waiting{Reason: policy.ReasonVersionSuspended, Message: where + " got " + s.Artifact + ", and " + s.Message, Until: s.GraceUntil}
}
