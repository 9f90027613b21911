// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// The code in episode*.go remembers the periods that would otherwise leave no trace. If a team holds its cluster for three weeks and
// then removes the annotation, a report still has to say why that cluster was late.
//
// The status of a policy has its episodes until one of its RolloutRecords has their end.

const (
	maxMessage = 200
	maxVersion = 64
	// relapse is the time within which a fault that returns continues its episode, so that one that flaps takes one entry.
	relapse = time.Hour
)

// key identifies an episode while it lasts.
type key struct {
	kind             fleetv1.EpisodeKind
	cluster, rollout string
	// revertedAt tells two reverts apart, since the second may follow before the hub has seen the first one end.
	revertedAt int64
}

func keyOf(e fleetv1.Episode) key {
	k := key{kind: e.Kind, cluster: e.Cluster, rollout: e.Rollout}
	if e.Kind == fleetv1.EpisodeReverted {
		k.revertedAt = e.From.Unix()
	}
	return k
}

// observer has what a policy shows at one time.
type observer struct {
	model.Series

	incidents []release.Incident
	now       time.Time
}

// NextEpisodes returns the episodes of a policy with these incidents, and those among them whose cluster has just recovered.
func NextEpisodes(s model.Series, incidents []release.Incident, last Sighting, now time.Time) (all, recovered []fleetv1.Episode) {
	o := observer{s, incidents, now.Truncate(time.Second)}
	current := slices.Concat(o.faults(), o.stops(), o.reverts())
	all = slices.DeleteFunc(slices.Clone(s.Policy.Status.Episodes), o.isRecorded)
	for i := range all {
		e := &all[i]
		k := slices.IndexFunc(current, func(c fleetv1.Episode) bool { return keyOf(c) == keyOf(*e) })
		mayReturn := e.Kind == fleetv1.EpisodeBroken && o.now.Sub(fleetv1.Instant(e.Until)) < relapse
		switch {
		case e.Until != nil && !mayReturn:
		case k >= 0:
			e.Until = nil
			e.Suspended = e.Suspended || current[k].Suspended
			e.Unrelated = current[k].Unrelated
			current = slices.Delete(current, k, k+1)
		case e.Until == nil:
			if o.end(e) {
				recovered = append(recovered, *e)
			}
		}
	}
	// A write without a response may have stored a lag already.
	lags := slices.DeleteFunc(o.lagsOfDeleted(last), func(lag fleetv1.Episode) bool {
		return slices.ContainsFunc(all, func(e fleetv1.Episode) bool { return e.UID == lag.UID && e.From.Equal(&lag.From) })
	})
	return bounded(slices.Concat(all, current, lags)), recovered
}

// bounded drops the oldest lags of deleted clusters first, so that short-lived clusters displace no fault. It then drops the oldest
// episodes that have ended, and last the newest that still apply.
func bounded(all []fleetv1.Episode) []fleetv1.Episode {
	all = withoutSurplus(all, func(e fleetv1.Episode) bool { return e.Kind == fleetv1.EpisodeBehind })
	all = withoutSurplus(all, func(e fleetv1.Episode) bool { return e.Until != nil })
	return all[:min(len(all), fleetv1.MaxEpisodes)]
}

// withoutSurplus deletes the first episodes that may be dropped, until the list fits.
func withoutSurplus(all []fleetv1.Episode, mayDrop func(fleetv1.Episode) bool) []fleetv1.Episode {
	surplus := len(all) - fleetv1.MaxEpisodes
	return slices.DeleteFunc(all, func(e fleetv1.Episode) bool {
		if surplus <= 0 || !mayDrop(e) {
			return false
		}
		surplus--
		return true
	})
}

// isRecorded reports whether a Rollout has ended well after an episode. Its record is written before its end is.
func (o observer) isRecorded(e fleetv1.Episode) bool {
	return e.Until != nil && slices.ContainsFunc(o.OwnRollouts, func(ro *fleetv1.Rollout) bool {
		return fleetv1.Instant(ro.Status.EndedAt).Sub(e.Until.Time) > relapse
	})
}

func (o observer) faults() (all []fleetv1.Episode) {
	for _, x := range o.incidents {
		if !x.IsBroken() || x.Cause == release.CauseFinal {
			continue
		}
		cu, wc := model.Named(o.ClusterUpgrades, x.Upgrade), o.cluster(x.Cluster)
		if cu != nil && wc != nil && model.Breaks(x, model.ByName(o.OwnRollouts)[cu.Spec.Rollout.Name], cu, wc) {
			all = append(all, fleetv1.Episode{
				Kind: fleetv1.EpisodeBroken, Cluster: x.Cluster, Rollout: cu.Spec.Rollout.Name, From: metav1.NewTime(x.BrokeAt.Truncate(time.Second)),
				Message: fleetv1.BoundTo(maxMessage, x.Message), Suspended: x.Suspensions > 0, Unrelated: x.OwnFault || x.Dismissed,
			})
		}
	}
	return append(all, o.faultsWithoutIncident(all)...)
}

// faultsWithoutIncident returns the faults that the policy's upgrades have left without failing, except in the clusters of some episodes.
func (o observer) faultsWithoutIncident(known []fleetv1.Episode) (all []fleetv1.Episode) {
	for _, wc := range o.WorkloadClusters {
		cu := model.BrokenAtRest(wc, o.ClusterUpgrades, o.now)
		if cu == nil || model.ByName(o.OwnRollouts)[cu.Spec.Rollout.Name] == nil {
			continue
		}
		if slices.ContainsFunc(known, func(e fleetv1.Episode) bool { return e.Cluster == wc.Path() }) {
			continue
		}
		healthy := meta.FindStatusCondition(wc.Status.Conditions, fleetv1.HealthyCondition)
		all = append(all, fleetv1.Episode{
			Kind: fleetv1.EpisodeBroken, Cluster: wc.Path(), Rollout: cu.Spec.Rollout.Name, From: healthy.LastTransitionTime,
			Message: fleetv1.BoundTo(maxMessage, healthy.Message),
		})
	}
	return all
}

func (o observer) stops() (all []fleetv1.Episode) {
	add := func(kind fleetv1.EpisodeKind, cluster, reason string) {
		all = append(all, fleetv1.Episode{Kind: kind, Cluster: cluster, From: metav1.NewTime(o.now), Message: fleetv1.BoundTo(maxMessage, reason)})
	}
	if o.Policy.Spec.Paused {
		add(fleetv1.EpisodePause, "", "")
	}
	stopped := o.Series
	stopped.WorkloadClusters = slices.DeleteFunc(slices.Clone(o.WorkloadClusters), func(wc *fleetv1.WorkloadCluster) bool {
		return !model.OwnerDefers(wc, o.now) && !isPaused(wc)
	})
	if len(stopped.WorkloadClusters) == 0 || o.Policy.HasPatchPolicies() { // Its patch policies have the same clusters.
		return all
	}
	for _, wc := range stopped.Selected() {
		if model.OwnerDefers(wc, o.now) {
			add(fleetv1.EpisodeHold, wc.Path(), cmp.Or(wc.Status.Hold, wc.Status.DeferReason))
		}
		if isPaused(wc) {
			add(fleetv1.EpisodePause, wc.Path(), "")
		}
	}
	slices.SortStableFunc(all, func(a, b fleetv1.Episode) int { return cmp.Compare(a.Cluster, b.Cluster) })
	return all
}

func isPaused(wc *fleetv1.WorkloadCluster) bool {
	return meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.PausedCondition)
}

// end ends an episode that no longer shows, and reports whether that is a recovery. An incident ends as soon as its cluster gets
// another release, but the episode lasts until that cluster works.
func (o observer) end(e *fleetv1.Episode) (recovered bool) {
	wc, at := o.cluster(e.Cluster), o.now
	switch {
	case wc == nil:
	case e.Kind == fleetv1.EpisodeBroken:
		if recovered = o.works(wc, e); !recovered {
			return false
		}
	case e.Kind == fleetv1.EpisodeHold && fleetv1.Instant(wc.Status.DeferUntil).After(e.From.Time):
		at = policy.Earlier(at, wc.Status.DeferUntil.Time)
	}
	e.Until = fleetv1.WholeSeconds(at)
	return recovered
}

// works reports whether the cluster of a fault has been repaired by a later upgrade, or has recovered without one.
func (o observer) works(wc *fleetv1.WorkloadCluster, e *fleetv1.Episode) bool {
	last := o.lastStarted(wc)
	hasRepair := last.Name != "" && last.Spec.Rollout.Name != e.Rollout
	// A cluster is not Healthy while a repair or its successor replaces the other machines, but its fault is over.
	if hasRepair && o.healthDecides(wc) && meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.StableCondition) {
		return true
	}
	if !meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.HealthyCondition) {
		return false
	}
	if hasRepair {
		// A later upgrade may still wait, fail its check, be held or be cancelled, and the cluster work nevertheless.
		worksHalfway := hasStopped(last) && o.healthDecides(wc)
		return last.Status.Phase == fleetv1.UpgradeSucceeded || worksHalfway || o.passesItsChecks(wc)
	}
	// After a verdict against the release, no check observes the cluster until its next upgrade.
	hasVerdict := slices.ContainsFunc(o.incidents, func(x release.Incident) bool { return x.Upgrade == last.Name && x.State == release.IncidentFailed })
	return !hasVerdict || wc.Status.Verified.WentBack() || o.healthDecides(wc) || o.passesItsChecks(wc)
}

func hasStopped(cu *fleetv1.ClusterUpgrade) bool {
	return cu.Status.EndedAt != nil || cu.Status.Phase == fleetv1.UpgradeHolding || cu.Status.Phase == fleetv1.UpgradeDeferred
}

// lastStarted returns the upgrade that a cluster has started most recently, or an empty one.
func (o observer) lastStarted(wc *fleetv1.WorkloadCluster) *fleetv1.ClusterUpgrade {
	last := &fleetv1.ClusterUpgrade{}
	for _, cu := range o.ClusterUpgrades {
		if cu.Spec.WorkloadCluster.Name == wc.Name && fleetv1.Instant(cu.Status.StartedAt).After(fleetv1.Instant(last.Status.StartedAt)) {
			last = cu
		}
	}
	return last
}

// healthDecides reports whether the machines of a cluster were the cause of its fault. No check then has to pass. A short fault leaves no
// incident that names its cause, so the last results of the checks have to show that.
func (o observer) healthDecides(wc *fleetv1.WorkloadCluster) bool {
	hasIncident := false
	for _, x := range o.incidents {
		if x.Cluster != wc.Path() {
			continue
		}
		if x.Cause == release.CauseCheck || x.Cause == release.CauseFinal && !hasFailedAtMachine(model.Named(o.ClusterUpgrades, x.Upgrade)) {
			return false
		}
		hasIncident = true
	}
	return hasIncident || !o.hasFailedCheck(wc)
}

// hasFailedCheck reports whether a check has failed in a cluster, and has not passed there since.
func (o observer) hasFailedCheck(wc *fleetv1.WorkloadCluster) bool {
	runs := policy.Filter(o.CheckRuns, func(run *fleetv1.CheckRun) bool {
		return run.Spec.WorkloadCluster == wc.Name && !run.Spec.RecordsBaseline
	})
	return slices.ContainsFunc(runs, func(failed *fleetv1.CheckRun) bool {
		passesLater := func(run *fleetv1.CheckRun) bool {
			isLater := fleetv1.Instant(run.Status.ObservedAt).After(fleetv1.Instant(failed.Status.ObservedAt))
			return isLater && run.Spec.Check == failed.Spec.Check && run.Status.Result == fleetv1.CheckPassed
		}
		return failed.Status.Result == fleetv1.CheckFailed && !slices.ContainsFunc(runs, passesLater)
	})
}

// hasFailedAtMachine reports whether an upgrade, which may be nil, has failed for another reason than a check.
func hasFailedAtMachine(cu *fleetv1.ClusterUpgrade) bool {
	return cu != nil && cu.Status.Phase == fleetv1.UpgradeFailed && cu.Status.Reason != policy.ReasonCheckFailed
}

// passesItsChecks reports whether checks observe a cluster, and all of them pass.
func (o observer) passesItsChecks(wc *fleetv1.WorkloadCluster) (passes bool) {
	for _, run := range o.CheckRuns {
		if !run.Spec.Observes || run.Spec.Stopped || run.Spec.WorkloadCluster != wc.Name {
			continue
		}
		if run.Status.Result != fleetv1.CheckPassed {
			return false
		}
		passes = true
	}
	return passes
}

func (o observer) cluster(path string) *fleetv1.WorkloadCluster {
	return policy.First(o.WorkloadClusters, func(wc *fleetv1.WorkloadCluster) bool { return wc.Status.Path == path })
}
