// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// Committed returns the status of a Rollout when its plan is committed. The positions and totals never change after
// that.
func Committed(s fleetv1.RolloutStatus, p plan.Plan, now time.Time) fleetv1.RolloutStatus {
	at := metav1.NewTime(now.Truncate(time.Second))
	next := *s.DeepCopy()
	next.Plan = &fleetv1.RolloutPlan{
		Hash: p.Hash, CommittedAt: at, Patch: int32(p.Patch), Minor: int32(p.Minor),
		AtTarget: int32(len(p.AtTarget)), Ineligible: int32(len(p.Ineligible)),
	}
	next.Waves = nil
	for _, w := range p.Waves {
		next.Plan.Total += int32(w.Planned)
		next.Waves = append(next.Waves, fleetv1.WaveStatus{
			Name: w.Name, Canary: w.Canary, Phase: fleetv1.WaveWaiting, Planned: int32(w.Planned),
			Pending: int32(w.Planned), MaxConcurrency: int32(w.MaxConcurrency), MaxFailures: int32(w.MaxFailures),
		})
	}
	next.Total, next.Proven = next.Plan.Total, versions(p.Verified)
	return next
}

// Rollout returns the status of a Rollout after a decision. A time changes only when the fact that it belongs to
// changes.
func Rollout(ro *fleetv1.Rollout, f policy.Fleet, d policy.Decision, now time.Time) fleetv1.RolloutStatus {
	s := *ro.Status.DeepCopy()
	at := metav1.NewTime(now.Truncate(time.Second))
	s.ObservedGeneration, s.Phase, s.Wave = ro.Generation, fleetv1.RolloutPhase(d.Phase), d.Current
	s.Proven, s.RequestedBy = versions(d.Verified), requesters(f)
	s.Artifacts = Artifacts(d.Artifacts)
	s.FrozenByName = int32(d.FrozenByName)
	s.Done, s.Active, s.Failed, s.Deferred, s.Skipped, s.UpgradedElsewhere = 0, 0, 0, 0, 0, 0
	if !d.Ended { // The edit that supersedes a rollout may also have the soaks of its successor.
		setSoaks(&s, f)
	}
	for i, w := range d.Waves {
		if i < len(f.Waves) {
			reportWave(&s, f.Waves[i], w, at)
		}
	}
	if s.Plan != nil {
		s.Total = s.Plan.Total
		keepResults(&s, ro.Status.Waves, s.Total-int32(len(f.Clusters)))
	}
	s.Progress = fmt.Sprintf("%d/%d", s.Done, s.Total)
	s.Waiting, s.Until = waiting(d.Waiting, s.Waiting, at)
	setMissed(&s, d.Missed)
	listClusters(&s, f)
	listDeferred(&s, f, d)
	s.SupersedableUntil = fleetv1.WholeSeconds(d.SupersedableUntil)
	s.NextCheckTime = fleetv1.WholeSeconds(d.Recheck)
	if s.StartedAt == nil && (len(d.Intents) > 0 || s.Active > 0) {
		s.StartedAt = &at
	}
	if d.Ended && s.EndedAt == nil {
		s.EndedAt, s.ETA = &at, nil
	}
	working := d.Phase == policy.PhaseProgressing || d.Phase == policy.PhasePlanning || d.Phase == policy.PhaseCatchingUp
	stalled := d.Phase == policy.PhaseHalted || (d.Waiting != nil && d.Waiting.RequiresAction)
	setConditions(&s.Conditions, metav1.Condition{
		Reason: cmp.Or(d.Reason, string(d.Phase)), Message: d.Message, ObservedGeneration: ro.Generation,
		LastTransitionTime: at,
	}, d.Phase == policy.PhaseSucceeded, working, stalled)
	return s
}

// Artifacts converts the evidence of a decision, up to a limit.
func Artifacts(states []policy.ArtifactState) (all []fleetv1.RolloutArtifact) {
	for _, a := range states[:min(len(states), fleetv1.MaxArtifacts)] {
		all = append(all, fleetv1.RolloutArtifact{Artifact: artifactOf(a), Soak: soakOf(a.SoakClock, a.SoakUntil)})
	}
	return all
}

func artifactOf(a policy.ArtifactState) fleetv1.Artifact {
	return fleetv1.Artifact{
		Name: a.Name, Lookup: a.Lookup, Coverage: string(a.Coverage),
		Evidence: fleetv1.ArtifactEvidence(a.Evidence), Cluster: a.Cluster, Cancelled: a.Cancelled,
	}
}

// requesters returns the users who have requested a rollout, up to a limit.
func requesters(f policy.Fleet) []string {
	all := slices.Clone(f.RequestedBefore)
	if f.RequestedBy != "" && !slices.Contains(all, f.RequestedBy) {
		all = append(all, f.RequestedBy)
	}
	return all[max(0, len(all)-fleetv1.MaxRequesters):]
}

// Ended reports whether a rollout has ended. A halted one has not: it waits for an action.
func Ended(p fleetv1.RolloutPhase) bool {
	switch p {
	case fleetv1.RolloutSucceeded, fleetv1.RolloutCompletedWithFailures, fleetv1.RolloutCancelled,
		fleetv1.RolloutSuperseded:
		return true
	case fleetv1.RolloutPlanning, fleetv1.RolloutAwaitingApproval, fleetv1.RolloutProgressing, fleetv1.RolloutPaused,
		fleetv1.RolloutHalted, fleetv1.RolloutCatchingUp:
		return false
	}
	return false
}

// waiting converts a wait for the status, and also returns the value of status.until.
func waiting(w *policy.Waiting, before *fleetv1.Waiting, at metav1.Time) (*fleetv1.Waiting, string) {
	if w == nil {
		return nil, ""
	}
	var old *policy.Waiting
	if before != nil && before.Since != nil {
		old = &policy.Waiting{Reason: before.Reason, Since: before.Since.Time}
	}
	now := w.Carry(old, at.Time)
	shown := &fleetv1.Waiting{
		Reason: now.Reason, Message: fleetv1.Bound(now.Message), Since: new(metav1.NewTime(now.Since)), Freeze: now.Freeze,
	}
	switch {
	case !now.Until.IsZero():
		shown.Until = new(metav1.NewTime(now.Until))
		return shown, fleetv1.UntilText(shown.Until)
	case now.RequiresAction:
		return shown, fleetv1.UntilAct
	default:
		return shown, fleetv1.UntilEvent
	}
}

// setMissed stores the last missed maintenance window. If it is stored already, its reason stays as it was first
// reported.
func setMissed(s *fleetv1.RolloutStatus, m *policy.Missed) {
	if m == nil {
		return
	}
	start := metav1.NewTime(m.Span.Start.Truncate(time.Second))
	if s.Missed != nil && s.Missed.Start.Equal(&start) {
		return
	}
	s.Missed = &fleetv1.MissedOpening{
		Start: start, End: metav1.NewTime(m.Span.End.Truncate(time.Second)), Reason: m.Reason, Message: fleetv1.Bound(m.Message),
	}
}

// Hold converts the reason why a cluster is held for the spec of its ClusterUpgrade. The start time is omitted, because
// the status of the ClusterUpgrade has it.
func Hold(w policy.Waiting) *fleetv1.Waiting {
	return &fleetv1.Waiting{Reason: w.Reason, Message: fleetv1.Bound(w.Message), Until: fleetv1.WholeSeconds(w.Until), Freeze: w.Freeze}
}

// listClusters lists the failed clusters and those in progress, up to a limit.
func listClusters(s *fleetv1.RolloutStatus, f policy.Fleet) {
	s.Failing, s.ActiveClusters = nil, nil
	for _, c := range f.Clusters {
		if c.Phase == policy.Skipped {
			s.Skipped++
		}
		if c.Phase == policy.Failed && len(s.Failing) < fleetv1.MaxFailing {
			s.Failing = append(s.Failing, fleetv1.FailingCluster{
				Name: c.Path, Message: fleetv1.Bound(cmp.Or(c.LastError, c.Message)),
			})
		}
		active := c.Intent != policy.Wait && c.Intent != "" && !c.Phase.Ended()
		if active && len(s.ActiveClusters) < fleetv1.MaxActive {
			s.ActiveClusters = append(s.ActiveClusters, c.Path)
		}
	}
}
