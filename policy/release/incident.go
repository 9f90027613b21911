// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"fmt"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// A Deployment in the canary fails at 14:00, hours after its upgrade. The release may be the cause, or a database that is down, and only
// the next hours can show which. An incident stores what the hub has seen and done meanwhile, so that its clocks survive a restart.
//
// This file has that record. witness.go finds what a cluster shows, sequence.go what follows from that, rollback_result.go how a
// rollback has ended, and repeat.go how a release continues afterwards. widespread.go has the rule for faults in many clusters.

const (
	// SuspendAfter is how long a witness must be broken until its artifact is suspended.
	SuspendAfter = 30 * time.Minute
	// undoAfter is how long a cluster must be broken until it is repaired, or requires action.
	undoAfter = policy.RecoveryPeriod
	// ObservationPeriod is how long after its upgrade a fault of a cluster may count against the release.
	ObservationPeriod = 72 * time.Hour
	// MaxIncidents limits the incidents of a policy.
	MaxIncidents = 100

	// repeatedSuspensions require action at once. After lastRollback, a cluster does not get the artifact again.
	repeatedSuspensions, lastRollback = 3, 2
)

// IncidentState is the place of an Incident in the sequence.
type IncidentState string

// These are the states of an Incident.
const (
	// IncidentBroken means that the cluster has been broken for less than SuspendAfter.
	IncidentBroken IncidentState = "Broken"
	// IncidentSuspended lasts until the cluster recovers, or is rolled back.
	IncidentSuspended IncidentState = "Suspended"
	// IncidentRecovered means that the cluster works again, and waits for another attempt.
	IncidentRecovered IncidentState = "Recovered"
	// IncidentSoaking lasts from the start of that attempt, or from a recovery that needs none, until the end of a soak.
	IncidentSoaking IncidentState = "Soaking"
	// IncidentFailed means that the artifact has failed.
	IncidentFailed IncidentState = "Failed"
	// IncidentEnded means that the incident no longer stops the artifact.
	IncidentEnded IncidentState = "Ended"
)

// Cause is the way in which a cluster is broken.
type Cause string

// These are the causes.
const (
	// CauseCheck is a read-only check that fails.
	CauseCheck Cause = "Check"
	// CauseHealth is an unhealthy cluster.
	CauseHealth Cause = "Health"
	// CauseMachine is one unhealthy machine beside healthy ones.
	CauseMachine Cause = "Machine"
	// CauseAttempt is an upgrade that has failed.
	CauseAttempt Cause = "Attempt"
	// CauseNoInstance is an upgrade whose new Machine got no instance.
	CauseNoInstance Cause = "NoInstance"
	// CauseFinal is a failure that the hub does not reconsider, such as that of a Job.
	CauseFinal Cause = "Final"
)

// IsObserved reports whether the hub can see such a fault end.
func (c Cause) IsObserved() bool { return c == CauseCheck || c == CauseHealth || c == CauseMachine }

// Result is how a rollback has ended.
type Result string

// These are the results of a rollback.
const (
	Healed    Result = "Healed"
	NotHealed Result = "NotHealed"
	// Inconclusive follows a Machine without an instance, which may have lacked only quota. Earlier releases have stored it in more cases.
	Inconclusive Result = "Inconclusive"
)

// Incident is a cluster that has broken with an artifact. It stores what cannot be observed again.
type Incident struct {
	// Cluster is a path. Upgrade and Retries identify the attempt.
	Cluster, Artifact, Upgrade string
	Retries                    int
	// Witness means that the cluster is in staging, or has gone first. Only then does the incident alone suspend or fail the artifact.
	Witness bool
	// Widespread means that the incident suspends the artifact because enough other clusters are broken too.
	Widespread bool

	Cause   Cause
	Message string
	BrokeAt time.Time

	State IncidentState
	Since time.Time
	// Number identifies the policy's last rollout when the state changed or the cluster recovered. Later ones have considered that.
	Number int64
	// DueAt is when the upgrade is undone, or the soak ends. Time without observation moves it, which ObservedAt shows.
	DueAt, ObservedAt time.Time

	// Suspensions and Rollbacks count those of the cluster with this artifact.
	Suspensions, Rollbacks int
	// Rollback is the name of the rollout that undoes the attempt.
	Rollback string
	Result   Result
	// OwnFault means that the cluster still has a fault which a rollback has not healed, or which a user has Dismissed as unrelated.
	OwnFault, Dismissed bool
	RequiresAction      bool
}

func (x Incident) isOf(u *Upgrade) bool {
	return u != nil && u.Name == x.Upgrade && u.Retries == x.Retries
}

// IsOpen reports whether the incident has neither ended nor failed its artifact.
func (x Incident) IsOpen() bool { return x.State != IncidentFailed && x.State != IncidentEnded }

// IsOnlyReported reports whether the fault has no effect unless it is widespread, or a witness fails the artifact. It then has no clock.
func (x Incident) IsOnlyReported() bool {
	return !x.Witness && x.State == IncidentBroken && x.DueAt.IsZero()
}

// isLate reports whether the fault has started so long after an upgrade, which may be nil, that any other cause is as likely.
func (x Incident) isLate(u *Upgrade) bool {
	return u != nil && u.succeeded() && x.BrokeAt.Sub(u.EndedAt) > ObservationPeriod
}

// isDue reports whether the cluster was observed in its state until DueAt.
func (x Incident) isDue() bool { return !x.DueAt.IsZero() && !x.ObservedAt.Before(x.DueAt) }

// needsUndo reports whether the cluster has been broken for long enough, and no rollback has given a result.
func (x Incident) needsUndo() bool {
	return x.State == IncidentSuspended && x.isDue() && x.Result == ""
}

func (x Incident) keepsBreaking() bool {
	return x.Suspensions >= repeatedSuspensions && x.Cause.IsObserved()
}

// hasWaitedUntil reports whether a cluster has required action before its correction came. It keeps doing so, or a correction that
// waits for its window would call a second time.
func (x Incident) hasWaitedUntil(t time.Time) bool { return t.Sub(x.DueAt) >= rollbackPatience }

// wasUndoneInVain reports whether the rollback of a witness has shown nothing against the artifact.
func (x Incident) wasUndoneInVain() bool {
	return x.Result == Inconclusive || x.Result == NotHealed && x.Witness
}

// hasLapsed reports whether the failure of the attempt no longer counts.
func (x Incident) hasLapsed() bool {
	cleared := x.wasUndoneInVain() || x.Dismissed
	return x.State == IncidentRecovered || x.State == IncidentEnded && cleared
}

// mayTryAgain reports whether the cluster gets the artifact once more.
func (x Incident) mayTryAgain() bool {
	isReady := !x.OwnFault || x.Dismissed
	return x.hasLapsed() && isReady && x.Rollbacks < lastRollback && !x.mayLackImage()
}

// mayLackImage reports whether a rollback has followed a Machine without an instance, and no other witness has booted the image since.
func (x Incident) mayLackImage() bool {
	return x.Cause == CauseNoInstance && x.wasUndoneInVain() && x.State != IncidentEnded
}

// Explains reports whether the hub ends the failure of the attempt by itself, or else the incident requires action in its place.
func (x Incident) Explains() bool {
	switch {
	case x.Cause == CauseFinal, x.IsOnlyReported():
		return false
	case x.hasLapsed(), x.OwnFault:
		return true
	case !x.IsOpen():
		return false
	case x.Result != "":
		return x.Witness
	}
	return x.Cause.IsObserved()
}

// Dismissal returns the entry with which a user declares the fault unrelated to the artifact.
func (x Incident) Dismissal() string { return x.Cluster + "@" + x.BrokeAt.UTC().Format(time.RFC3339) }

// Summary describes the fault and what has followed from it.
func (x Incident) Summary() string {
	switch {
	case x.State == IncidentSoaking && !x.DueAt.IsZero():
		return "it soaks again after a fault: " + x.Message
	case x.State == IncidentSoaking, x.State == IncidentRecovered && !x.OwnFault:
		return "it is tried again after a fault: " + x.Message
	case x.Result == Healed:
		return x.Message + "; a rollback has repaired the cluster"
	case x.Result == NotHealed:
		return x.Message + "; a rollback has not repaired the cluster"
	case x.Widespread:
		return x.Message + "; other clusters with it are broken too"
	case x.keepsBreaking():
		return fmt.Sprintf("it has broken %d times; the last time, %s", x.Suspensions, x.Message)
	}
	return x.Message
}

// suspends reports whether the incident has an entry in the suspensions of its policy, which suspension returns.
func (x Incident) suspends() bool { return (x.Witness || x.Widespread) && x.State != IncidentEnded }

func (x Incident) suspension() Suspension {
	s := Suspension{Artifact: x.Artifact, Cluster: x.Cluster, State: Suspended, Message: x.Summary(), Since: x.Since}
	switch {
	case x.State == IncidentFailed:
		s.State = Failed
	case x.Widespread:
	case x.State == IncidentBroken, x.State == IncidentSoaking && !x.DueAt.IsZero():
		s.State = OnTrial
	}
	return s
}

// waiting returns the wait of a rollout that the incident stops. where names the cluster.
func (x Incident) waiting(where string) policy.Waiting {
	s := x.suspension()
	w := policy.Waiting{Reason: policy.ReasonVersionSuspended, Message: where + " got " + x.Artifact + ", and " + s.Message}
	switch {
	case s.State == OnTrial:
		w.Reason = policy.ReasonWaitingForTrial
	case s.State == Failed:
		w.Message = x.Artifact + " has failed in " + where + ": " + s.Message
	case x.Cause.IsObserved() && !x.isDue():
		w.Until = x.DueAt
	}
	return w
}

// incidentOf returns the stored incident of the current attempt of an upgrade.
func (s *State) incidentOf(u *Upgrade) (Incident, bool) {
	return policy.Last(s.Status.Incidents, func(x Incident) bool { return x.isOf(u) })
}

// incidentWith returns the last incident of a cluster with an artifact.
func incidentWith(all []Incident, cluster, artifact string) (Incident, bool) {
	return policy.Last(all, func(x Incident) bool { return x.Cluster == cluster && x.Artifact == artifact })
}

// IsNoWitness reports whether a cluster that tried an artifact would show little about it, so that others go first.
func (s *State) IsNoWitness(cluster, artifact string) bool {
	return slices.ContainsFunc(s.Status.Incidents, func(x Incident) bool {
		lacksInstances := x.Cause == CauseNoInstance && x.wasUndoneInVain() && x.Artifact == artifact
		return x.Cluster == cluster && (x.OwnFault || lacksInstances)
	})
}

// IsBroken reports whether the fault of an incident has not been seen to end. A failed attempt never ends, although it may have left
// no fault: only the cluster shows that, unless the cause IsObserved.
func (x Incident) IsBroken() bool {
	if x.OwnFault || x.IsOnlyReported() {
		return true
	}
	if !x.IsOpen() {
		return x.RequiresAction
	}
	unresolved := x.State == IncidentBroken || x.State == IncidentSuspended
	return unresolved && x.Result == "" && !x.DueAt.IsZero()
}

// hasIncidentOf reports whether an incident of the linked policy stops an artifact of a version, or is about to.
func (l Link) hasIncidentOf(version string) bool {
	return slices.ContainsFunc(l.Status.Incidents, func(x Incident) bool {
		own, _ := SplitArtifact(x.Artifact)
		return x.State != IncidentEnded && own == version
	})
}
