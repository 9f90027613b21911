// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"cmp"
	"slices"
	"strconv"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
)

// Over reports whether a rollout in this phase starts no more clusters by itself: it ended, or is Halted.
func Over(phase string) bool {
	return phase == string(fleetv1.RolloutHalted) || outcome.Ended(fleetv1.RolloutPhase(phase))
}

// RolloutFrom makes the report of one rollout, also of one that is no longer current.
func RolloutFrom(fleet *status.Fleet, ro *fleetv1.Rollout) Rollout {
	return (&index{State: fleet.State, status: fleet}).rollout(ro, fleet.Required())
}

// rollout makes the report of one rollout, with its share of the required actions.
func (x *index) rollout(ro *fleetv1.Rollout, required []advice.Item) Rollout {
	s := ro.Status
	r := Rollout{
		Namespace: ro.Namespace, Name: ro.Name, Policy: ro.Spec.Policy.Name, Number: ro.Spec.Number,
		Current: x.IsCurrent(ro), Target: model.Text(ro.Spec.Target), Version: ro.Spec.Target.Version,
		Image: findings.ImageLabel(ro.Spec.Target), Values: ro.Spec.Target.Values,
		Phase: cmp.Or(string(s.Phase), string(fleetv1.RolloutPlanning)), Wave: s.Wave, Digest: s.Digest,
		Upgrades: Upgrades{
			Done: int(s.Done), Total: int(s.Total), Active: int(s.Active), Failed: int(s.Failed), Deferred: int(s.Deferred),
		},
		Why: rolloutWhy(s), StartedAt: s.StartedAt, EndedAt: s.EndedAt,
	}
	if undo := ro.Spec.Rollback; undo != nil {
		r.RollbackOf = undo.Rollout
		r.Correction = undo.Correction
		r.Repair = undo.Summary()
		r.RepairBy = undo.By
	}
	if p := s.Plan; p != nil {
		r.Plan = &Plan{
			CommittedAt: p.CommittedAt, Total: int(p.Total), Patch: int(p.Patch), Minor: int(p.Minor),
			AtTarget: int(p.AtTarget), Ineligible: int(p.Ineligible),
		}
	}
	for _, p := range s.Proven {
		r.Verified = append(r.Verified, VerifiedVersion(p))
	}
	r.Recoveries = ro.Status.Recoveries()
	if behind, _, automatic := advice.Behind(x.State, ro); automatic || !r.ended() {
		r.Behind = behind
	}
	r.Required = slices.DeleteFunc(slices.Clone(required), func(i advice.Item) bool {
		return i.Kind != "Rollout" || i.Namespace != ro.Namespace || i.Name != ro.Name
	})
	r.Waves = x.waves(ro, stopReason(r))
	for i := range r.Waves {
		r.Waves[i].recount(&r.Upgrades)
	}
	return r
}

// advised lets waves and clusters require action only if some item does. A failure is stored as requiring action, but requires none
// while the hub may still retry the cluster, or once it repairs it.
func (ro Rollout) advised(required []advice.Item) Rollout {
	isSuspended := ro.Why != nil && ro.Why.Reason == policy.ReasonVersionSuspended
	mayRecover := isSuspended || ro.hasFailure()
	if len(ro.Required) > 0 || !mayRecover {
		return ro
	}
	for i := range ro.Waves {
		ro.Waves[i].Why = ro.Waves[i].Why.withoutAction()
	}
	for c := range ro.Clusters {
		isAbout := func(item advice.Item) bool { return item.Namespace == c.Namespace && item.Name == c.Name }
		if !slices.ContainsFunc(required, isAbout) {
			c.Why = c.Why.withoutAction()
		}
	}
	return ro
}

// State returns the reason that describes the whole rollout. While clusters are being upgraded, that is not the Freeze or the deferral
// of another one, which Why may have.
func (ro Rollout) State() *Why {
	if ro.Why == nil || ro.Why.requiresAction() || ro.count((*Cluster).running) == 0 {
		return ro.Why
	}
	isOfOthers := ro.Why.Reason == policy.ReasonFrozen || policy.ReasonIs(ro.Why.Reason, policy.ReleasesSlot)
	if !isOfOthers || ro.count((*Cluster).isHolding) > 0 {
		return ro.Why
	}
	return &Why{Reason: ro.Phase, Message: "wave " + ro.Wave + ": " + strconv.Itoa(ro.Upgrades.Active) + " in progress", Since: ro.StartedAt}
}

// hasFailure reads the clusters, because the status of the Rollout counts a failure a moment later.
func (ro Rollout) hasFailure() bool {
	for c := range ro.Clusters {
		if c.Phase == string(fleetv1.UpgradeFailed) {
			return true
		}
	}
	return false
}

// withoutAction returns a copy, since a queued cluster shares the reason of its wave.
func (w *Why) withoutAction() *Why {
	if !w.requiresAction() {
		return w
	}
	automatic := *w
	automatic.Until = ""
	return &automatic
}

// recount counts failed clusters that are now at the target as done, and proposals by themselves. It excludes deleted clusters.
func (w *Wave) recount(u *Upgrades) {
	for _, c := range w.Clusters {
		if c.Branch != "" {
			w.countProposal(c, u)
		}
		if c.skipped() {
			u.Skipped++
		}
		if c.Phase != string(fleetv1.UpgradeFailed) || c.failed() {
			continue
		}
		w.Failed, u.Failed = max(0, w.Failed-1), max(0, u.Failed-1)
		if c.AtTarget {
			w.Succeeded, u.Done = w.Succeeded+1, u.Done+1
		}
	}
}

// rolloutWhy is why a rollout waits, or else the reason of the condition that is True.
func rolloutWhy(s fleetv1.RolloutStatus) *Why {
	why := waiting(s.Waiting)
	for _, kind := range []string{fleetv1.StalledCondition, fleetv1.ReconcilingCondition, fleetv1.ReadyCondition} {
		if c := meta.FindStatusCondition(s.Conditions, kind); why == nil && c != nil && c.Status == "True" {
			why = waiting(&fleetv1.Waiting{Reason: c.Reason, Message: c.Message, Since: &c.LastTransitionTime})
		}
	}
	if why == nil {
		why = &Why{Reason: cmp.Or(string(s.Phase), policy.ReasonPlanning)}
	}
	why.Until = cmp.Or(s.Until, why.Until)
	return why
}

// waiting converts a wait. If it has no end time, Until is "act" when the reason requires action, and empty otherwise.
func waiting(w *fleetv1.Waiting) *Why {
	if w == nil {
		return nil
	}
	why := &Why{Reason: w.Reason, Message: w.Message, Since: w.Since, Freeze: w.Freeze}
	if !w.Until.IsZero() || policy.RequiresAction(w.Reason) {
		why.Until = fleetv1.UntilText(w.Until)
	}
	return why
}

// stopReason returns why the whole rollout starts no upgrades. It returns nil if the rollout is progressing or has finished.
func stopReason(r Rollout) *Why {
	stopped := []fleetv1.RolloutPhase{fleetv1.RolloutPlanning, fleetv1.RolloutAwaitingApproval, fleetv1.RolloutPaused, fleetv1.RolloutHalted}
	if slices.Contains(stopped, fleetv1.RolloutPhase(r.Phase)) {
		return r.Why.inheritedFrom(OfRollout)
	}
	return nil
}

// inheritedFrom returns a copy of a reason that is marked as inherited from the wave or rollout.
func (w *Why) inheritedFrom(whom string) *Why {
	if w == nil {
		return nil
	}
	shared := *w
	shared.Of = cmp.Or(w.Of, whom)
	return &shared
}

// waves lists the waves of a Rollout with their clusters. Waves that are not in its status yet are taken from the
// clusters.
func (x *index) waves(ro *fleetv1.Rollout, stopped *Why) []Wave {
	waves := []Wave{}
	for _, w := range ro.Status.Waves {
		waves = append(waves, waveOf(w, stopped))
	}
	for _, cu := range x.UpgradesIn(ro) {
		i := slices.IndexFunc(waves, func(w Wave) bool { return w.Name == cu.Spec.Wave })
		if i < 0 {
			i = len(waves)
			waves = append(waves, Wave{
				Name: cu.Spec.Wave, Canary: cu.Spec.Canary, Phase: string(fleetv1.WaveWaiting), Why: stopped,
				Clusters: []Cluster{},
			})
		}
		c := x.fromUpgrade(cu, waves[i].Why)
		c.AtTarget = x.Recovered(ro, cu)
		waves[i].Clusters = append(waves[i].Clusters, c)
	}
	return waves
}

func waveOf(w fleetv1.WaveStatus, stopped *Why) Wave {
	wave := Wave{
		Name: w.Name, Canary: w.Canary, Phase: cmp.Or(string(w.Phase), string(fleetv1.WaveWaiting)),
		Planned: clustersIn(w), Succeeded: int(w.Succeeded), Failed: int(w.Failed), Active: int(w.Active),
		Pending: int(w.Pending), Skipped: int(w.Skipped), Deferred: int(w.Deferred),
		MaxConcurrency: int(w.MaxConcurrency), MaxFailures: int(w.MaxFailures),
		Why: waiting(w.Waiting), StartedAt: w.StartedAt,
		CompletedAt: w.CompletedAt, Clusters: make([]Cluster, 0, max(0, w.Planned)),
	}
	open := w.Phase == "" || w.Phase == fleetv1.WaveWaiting || w.Phase == fleetv1.WaveProgressing
	if wave.Why == nil && open {
		wave.Why = stopped
	}
	return wave
}

// clustersIn counts the clusters of a wave. The plan gives none to catch-up, which gets them from the other waves.
func clustersIn(w fleetv1.WaveStatus) int {
	if w.Name == fleetv1.WaveCatchUp {
		return int(w.Succeeded + w.Failed + w.Active + w.Pending + w.Skipped + w.Deferred)
	}
	return int(w.Planned)
}
