// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"cmp"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// This file converts a Series into the input of release.Next.

// releasePolicy converts the policy, without its steps and clusters.
func (s Series) releasePolicy() release.Policy {
	spec := &s.Policy.Spec
	p := release.Policy{
		Namespace:      s.Policy.Namespace,
		Catalog:        spec.Target.Catalog(),
		OneVersion:     !spec.Target.HasSteps(),
		Sequential:     spec.Target.MinorUpgrade == fleetv1.MinorUpgradeAllow,
		Paused:         spec.Paused,
		Recovers:       s.Policy.RecoversAutomatically(),
		UpgradesBehind: value(spec.CatchUp).Behind == fleetv1.BehindUpgrade,
		Preview:        s.preview,
	}
	if f := spec.Target.Follow; f != nil {
		p.Following = &plan.Following{After: f.After, MinAge: value(f.MinAge).Duration, OnlyNewest: onlyNewest(spec.Target) && !f.Revisions}
	}
	return p
}

// rollout returns the Rollout of the policy with a name, or nil.
func (s Series) rollout(name string) *fleetv1.Rollout { return ByName(s.Rollouts)[name] }

// lastOfMinor returns the part of a step's status that describes its last Rollout.
func (s Series) lastOfMinor(minor int) fleetv1.PolicyStep {
	last := lastOfStep(s.Policy, s.Rollouts, minor)
	newerThanStatus := last != nil && last.Spec.Number > s.Policy.Status.Number
	if deleted, found := s.deletedOfMinor(minor); found && !newerThanStatus {
		return deleted
	}
	if last == nil || !Wants(s.Policy, last.Spec) || last.Status.Phase == fleetv1.RolloutSuperseded {
		return fleetv1.PolicyStep{Minor: minorName(minor)}
	}
	return fleetv1.PolicyStep{
		Minor: minorName(minor), Rollout: last.Name, Version: last.Spec.Target.Version, Values: Fingerprint(last.Spec.Target),
		Phase: cmp.Or(last.Status.Phase, fleetv1.RolloutPlanning), Behind: s.behind(last),
	}
}

// deletedOfMinor finds a Rollout that only the status of the policy still has. One that was deleted before its end counts as cancelled.
func (s Series) deletedOfMinor(minor int) (fleetv1.PolicyStep, bool) {
	target := &s.Policy.Spec.Target
	for _, stored := range s.Policy.Status.Steps {
		deleted := stored.Rollout != "" && s.rollout(stored.Rollout) == nil
		wanted := target.Follow != nil || slices.Contains(target.Versions, stored.Version)
		if stored.Minor != minorName(minor) || !deleted || !wanted {
			continue
		}
		if !completed(stored.Phase) {
			stored.Phase = fleetv1.RolloutCancelled
		}
		return fleetv1.PolicyStep{Minor: stored.Minor, Rollout: stored.Rollout, Version: stored.Version, Values: stored.Values, Phase: stored.Phase}, true
	}
	return fleetv1.PolicyStep{}, false
}

// releaseStep converts one minor version.
func (s Series) releaseStep(status fleetv1.PolicyStep, now time.Time) release.Step {
	minor := minorNumber(status.Minor)
	step := release.Step{Minor: minor, TakesMinorUpgrades: s.allowsMinorUpgradeTo(minor)}
	if ro := s.rollout(status.Rollout); ro != nil {
		step.Last = s.lastRollout(ro)
	} else if status.Rollout != "" {
		step.Last = release.Rollout{
			Name: status.Rollout, Version: status.Version, Phase: policy.Phase(status.Phase),
			NewValues: status.Values != Fingerprint(s.Target(status.Version)),
		}
	}
	if completed(status.Phase) && !step.Last.NewValues { // New values report their own gaps.
		_, step.Last.MissingValues = s.MissingValues(status.Version)
	}
	if s.Policy.Spec.Target.Follow == nil {
		step.Named = s.namedVersion(minor)
		return step
	}
	published := s.ofOwnDistribution(followedCatalog{s.Policy, s.Catalog}.releases(minor))
	step.Unpublished = len(published) == 0
	step.Releases = s.candidateReleases(published, status, step.Last, now)
	step.Withdrawn = s.withdrawnRelease(status)
	step.Unfinished = s.unfinishedReleases(published, now)
	return step
}

// lastRollout converts a Rollout, and compares it with the catalog.
func (s Series) lastRollout(ro *fleetv1.Rollout) release.Rollout {
	r, h := rolloutState(ro), s.hub(ro)
	r.NewValues = s.ValuesChanged(ro.Spec.Target)
	recalled := r.NewValues && !s.retains(ro.Spec.Target)
	r.Offered = !recalled && h.blocked() == "" && h.catalogHold() == nil && s.suspension(ro.Spec.Target).Reason == ""
	return r
}

func rolloutState(ro *fleetv1.Rollout) release.Rollout {
	status := &ro.Status
	r := release.Rollout{
		Name: ro.Name, Version: ro.Spec.Target.Version, Phase: policy.Phase(status.Phase), Number: ro.Spec.Number,
		Running: status.EndedAt == nil, EndedAt: fleetv1.Instant(status.EndedAt),
		Planned: status.Plan != nil, Deleting: !ro.DeletionTimestamp.IsZero(), Finishes: finishes(ro),
		Reason: value(status.Waiting).Reason, RequiresAction: status.Until == fleetv1.UntilAct,
		Done: int(status.Done), Active: int(status.Active), Deferred: int(status.Deferred),
		StartedAt: fleetv1.Instant(status.StartedAt), SupersedableUntil: fleetv1.Instant(status.SupersedableUntil),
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

// namedVersion returns the entry of target.versions for a minor version.
func (s Series) namedVersion(minor int) release.Offer {
	listed := s.Policy.Spec.Target.Versions
	v := listed[slices.IndexFunc(listed, func(v string) bool { return minorNumber(v) == minor })]
	if waiting := s.WhyWithheld(v); waiting.Reason != "" && s.Needs(v) {
		return release.Offer{Version: v, Waiting: waiting}
	}
	return release.Offer{Version: v}
}

// withdrawnRelease returns a release that a step would start, also for clusters that are behind, if a user accepted it.
func (s Series) withdrawnRelease(status fleetv1.PolicyStep) release.Offer {
	v, why := followedCatalog{s.Policy, s.Catalog}.newestUnblocked(minorNumber(status.Minor), status.Version)
	leftBehind := completed(status.Phase) && value(status.Behind).Count > 0
	if v == "" && leftBehind && !s.Catalog.Blocks(status.Version) {
		if hold := value(s.hub(s.rollout(status.Rollout)).catalogHold()); hold.Reason == policy.ReasonVersionWithdrawn {
			return release.Offer{Version: status.Version, Waiting: hold}
		}
	}
	if why == "" {
		return release.Offer{}
	}
	return release.Offer{Version: v, Waiting: policy.Waiting{Reason: policy.ReasonVersionWithdrawn, Message: why}}
}

// inventoryLags reports whether a cluster that was upgraded a moment ago is not yet recorded as such, and would miss its next step.
func (s Series) inventoryLags(now time.Time) bool {
	const longest = 5 * time.Minute
	recent, started := map[string]string{}, s.Inventory.startedAt()
	for _, cu := range s.Inventory.Upgrades {
		isOwn := slices.ContainsFunc(s.Rollouts, func(ro *fleetv1.Rollout) bool { return ro.UID == cu.Spec.Rollout.UID && ro.Status.EndedAt != nil })
		isLast := !started[cu.Spec.WorkloadCluster.Name].After(fleetv1.Instant(cu.Status.StartedAt))
		if isOwn && isLast && cu.Status.Phase == fleetv1.UpgradeSucceeded && now.Sub(fleetv1.Instant(cu.Status.EndedAt)) < longest && len(cu.Spec.Owners) > 0 {
			recent[cu.Spec.WorkloadCluster.Name] = max(recent[cu.Spec.WorkloadCluster.Name], cu.Spec.Owners[0].Version)
		}
	}
	order := policy.Order(s.Policy.Spec.Upgrade.Settings().Order)
	return slices.ContainsFunc(s.Inventory.Clusters, func(wc *fleetv1.WorkloadCluster) bool {
		want, found := recent[wc.Name]
		return found && slices.ContainsFunc(OwnersOf(wc, order), func(o fleetv1.OwnerStatus) bool {
			return !all(o.ByKubelet, func(kubelet string) bool { return !version.Newer(want, kubelet) })
		})
	})
}
