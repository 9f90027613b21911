// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package next

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

const (
	day = 24 * time.Hour
	// estimatePatience is enough to store the predictions of 6,000 clusters.
	estimatePatience = 2 * time.Hour
)

// awaitsEstimate reports whether the hub has yet to write the first prediction of a new rollout for a cluster.
func (r *rollout) awaitsEstimate(cu *fleetv1.ClusterUpgrade) bool {
	return cu.Spec.Predicted == nil && r.now.Sub(r.CreationTimestamp.Time) < estimatePatience
}

// upgrade describes when the rollout will upgrade a cluster, and what could delay that.
func (r *rollout) upgrade(c *policy.Cluster, wc *fleetv1.WorkloadCluster) *Upgrade {
	cu := r.upgrades[c.ID]
	u := &Upgrade{
		Namespace: wc.Namespace, Cluster: c.Path, Release: r.release(cu), Policy: r.Spec.Policy.Name, Expedited: r.expedited,
		Started: c.Intent == policy.Run, Continues: c.Changed && c.Intent != policy.Run, ValidUntil: r.now.Truncate(day).Add(day),
	}
	u.Planned = Planned{Rollout: r.Rollout, Cluster: wc, Upgrade: cu, Started: u.Started || u.Continues}
	u.Proposal = c.Review == policy.ReviewDue || c.Review == policy.ReviewOpen
	u.minor = slices.ContainsFunc(cu.Spec.From, func(kubelet string) bool { return version.LaterMinor(r.Spec.Target.Version, kubelet) })
	if len(cu.Spec.Owners) > 0 {
		u.Version = cu.Spec.Owners[0].Version
	}
	if r.exists {
		u.Rollout = r.Name
	}
	if u.Started {
		u.NotBefore = cmp.Or(fleetv1.Instant(cu.Status.StartedAt), r.now)
		if open := r.timetable.Window(c, r.now); open.Contains(r.now) { // It may have started in an earlier one.
			u.NotBefore = policy.Later(u.NotBefore, open.Start)
		}
		r.expect(u, c, u.NotBefore)
		u.Planned.PausedUntil = r.pausedUntil(u, c)
		return u
	}
	u.NotBefore = r.timetable.NotBefore(c, policy.Later(r.from, r.deferralEnd(cu, wc)))
	if u.NotBefore.IsZero() {
		u.Delays = []string{r.endlessWait(c)}
		return u
	}
	u.ValidUntil = policy.Earlier(u.ValidUntil, r.timetable.Window(c, u.NotBefore).End)
	u.Delays = r.openEndedWaits(c)
	rejected, unapproved := r.closedGates(c)
	u.addStops(rejected, r.isHeld(cu, wc))
	u.stopped = r.stopped || rejected != ""
	if !r.likelyFrom.IsZero() {
		u.likely = r.timetable.NotBefore(c, policy.Later(u.NotBefore, r.likelyFrom))
	}
	u.MayOpen = r.mayOpen(u, c)
	u.Estimating = len(u.Delays) == 0 && c.Rival == nil && r.awaitsEstimate(cu) // A cluster that another rollout takes first gets no estimate.
	if p := r.predictionOf(u, cu); p.StartAt != nil {
		// The hub updates a prediction only once a minute, and only if it moves by several minutes.
		r.expect(u, c, r.timetable.NotBefore(c, policy.Later(u.NotBefore, cmp.Or(p.EarlierStartAt, p.StartAt).Time)))
	}
	u.unapproved = unapproved
	for _, wave := range u.unapproved {
		u.Delays = append(u.Delays, "the approval of wave "+wave)
	}
	u.Planned.Start = cmp.Or(u.Expected, u.NotBefore)
	u.OverrulesDeferral = r.overrulesDeferral(u.Planned)
	u.Planned.OverrulesDeferral = u.OverrulesDeferral
	u.Planned.PausedUntil = r.pausedUntil(u, c)
	return u
}

func (r *rollout) overrulesDeferral(u Planned) bool {
	return policy.LimitsDeferral(r.fleet.DeferralMax) && model.OwnerDefers(u.Cluster, u.Start) && !model.Bypasses(u.Upgrade, fleetv1.BypassDeferral, r.now)
}

// predictionOf returns the prediction for an upgrade that has not started, or the zero value if the end of a delay is unknown.
func (r *rollout) predictionOf(u *Upgrade, cu *fleetv1.ClusterUpgrade) fleetv1.Prediction {
	switch {
	case len(u.Delays) == 0 && cu.Spec.Predicted != nil:
		return *cu.Spec.Predicted
	case len(u.Delays) == 1 && u.Proposal:
		return r.proposals[cu.Name]
	}
	return fleetv1.Prediction{}
}

// endlessWait describes what keeps a cluster from ever having a window.
func (r *rollout) endlessWait(c *policy.Cluster) string {
	if closed := r.timetable.Closed(c); closed != nil && closed.Reason != policy.ReasonFrozen {
		return "a maintenance window (" + policy.Phrase(closed.Reason) + ")"
	}
	return "the end of a Freeze"
}

func (r *rollout) release(cu *fleetv1.ClusterUpgrade) string {
	target := r.Spec.Target.Version
	switch {
	case r.IsRollback():
		return r.Spec.Rollback.Summary()
	case slices.ContainsFunc(cu.Spec.From, func(kubelet string) bool { return !version.Same(kubelet, target) }):
		return target
	case model.Traits(cu).InstallsSnap:
		return target + " with a new snap revision"
	}
	return target + " with a new image"
}

func (r *rollout) expect(u *Upgrade, c *policy.Cluster, at time.Time) {
	if at.IsZero() {
		return
	}
	u.Expected = at.UTC()
	u.Opens, u.Window = r.windowAt(c, at)
}

// windowAt returns the start and the description of the maintenance window at a time, or else only the start of that day in UTC.
func (r *rollout) windowAt(c *policy.Cluster, at time.Time) (opens time.Time, description string) {
	if span := r.timetable.Window(c, at); span.Contains(at) && !span.Start.IsZero() && !span.End.IsZero() {
		return span.Start, model.WindowText(span, model.FirstZone(&r.fleet, c.Calendars))
	}
	return at.UTC().Truncate(day), ""
}

// mayOpen returns Upgrade.MayOpen. A wait clears by itself if the rollout is progressing, and neither it nor the cluster requires action.
func (r *rollout) mayOpen(u *Upgrade, c *policy.Cluster) (opens time.Time) {
	requiresAction := u.Stop != "" || r.Status.Until == fleetv1.UntilAct || r.upgrades[c.ID].Status.Until == fleetv1.UntilAct
	if len(u.Delays) > 0 && r.Status.Phase == fleetv1.RolloutProgressing && !requiresAction {
		opens, _ = r.windowAt(c, u.NotBefore)
	}
	return opens
}

// deferralEnd returns the earliest time at which the request of the cluster owner no longer applies, or zero.
func (r *rollout) deferralEnd(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) time.Time {
	if !model.OwnerDefers(wc, r.from) || model.Bypasses(cu, fleetv1.BypassDeferral, r.now) {
		return time.Time{}
	}
	limit := cmp.Or(fleetv1.Instant(cu.Status.DeferredSince), r.deferredSince(wc), r.from).Add(r.fleet.DeferralMax)
	if policy.LimitsDeferral(r.fleet.DeferralMax) && model.OwnerDefers(wc, limit) {
		return limit
	}
	return fleetv1.Instant(wc.Status.DeferUntil)
}

// isHeld reports whether only the cluster owner can end its hold.
func (r *rollout) isHeld(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) bool {
	return wc.Status.Hold != "" && !policy.LimitsDeferral(r.fleet.DeferralMax) && !model.Bypasses(cu, fleetv1.BypassDeferral, r.now)
}

// openEndedWaits returns the delays with which a cluster has no expected time.
func (r *rollout) openEndedWaits(c *policy.Cluster) (all []string) {
	if r.delay != "" {
		all = append(all, r.delay)
	}
	if policy.ReasonIs(c.Reason, policy.ForHealth) {
		all = append(all, "the cluster to be healthy")
	} else if policy.ReasonIs(c.Reason, policy.ReleasesSlot) && c.Reason != policy.ReasonDeferredByOwner {
		all = append(all, "the cluster to be ready ("+policy.Phrase(c.Reason)+")")
	}
	return all
}

// addStops notes the refusals that have no end: a rejected wave, if there is one, and a hold of the cluster owner.
func (u *Upgrade) addStops(rejected string, isHeld bool) {
	if rejected != "" {
		u.Stop = "wave " + rejected + " is rejected"
		u.Delays = append(u.Delays, "the rejection of wave "+rejected+" to be withdrawn")
	}
	if isHeld {
		u.Stop = cmp.Or(u.Stop, "its owner has deferred it")
		u.Delays = append(u.Delays, "its owner to remove the hold")
	}
}

// closedGates returns the first rejected wave up to that of a cluster, if there is one, and the others that have yet to be approved.
func (r *rollout) closedGates(c *policy.Cluster) (rejected string, unapproved []string) {
	for i, w := range r.fleet.Waves[:c.Wave+1] {
		stored := policy.First(r.Status.Waves, func(s fleetv1.WaveStatus) bool { return s.Name == w.Name })
		isAhead := i == c.Wave || w.ClosedAt.IsZero()
		switch {
		case !isAhead, w.Planned == 0:
		case len(stored.Rejections) > 0:
			rejected = cmp.Or(rejected, w.Name)
		case int(ptr.Deref(stored.Approvals, fleetv1.WaveApprovals{}).Given) < w.ApprovalsNeeded():
			unapproved = append(unapproved, w.Name)
		}
	}
	return rejected, unapproved
}

// pausedUntil returns when the pools continue that are paused between two windows, or are expected to be; otherwise zero.
func (r *rollout) pausedUntil(u *Upgrade, c *policy.Cluster) time.Time {
	cu := r.upgrades[c.ID]
	if !model.Traits(cu).WritesVersion || len(c.Work) == 0 || c.Work[len(c.Work)-1].Whole {
		return time.Time{}
	}
	if why := r.timetable.Closed(c); u.Continues && why != nil && policy.ReasonIs(why.Reason, policy.ForWindow) && !why.Until.IsZero() {
		return why.Until
	}
	p, closes := cu.Spec.Predicted, r.timetable.Window(c, policy.Later(u.Expected, r.now)).End
	if p == nil || p.EarlierStartAt != nil || closes.IsZero() || u.Expected.IsZero() {
		return time.Time{}
	}
	if opens := r.timetable.NotBefore(c, closes); !opens.IsZero() && fleetv1.Instant(p.EndAt).After(opens) {
		return opens
	}
	return time.Time{}
}
