// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"cmp"
	"slices"
	"strconv"

	"k8s.io/apimachinery/pkg/api/meta"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/policy"
)

// A rollout tells what has happened in it, and a Cluster what is true today. Suppose that the canary fails in one rollout, and that the next
// one repairs it. The first keeps "1 failed", as its record does. So the counts are those that the hub has stored, and today's nodes
// only add facts to a cluster, such as AtTarget.

// Rollout returns the view of a rollout, also of one that is no longer current.
func (f *Fleet) Rollout(ro *fleetv1.Rollout) Rollout {
	s := ro.Status
	r := Rollout{
		Namespace: ro.Namespace, Name: ro.Name, Policy: ro.Spec.Policy.Name, Number: ro.Spec.Number,
		Current: f.State.IsCurrent(ro), Target: model.Text(ro.Spec.Target), Version: ro.Spec.Target.Version,
		Values: ro.Spec.Target.Values, Object: ro,
		Phase: cmp.Or(string(s.Phase), string(fleetv1.RolloutPlanning)), Wave: s.Wave, Digest: s.Digest,
		Upgrades: Upgrades{
			Done: int(s.Done), Total: int(s.Total), Active: int(s.Active), Failed: int(s.Failed), Deferred: int(s.Deferred), Skipped: int(s.Skipped),
		},
		Why: rolloutWhy(s), StartedAt: s.StartedAt, EndedAt: s.EndedAt, Verified: s.Proven, Recoveries: s.Recoveries(),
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
	r.Required = slices.DeleteFunc(slices.Clone(f.Required()), func(i advice.Item) bool {
		return i.Kind != "Rollout" || i.Namespace != ro.Namespace || i.Name != ro.Name
	})
	r.Waves = f.waves(r)
	for i := range r.Waves {
		r.Waves[i].countIdle(&r.Upgrades)
	}
	f.dropAutomaticActions(r)
	f.showOwnWindows(r)
	return r
}

// countIdle finds the clusters that have a slot although no machine changes. One that awaits a merge leaves the count in which the hub has it.
func (w *Wave) countIdle(u *Upgrades) {
	for _, c := range w.Clusters {
		switch {
		case c.Stage == StageHolding:
			w.Holding++
			u.Holding++
		case c.Branch == "":
			continue
		case c.Phase == string(fleetv1.UpgradeDeferred):
			w.Deferred = max(0, w.Deferred-1)
			u.Deferred = max(0, u.Deferred-1)
		default:
			w.Active = max(0, w.Active-1)
			u.Active = max(0, u.Active-1)
		}
		if c.Branch != "" {
			w.Proposed++
			u.Proposed++
		}
	}
}

// dropAutomaticActions lets waves and clusters require action only if some item does. A failure is stored as requiring action, but requires
// none while the hub may still retry the cluster, or once it repairs it.
func (f *Fleet) dropAutomaticActions(ro Rollout) {
	// The status of the Rollout counts a failure a moment later than its cluster has it.
	mayRecover := ro.Why.Reason == policy.ReasonVersionSuspended || ro.Count(StageFailed) > 0
	if len(ro.Required) > 0 || !mayRecover {
		return
	}
	for i := range ro.Waves {
		ro.Waves[i].Why = withoutAction(ro.Waves[i].Why)
	}
	for c := range ro.Clusters {
		isAbout := func(item advice.Item) bool { return item.Namespace == c.Namespace && item.Name == c.Name }
		if !slices.ContainsFunc(f.Required(), isAbout) {
			c.Why = withoutAction(c.Why)
		}
	}
}

// State returns the reason that describes the whole rollout. While clusters are being upgraded, that is not the Freeze or the deferral
// of another one, which Why may have.
func (ro Rollout) State() *advice.Why {
	if ro.Why == nil || ro.Why.RequiresAction() || ro.Count(StageUpgrading) == 0 {
		return ro.Why
	}
	isOfOthers := ro.Why.Reason == policy.ReasonFrozen || policy.ReasonIs(ro.Why.Reason, policy.ReleasesSlot)
	for c := range ro.Clusters {
		isOfOthers = isOfOthers && c.Phase != string(fleetv1.UpgradeHolding)
	}
	if !isOfOthers {
		return ro.Why
	}
	return &advice.Why{Reason: ro.Phase, Message: "wave " + ro.Wave + ": " + strconv.Itoa(ro.Upgrades.Active) + " in progress", Since: ro.StartedAt}
}

// withoutAction returns a copy, since a queued cluster shares the reason of its wave.
func withoutAction(w *advice.Why) *advice.Why {
	if !w.RequiresAction() {
		return w
	}
	automatic := *w
	automatic.Until = ""
	return &automatic
}

// rolloutWhy is why a rollout waits, or else the reason of the condition that is True.
func rolloutWhy(s fleetv1.RolloutStatus) *advice.Why {
	why := waiting(s.Waiting)
	for _, kind := range []string{fleetv1.StalledCondition, fleetv1.ReconcilingCondition, fleetv1.ReadyCondition} {
		if c := meta.FindStatusCondition(s.Conditions, kind); why == nil && c != nil && c.Status == "True" {
			why = waiting(&fleetv1.Waiting{Reason: c.Reason, Message: c.Message, Since: &c.LastTransitionTime})
		}
	}
	if why == nil {
		why = &advice.Why{Reason: cmp.Or(string(s.Phase), policy.ReasonPlanning)}
	}
	why.Until = cmp.Or(s.Until, why.Until)
	return why
}

// waiting converts a wait. If it has no end time, Until is "act" when the reason requires action, and empty otherwise.
func waiting(w *fleetv1.Waiting) *advice.Why {
	if w == nil {
		return nil
	}
	why := &advice.Why{Reason: w.Reason, Message: w.Message, Since: w.Since, Freeze: w.Freeze}
	if !w.Until.IsZero() || policy.RequiresAction(w.Reason) {
		why.Until = fleetv1.UntilText(w.Until)
	}
	return why
}

// stopReason returns why the whole rollout starts no upgrades. It returns nil if the rollout is progressing or has finished.
func stopReason(r Rollout) *advice.Why {
	stopped := []fleetv1.RolloutPhase{fleetv1.RolloutPlanning, fleetv1.RolloutAwaitingApproval, fleetv1.RolloutPaused, fleetv1.RolloutHalted}
	if slices.Contains(stopped, fleetv1.RolloutPhase(r.Phase)) {
		return inheritedFrom(r.Why, advice.OfRollout)
	}
	return nil
}

// inheritedFrom returns a copy of a reason that is marked as inherited from the wave or rollout.
func inheritedFrom(w *advice.Why, whom string) *advice.Why {
	if w == nil {
		return nil
	}
	shared := *w
	shared.Of = cmp.Or(w.Of, whom)
	return &shared
}

// waves lists the waves of a Rollout with their clusters. Waves that are not in its status yet are taken from the
// clusters.
func (f *Fleet) waves(r Rollout) []Wave {
	ro, stopped, waves := r.Object, stopReason(r), []Wave{}
	named := map[string]bool{}
	for _, item := range r.Required {
		for _, cause := range item.Causes {
			named[cause.Cluster] = true
		}
	}
	for _, w := range ro.Status.Waves {
		waves = append(waves, waveOf(w, stopped))
	}
	for _, cu := range f.State.UpgradesIn(ro) {
		i := slices.IndexFunc(waves, func(w Wave) bool { return w.Name == cu.Spec.Wave })
		if i < 0 {
			i = len(waves)
			waves = append(waves, Wave{
				Name: cu.Spec.Wave, Canary: cu.Spec.Canary, Phase: string(fleetv1.WaveWaiting), Why: stopped,
				Clusters: []RolloutCluster{},
			})
		}
		c := f.fromUpgrade(cu, waves[i].Why)
		c.AtTarget = f.State.Recovered(ro, cu)
		c.Stage = stageOf(ro, cu)
		c.RequiresAction = named[c.Name] && !c.Stage.isFinal()
		waves[i].Clusters = append(waves[i].Clusters, c)
	}
	return waves
}

func waveOf(w fleetv1.WaveStatus, stopped *advice.Why) Wave {
	wave := Wave{
		Name: w.Name, Canary: w.Canary, Phase: cmp.Or(string(w.Phase), string(fleetv1.WaveWaiting)),
		Planned: clustersIn(w), Succeeded: int(w.Succeeded), Failed: int(w.Failed), Active: int(w.Active),
		Pending: int(w.Pending), Skipped: int(w.Skipped), Deferred: int(w.Deferred),
		MaxConcurrency: int(w.MaxConcurrency), MaxFailures: int(w.MaxFailures),
		Why: waiting(w.Waiting), StartedAt: w.StartedAt,
		CompletedAt: w.CompletedAt, Clusters: make([]RolloutCluster, 0, max(0, w.Planned)),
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

// Clusters iterates over the clusters of all waves, in plan order.
func (ro Rollout) Clusters(yield func(*RolloutCluster) bool) {
	for _, w := range ro.Waves {
		for i := range w.Clusters {
			if !yield(&w.Clusters[i]) {
				return
			}
		}
	}
}

// Count counts the clusters in one stage.
func (ro Rollout) Count(stage Stage) (n int) {
	for c := range ro.Clusters {
		if c.Stage == stage {
			n++
		}
	}
	return n
}

// Ended reports whether the rollout has succeeded, or was cancelled or superseded.
func (ro Rollout) Ended() bool { return outcome.Ended(fleetv1.RolloutPhase(ro.Phase)) }

// Stopping reports whether a cancelled or superseded rollout still waits for a machine or a commit.
func (ro Rollout) Stopping() bool {
	return ro.Ended() && ro.EndedAt == nil && ro.Upgrades.Active+ro.Upgrades.Proposed > 0
}

// showOwnWindows corrects the clusters that have the wait of their wave, since that is for the first window of any of them.
func (f *Fleet) showOwnWindows(r Rollout) {
	waiting := map[string]*RolloutCluster{}
	for c := range r.Clusters {
		if c.Why != nil && c.Why.Of == advice.OfWave && policy.ReasonIs(c.Why.Reason, policy.ForWindow) {
			waiting[c.Name] = c
		}
	}
	if len(waiting) == 0 || len(f.State.Calendars) == 0 {
		return
	}
	input := f.State.Fleet(r.Object)
	timetable := policy.NewTimetable(input, f.Time)
	for i := range input.Clusters {
		c := waiting[input.Clusters[i].Path]
		if c == nil {
			continue
		}
		own := timetable.Closed(&input.Clusters[i])
		if own == nil {
			c.Why = &advice.Why{Reason: policy.ReasonWaiting, Since: c.Why.Since}
		} else if until := fleetv1.UntilText(fleetv1.WholeSeconds(own.Until)); until != c.Why.Until {
			c.Why = &advice.Why{Reason: own.Reason, Message: own.Message, Since: c.Why.Since, Until: until}
		}
	}
}

// IsOver reports whether the rollout starts no more clusters by itself: it has ended, or is halted.
func (ro Rollout) IsOver() bool { return ro.Phase == string(fleetv1.RolloutHalted) || ro.Ended() }
