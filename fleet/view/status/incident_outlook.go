// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// outlook returns what happens next in an incident, and when if that is known. coming is nil unless a rollback would follow.
func (f *Fleet) outlook(p *fleetv1.RolloutPolicy, incident release.Incident, coming *fleetv1.RolloutRollback) (outlook string, at time.Time) {
	rollback := f.State.Rollout(p.Namespace, incident.Rollback)
	switch {
	case incident.OwnFault:
		return ownFaultOutlook(incident, repairKind(rollback)), at
	case incident.Widespread:
		return "other clusters are broken too, so no further one gets " + incident.Artifact + " until they recover", at
	case incident.IsOnlyReported():
		return "that delays no upgrade, unless more clusters break", at
	case !incident.IsBroken():
		return recoveryOutlook(incident)
	case !incident.IsOpen():
		return "a later release has not repaired it yet", at
	case rollback != nil && rollback.IsRollback():
		return rollbackOutlook(rollback), at
	case f.successorOf(p, incident) != "":
		return "rollout " + f.successorOf(p, incident) + " is upgrading it again", at
	case f.hasSucceededSince(p, incident):
		return "a later upgrade has succeeded", at
	case !incident.Cause.IsObserved():
		return f.failureOutlook(p, incident, coming)
	case coming != nil:
		return ifItLasts(incident, "it will be "+coming.Result()+" at"), incident.DueAt
	case incident.RequiresAction:
		return "its release waits until it is repaired", at
	}
	return ifItLasts(incident, "action is required from"), incident.DueAt
}

// successorOf returns the rollout that is upgrading the cluster of an incident again; empty if none is.
func (f *Fleet) successorOf(p *fleetv1.RolloutPolicy, incident release.Incident) string {
	for _, cu := range f.State.UpgradesOf(p.Namespace, incident.Cluster) {
		if cu.Name != incident.Upgrade && cu.Spec.Intent == fleetv1.IntentRun && cu.Status.EndedAt == nil {
			return cu.Spec.Rollout.Name
		}
	}
	return ""
}

// hasSucceededSince reports whether a failed attempt is followed by an upgrade that has succeeded. The hub closes its incident a moment later.
func (f *Fleet) hasSucceededSince(p *fleetv1.RolloutPolicy, incident release.Incident) bool {
	return !incident.Cause.IsObserved() && slices.ContainsFunc(f.State.UpgradesOf(p.Namespace, incident.Cluster), func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Status.Phase == fleetv1.UpgradeSucceeded && fleetv1.Instant(cu.Status.StartedAt).After(incident.BrokeAt)
	})
}

// failureOutlook is outlook for an attempt that has failed.
func (f *Fleet) failureOutlook(p *fleetv1.RolloutPolicy, x release.Incident, coming *fleetv1.RolloutRollback) (outlook string, at time.Time) {
	wasCancelled := func(cu *fleetv1.ClusterUpgrade) bool {
		ro := f.State.Rollout(p.Namespace, cu.Spec.Rollout.Name)
		return cu.Name == x.Upgrade && ro != nil && ro.Status.Phase == fleetv1.RolloutCancelled
	}
	switch {
	case coming == nil && slices.ContainsFunc(f.State.UpgradesOf(p.Namespace, x.Cluster), wasCancelled):
		return "its rollout was cancelled", at
	case coming == nil:
		return "it needs another attempt or a newer release", at
	case f.Time.Before(x.DueAt):
		return "it will be " + coming.Result() + ", unless a late machine joins", x.DueAt
	}
	return "it will be " + coming.Result(), at
}

// ifItLasts describes the first two hours of a fault. result ends with the preposition for its time.
func ifItLasts(x release.Incident, result string) string {
	outlook := result + " " + x.DueAt.UTC().Format(time.RFC3339) + ", unless it recovers"
	if x.Witness && x.State != release.IncidentBroken {
		return outlook + "; meanwhile no other cluster gets " + x.Artifact
	}
	return outlook
}

func rollbackOutlook(ro *fleetv1.Rollout) string {
	rollback := "its " + ro.Spec.Rollback.Summary() + " (rollout " + ro.Name + ")"
	switch {
	case ro.Status.Phase == fleetv1.RolloutSucceeded && ro.Status.Done == 0:
		return rollback + " has ended without it"
	case ro.Status.Phase == fleetv1.RolloutSucceeded:
		return rollback + " has finished, and its checks have not passed yet"
	case ro.Status.Phase == fleetv1.RolloutHalted, outcome.Ended(ro.Status.Phase):
		return rollback + " " + policy.Standstill(policy.Phase(ro.Status.Phase), waitOf(ro))
	case ro.Status.Active+ro.Status.Done > 0 && ro.Status.Waiting == nil:
		return rollback + " is in progress"
	}
	return rollback + " is waiting (" + policy.Phrase(waitOf(ro)) + ")"
}

// repairKind is "rollback" for a Rollout that no longer exists.
func repairKind(ro *fleetv1.Rollout) string {
	if ro == nil || !ro.IsRollback() {
		return "rollback"
	}
	return ro.Spec.Rollback.Noun()
}

func ownFaultOutlook(x release.Incident, repair string) string {
	if x.Dismissed {
		return "a user has declared that unrelated; other clusters go first until it recovers"
	}
	return "a " + repair + " has not repaired it; other clusters go first until it recovers"
}

// recoveryOutlook is outlook for a cluster whose fault has ended.
func recoveryOutlook(x release.Incident) (outlook string, at time.Time) {
	switch {
	case x.State == release.IncidentRecovered:
		return "it has recovered, and waits for another attempt with " + x.Artifact, at
	case x.State == release.IncidentSoaking && x.DueAt.IsZero():
		return "it is trying " + x.Artifact + " again", at
	case x.State == release.IncidentSoaking:
		return "it has recovered, and soaks again with " + x.Artifact, x.DueAt
	}
	return "it has recovered", at
}
