// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package next

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// upcoming returns the rollouts that a policy has yet to create: for its next releases, and for the clusters that are behind.
func (f *Finder) upcoming(p *fleetv1.RolloutPolicy, running []*rollout) (all []*rollout) {
	series := f.state.Series(p)
	number := series.NextNumber()
	for _, name := range p.Status.CurrentRollouts() {
		if ro := f.state.Rollout(p.Namespace, name); ro != nil && catchesUpAfter(p, ro) {
			all = append(all, f.catchUp(p, ro, number, running)...)
		}
	}
	for _, step := range f.state.Steps(p) {
		if urgent := f.expeditedInStaging(series, step); urgent != "" {
			spec := fleetv1.RolloutSpec{Target: series.Target(urgent), Number: number, Step: true}
			all = append(all, f.planned(p, spec, f.now, "policy "+series.After.Name+" to verify that release")...)
		}
		if step.Next != "" && !policy.ReasonIs(step.Reason, policy.GivenUp) {
			spec := fleetv1.RolloutSpec{Target: series.Target(step.Next), Number: number, Step: true}
			from, delay := f.startOf(p, step)
			for _, r := range f.planned(p, spec, from, delay) {
				r.from = policy.Earlier(from, f.otherStart(series, step))
				f.omitFailedInStaging(r, series)
				all = append(all, r)
			}
		}
	}
	return all
}

// catchUp returns the rollout for the clusters that another one leaves behind, such as those that were created after its plan.
func (f *Finder) catchUp(p *fleetv1.RolloutPolicy, previous *fleetv1.Rollout, number int64, running []*rollout) []*rollout {
	spec := fleetv1.RolloutSpec{Target: previous.Spec.Target, Number: number, Step: previous.Spec.Step, Behind: true}
	pause := release.BehindPause
	if e, found := model.Expedited(p, previous); found && f.now.Before(e.Until.Time) {
		pause = 0
	}
	if ended := previous.Status.EndedAt; ended != nil {
		return f.planned(p, spec, policy.Later(f.now, ended.Add(pause)), "")
	}
	i := slices.IndexFunc(running, func(r *rollout) bool { return r.Name == previous.Name })
	if i < 0 { // Its release is given up.
		return nil
	}
	all := f.planned(p, spec, f.now, "the end of rollout "+previous.Name)
	for _, r := range all {
		// A plan that is made now has each cluster without the release, but most of them get it from the running rollout.
		maps.DeleteFunc(r.clusters, func(path string, _ *policy.Cluster) bool { return running[i].clusters[path] != nil })
		r.stopped = r.stopped || running[i].stopped
		if end := previous.Status.ETA; end != nil && !r.stopped {
			r.likelyFrom = end.Add(pause)
		}
	}
	return all
}

// omitFailedInStaging removes the clusters whose release has failed in the policy of follow.after, or is suspended or was rolled back
// there. Their policy still names it as its next one, since staging has not verified it.
func (f *Finder) omitFailedInStaging(r *rollout, series model.Series) {
	if series.After == nil {
		return
	}
	outlook, suspended := series.Outlook(), map[string]bool{}
	for _, artifact := range series.Progress(f.now) {
		suspended[artifact.Artifact] = artifact.State == string(release.Suspended)
	}
	f.omit(r, func(wc *fleetv1.WorkloadCluster, cu *fleetv1.ClusterUpgrade) bool {
		return suspended[cu.Spec.Artifact] || outlook.AbandonsNewest(wc, r.Spec.Target.Version)
	})
}

// expeditedInStaging returns the version of a step that starts as soon as staging has verified it, if there is one.
func (f *Finder) expeditedInStaging(series model.Series, step fleetv1.PolicyStep) string {
	if series.After == nil || step.Next == "" {
		return ""
	}
	for _, e := range series.Policy.Status.Expedited {
		v := e.Version()
		awaitsStaging := step.Reason == policy.ReasonVersionNotVerified || version.Newer(v, step.Next)
		if version.Fits(v, step.Next) && awaitsStaging && f.now.Before(e.Until.Time) {
			return v
		}
	}
	return ""
}

func catchesUpAfter(p *fleetv1.RolloutPolicy, ro *fleetv1.Rollout) bool {
	upgradesBehind := p.Spec.UpgradesBehind()
	return upgradesBehind && p.Status.Behind != nil && p.Status.Behind.Count > 0 && ro.Status.Phase != fleetv1.RolloutCancelled
}

// startOf returns the earliest start of the next release of a step, and what else it waits for.
func (f *Finder) startOf(p *fleetv1.RolloutPolicy, step fleetv1.PolicyStep) (from time.Time, delay string) {
	follow := ptr.Deref(p.Spec.Target.Follow, fleetv1.Follow{})
	from = policy.Later(f.now, fleetv1.Instant(step.NotBefore))
	switch step.Reason {
	case policy.ReasonVersionTooNew, policy.ReasonVersionNotConfirmed:
		if p.Spec.Paused {
			return from, "the policy to be unpaused"
		}
		if isInTheWay(p, f.state.Rollout(p.Namespace, step.Rollout), from) {
			return from, "the end of rollout " + step.Rollout
		}
		return from, ""
	case policy.ReasonVersionNotVerified:
		// Staging could verify it now. The time in the step's status is only when afterTimeout expires.
		verified := f.now.Add(p.Spec.MinAge(f.state.Catalog(p.Namespace, follow.Catalog)))
		if follow.AfterTimeout == nil || verified.Before(from) {
			from = verified
		}
		return from, "policy " + follow.After + " to verify that release"
	case policy.ReasonArchitectureLate:
		return f.now, "the snap store to have that release for each architecture"
	case policy.ReasonWaitingForStep:
		return f.now, "the end of an earlier rollout"
	}
	return f.now, "the policy to start that release (" + policy.Phrase(step.Reason) + ")"
}

// otherStart returns the earliest start of a release that a step does not show because that is suspended for now, or zero.
func (f *Finder) otherStart(series model.Series, step fleetv1.PolicyStep) (first time.Time) {
	last := cmp.Or(f.state.Rollout(series.Policy.Namespace, step.Rollout), &fleetv1.Rollout{})
	if last.Status.Phase == fleetv1.RolloutHalted || last.Status.Failed > 0 { // Its failure may lapse.
		return f.now
	}
	if series.After == nil {
		return first
	}
	minAge := series.Policy.Spec.MinAge(series.Catalog)
	for _, v := range series.After.Status.Verified {
		if at := v.At.Add(minAge); version.MinorOf(v.Version) == step.Minor && at.After(last.CreationTimestamp.Time) {
			first = policy.Earlier(first, policy.Later(at, f.now))
		}
	}
	return first
}

// isInTheWay reports whether a rollout, which may be nil, is expected to delay a newer release at a time.
func isInTheWay(p *fleetv1.RolloutPolicy, ro *fleetv1.Rollout, at time.Time) bool {
	switch {
	case ro == nil, outcome.Ended(ro.Status.Phase), hasLostChannel(p, ro):
		return false
	case ro.Status.Phase == fleetv1.RolloutProgressing, ro.Status.Phase == fleetv1.RolloutAwaitingApproval:
		return ro.Status.ETA == nil || ro.Status.ETA.After(at)
	}
	return !p.RecoversAutomatically(ro) // The release supersedes one that has stopped.
}
