// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"fmt"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// record converts a Rollout of the policy.
func (c *converter) record(ro *fleetv1.Rollout) *release.Record {
	r, status := identityOf(ro), &ro.Status
	r.Rollout = rolloutState(ro)
	r.Manual = !c.series.Policy.RecoversAutomatically(ro)
	r.NoRollback = c.series.Policy.Spec.RollbackOf(ro) == fleetv1.RollbackNever
	r.UID = string(ro.UID)
	r.CreatedAt = ro.CreationTimestamp.Time
	r.Target = c.target(ro.Spec.Target)
	r.Wanted = Wants(c.series.Policy, ro.Spec)
	r.Restores = restorationOf(&ro.Spec)
	r.Behind = ro.Spec.Behind
	r.Restart = ro.Spec.Action != "" && !ro.IsRollback()
	r.First = value(ro.Spec.Recovery).First
	r.Repeats = value(ro.Spec.Recovery).Repeats
	r.Resumes = value(ro.Spec.Recovery).Resumes
	r.UserPromotedAt = userPromotedAt(status)
	r.Failed = int(status.Failed)
	r.UpgradedElsewhere = int(status.UpgradedElsewhere)
	r.Artifacts = artifactStates(ro)
	r.Checks = checkRecord(status)
	_, r.StoppedBy, _ = stoppedPhase(ro)
	if p := status.Plan; p != nil {
		r.Migrated = p.Migrated
		r.Total = int(p.Total)
	}
	if len(status.Proven) > 0 {
		r.VerifiedVersion = status.Proven[0].Version
	}
	if promotion := findRecovery(status, verifiedName); promotion != nil {
		r.PromotedAt = promotion.At.Time
	}
	return r
}

// identityOf converts only what orders the Rollouts of a policy.
func identityOf(ro *fleetv1.Rollout) *release.Record {
	r := &release.Record{Name: ro.Name, Version: ro.Spec.Target.Version, Number: ro.Spec.Number, Step: ro.Spec.Step}
	if undo := ro.Spec.Rollback; undo != nil {
		r.Undoes = &release.Undo{
			Rollout: undo.Rollout, Upgrade: undo.Upgrade, Retries: int(undo.Retries), Dropped: int(undo.Dropped), To: undo.To,
			Correction: undo.Correction, Requested: ro.Spec.Action != "", Partial: len(undo.NodeGroups) > 0,
		}
	}
	return r
}

// Supersedes reports whether a Rollout takes the place of another one of the same policy.
func Supersedes(a, b *fleetv1.Rollout) bool { return identityOf(a).Supersedes(identityOf(b)) }

func rolloutState(ro *fleetv1.Rollout) release.Rollout {
	status := &ro.Status
	r := release.Rollout{
		Name: ro.Name, Version: ro.Spec.Target.Version, Phase: policy.Phase(status.Phase), Number: ro.Spec.Number,
		Running: status.EndedAt == nil, EndedAt: fleetv1.Instant(status.EndedAt),
		Planned: status.Plan != nil, Deleting: !ro.DeletionTimestamp.IsZero(), Finishes: value(ro.Spec.Recovery).Finishes,
		Reason: value(status.Waiting).Reason, RequiresAction: status.Until == fleetv1.UntilAct,
		RaisesMinor: value(status.Plan).Minor > 0,
		Done:        int(status.Done), Active: int(status.Active), Deferred: int(status.Deferred), FrozenByName: int(status.FrozenByName),
		StartedAt: fleetv1.Instant(status.StartedAt), SupersedableUntil: fleetv1.Instant(status.SupersedableUntil),
		SoaksUntil:   soaksUntil(status),
		WaitingSince: waitingSince(status), WaitingUntil: fleetv1.Instant(value(status.Waiting).Until),
	}
	for i := range status.Waves {
		r.Pending += int(status.Waves[i].Pending)
	}
	return r
}

// waitingSince returns the start of a Rollout's wait. Neither the retries of deferred clusters nor a soak that keeps
// restarting move it.
func waitingSince(status *fleetv1.RolloutStatus) (since time.Time) {
	if status.Phase != fleetv1.RolloutCatchingUp && !status.IsOverdue(policy.ReasonSoaking) {
		return fleetv1.Instant(value(status.Waiting).Since)
	}
	for i := range status.Waves {
		since = policy.Later(since, fleetv1.Instant(status.Waves[i].ClosedAt))
	}
	return since
}

func artifactStates(ro *fleetv1.Rollout) (all []policy.ArtifactState) {
	for _, a := range ro.Status.Artifacts {
		soak := value(a.Soak)
		all = append(all, policy.ArtifactState{
			Name: a.Name, Lookup: a.Lookup, Coverage: policy.Coverage(a.Coverage),
			Evidence: policy.Evidence(a.Evidence), Cluster: a.Cluster, Cancelled: a.Cancelled,
			SoakClock: clockOf(soak.ElapsedSeconds, soak.Since), SoakUntil: fleetv1.Instant(soak.Until),
		})
	}
	return all
}

func checkRecord(status *fleetv1.RolloutStatus) release.CheckRecord {
	h := &status.CheckHistory
	r := release.CheckRecord{Edited: h.EditCount > 0, Overridden: stored.Unverified(h, ""), Caveat: stored.CheckCaveat(h)}
	if r.Overridden != "" {
		for i := range status.Artifacts {
			if cluster := status.Artifacts[i].Cluster; stored.Unverified(h, cluster) != "" {
				r.OverriddenIn = append(r.OverriddenIn, cluster)
			}
		}
	}
	for _, f := range slices.Backward(h.Failures) { // The first failure in a cluster counts.
		if f.At != fleetv1.Soak || f.Result != fleetv1.CheckFailed || f.PassedLater {
			continue
		}
		if r.SoakFailures == nil {
			r.SoakFailures = map[string]string{}
		}
		r.SoakFailures[f.Cluster] = fmt.Sprintf("check %s failed during its soak: %s", f.Name, f.Message)
	}
	return r
}
