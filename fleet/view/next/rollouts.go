// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package next

import (
	"cmp"
	"maps"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/text"
)

// rollout is a Rollout that runs, or that a policy is going to create.
type rollout struct {
	*fleetv1.Rollout
	exists    bool
	fleet     policy.Fleet
	timetable policy.Timetable
	// clusters maps a path to a cluster that the rollout has yet to upgrade. upgrades are by name.
	clusters map[string]*policy.Cluster
	upgrades map[string]*fleetv1.ClusterUpgrade
	// from is its earliest start, or else now.
	now, from time.Time
	// delay is a wait of the whole rollout whose end is unknown, if it has one.
	delay string
	// stopped means that only a user ends that wait. likelyFrom is when the wait of a catch-up is expected to end, or zero.
	stopped    bool
	likelyFrom time.Time
	// proposals has the predictions, by ID, that hold for pull requests despite the delay.
	proposals map[string]fleetv1.Prediction
	// deferredSince returns since when the owner of a cluster has deferred the upgrades of earlier rollouts, or zero.
	deferredSince func(*fleetv1.WorkloadCluster) time.Time
	// expedited is Upgrade.Expedited.
	expedited string
}

func (f *Finder) newRollout(ro *fleetv1.Rollout, fleet policy.Fleet, upgrades []*fleetv1.ClusterUpgrade) *rollout {
	r := &rollout{
		Rollout: ro, fleet: fleet, timetable: policy.NewTimetable(fleet, f.now), now: f.now, from: f.now,
		clusters: map[string]*policy.Cluster{}, upgrades: model.ByName(upgrades),
	}
	r.deferredSince = func(wc *fleetv1.WorkloadCluster) time.Time {
		return model.DeferredSince(wc, f.state.Policies, f.state.UpgradesOf(wc.Namespace, wc.Path()), f.now)
	}
	if e, found := model.Expedited(f.state.Policy(ro.Namespace, ro.Spec.Policy.Name), ro); found && f.now.Before(e.Until.Time) {
		r.expedited = "by " + e.By + " until " + text.Time(e.Until.UTC())
	}
	for i := range fleet.Clusters {
		c := &fleet.Clusters[i]
		yields := fleet.Expedite.YieldTo != "" && !c.InFlight()
		if !cluster.Final(c.Phase) && !c.Skip && !c.Removed && !c.RolledBack && !yields {
			r.clusters[c.Path] = c
		}
	}
	return r
}

// running returns the rollouts of a policy that may still start a cluster.
func (f *Finder) running(p *fleetv1.RolloutPolicy) (all []*rollout) {
	for _, ro := range f.state.Rollouts {
		switch {
		case ro.Namespace != p.Namespace, ro.Spec.Policy.Name != p.Name, outcome.Ended(ro.Status.Phase):
		case ro.Status.Waiting != nil && policy.ReasonIs(ro.Status.Waiting.Reason, policy.GivenUp), hasLostChannel(p, ro):
		case ro.Status.Plan == nil:
			all = append(all, f.planned(p, ro.Spec, f.now, "")...)
		default:
			r := f.newRollout(ro, f.state.Fleet(ro), f.state.UpgradesIn(ro))
			r.exists = true
			r.delay = whyStopped(ro)
			r.stopped = r.delay != ""
			if mayBeAbandoned(ro, f.state.UpgradesIn(ro)) {
				outlook := f.state.Series(p).Outlook()
				f.omit(r, func(wc *fleetv1.WorkloadCluster, _ *fleetv1.ClusterUpgrade) bool {
					return outlook.Abandons(wc, ro.Name)
				})
			}
			all = append(all, r)
		}
	}
	return all
}

// mayBeAbandoned reports whether the release of a rollout is suspended, or was rolled back in one of its clusters.
func mayBeAbandoned(ro *fleetv1.Rollout, upgrades []*fleetv1.ClusterUpgrade) bool {
	isSuspended := ro.Status.Waiting != nil && ro.Status.Waiting.Reason == policy.ReasonVersionSuspended
	return isSuspended || slices.ContainsFunc(upgrades, func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.RolledBackBy != "" })
}

// hasLostChannel reports whether a rollout only waits to be superseded, because its snap channel has a later release.
func hasLostChannel(p *fleetv1.RolloutPolicy, ro *fleetv1.Rollout) bool {
	hasMoved := ro.Status.Waiting != nil && ro.Status.Waiting.Reason == policy.ReasonChannelMoved
	return hasMoved && p.Spec.Target.Follow != nil && ro.Status.Phase == fleetv1.RolloutPaused
}

// omit removes some of the clusters that a rollout has not started.
func (f *Finder) omit(r *rollout, matches func(*fleetv1.WorkloadCluster, *fleetv1.ClusterUpgrade) bool) {
	maps.DeleteFunc(r.clusters, func(_ string, c *policy.Cluster) bool {
		cu := r.upgrades[c.ID]
		wc := f.state.ClusterOf(cu)
		return wc != nil && !c.InFlight() && matches(wc, cu)
	})
}

// whyStopped returns rollout.delay. Predictions take approvals for granted, and each cluster has its own windows and Freezes.
func whyStopped(ro *fleetv1.Rollout) string {
	why := cmp.Or(ro.Status.Waiting, &fleetv1.Waiting{Reason: string(ro.Status.Phase)})
	switch {
	case why.Reason == string(fleetv1.RolloutPaused):
		return "policy " + ro.Spec.Policy.Name + " to be unpaused"
	case ro.Status.Phase == fleetv1.RolloutHalted, ro.Status.Phase == fleetv1.RolloutPaused:
	case why.Reason == policy.ReasonApprovalRejected: // Each cluster names the wave.
		return ""
	case policy.ReasonIs(why.Reason, policy.ReleasesSlot), policy.ReasonIs(why.Reason, policy.Foreseen):
		return ""
	case why.Reason != policy.ReasonSoakStopped && ro.Status.Until != fleetv1.UntilAct:
		return ""
	}
	return "rollout " + ro.Name + " to continue (" + policy.Phrase(why.Reason) + ")"
}

// planned returns a rollout as the hub would plan it now, or none if it would not.
func (f *Finder) planned(p *fleetv1.RolloutPolicy, spec fleetv1.RolloutSpec, from time.Time, delay string) []*rollout {
	h, _, err := Plan(f.state.Hub(Unstored(p, spec)), f.now)
	if err != nil { // The status of the policy reports that.
		return nil
	}
	fleet := model.Fleet(h)
	fleet.ChannelKnownUntil = time.Time{} // The snap store is read again by then.
	model.AddDeferrals(&fleet, h, from)
	r := f.newRollout(h.Rollout, fleet, model.OwnUpgrades(h))
	r.from = from
	r.delay = delay
	r.stopped = p.Spec.Paused
	isTooLarge := f.MaxSimulated > 0 && len(fleet.Clusters) > f.MaxSimulated
	if delay == "" && !isTooLarge {
		for name, prediction := range model.Predictions(fleet, from) {
			r.upgrades[name].Spec.Predicted = &prediction
		}
	}
	if delay != "" && !isTooLarge {
		r.proposals = f.proposalsAfterPredecessor(p, r)
	}
	return []*rollout{r}
}
