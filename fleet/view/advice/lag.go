// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// Each wait can look harmless while a cluster still gets no patch for months, for example because every image is replaced before it
// qualifies. This file is the safety net: it reports a long lag that no other required action explains.

// isIntended reports whether a wait is a user's stop, or for a maintenance window.
func isIntended(reason string) bool {
	return policy.ReasonIs(reason, policy.UserStop) || policy.ReasonIs(reason, policy.ForWindow)
}

// overdue finds the clusters of a following policy whose lag nothing explains, not even one of the listed items, and those whose
// owner's pause has lasted too long.
func (a advisor) overdue(p *fleetv1.RolloutPolicy, listed []Item) (items []Item) {
	s := a.subjectOf(p)
	var outpaced, unexplained, leftOut, replaced []model.ClusterLag
	var reasons []Cause
	explained := slices.ContainsFunc(listed, s.isStoppedBy)
	for _, l := range s.longLags(listed) {
		if why := s.ownerStop(l.Cluster); why != nil && !s.isBriefPause(why) && !isStopped(p, l) {
			leftOut = append(leftOut, l)
			reasons = append(reasons, Cause{l.Cluster.Path(), why})
			continue
		}
		if explained || a.isInMinorUpgrade(p.Namespace, l.Cluster.Path()) || getsMinorUpgradeSoon(a.State, l.Cluster, a.now) {
			continue
		}
		switch cause, cu := l.Overdue(s.circumstances(l), a.now), a.upgradeIn(stepOf(p, l).Rollout, l.Cluster); {
		case cause == "":
		case (model.OwnersImages{Series: s.Series(p)}).Keeps(l.Cluster, policy.ParseArtifact(l.Wants).Version):
			replaced = append(replaced, l)
		case cause == release.Outpaced && len(p.Spec.Target.ClusterAPI.ValueNames()) > 0:
			outpaced = append(outpaced, l)
		case isLeftOut(cu):
			leftOut = append(leftOut, l)
			reasons = append(reasons, causes([]*fleetv1.ClusterUpgrade{cu})...)
		default:
			unexplained = append(unexplained, l)
		}
	}
	return slices.Concat(
		s.overdueItems(imagesTooFrequent, outpaced), s.overdueItems(patchOverdue, unexplained), s.leftOutItems(leftOut, reasons),
		stoppedRelease{s}.ownersImageItems(replaced))
}

// getsMinorUpgradeSoon reports whether a minor upgrade is expected to start a cluster within a week. It ends the lag too, and the old
// minor version may have no staging cluster left that could verify a patch.
func getsMinorUpgradeSoon(s *hubstate.State, wc *fleetv1.WorkloadCluster, now time.Time) bool {
	return slices.ContainsFunc(s.UpgradesOf(wc.Namespace, wc.Path()), func(cu *fleetv1.ClusterUpgrade) bool {
		ro := s.Rollout(wc.Namespace, cu.Spec.Rollout.Name)
		if ro == nil || ro.Status.Phase != fleetv1.RolloutProgressing || cu.Spec.Predicted == nil || isLeftOut(cu) || cu.Status.EndedAt != nil {
			return false
		}
		isEarlierMinor := func(kubelet string) bool { return version.LaterMinor(ro.Spec.Target.Version, kubelet) }
		start := fleetv1.Instant(cu.Spec.Predicted.StartAt)
		return slices.ContainsFunc(cu.Spec.From, isEarlierMinor) && start.Sub(now).Abs() < release.LagGrace
	})
}

// longLags returns the lags of the subject's policy that exceed their grace period, except those of listed clusters.
func (s subject) longLags(listed []Item) []model.ClusterLag {
	if s.Catalog(s.namespace, s.follow().Catalog) == nil || len(s.hub()) > 0 {
		return nil
	}
	minAges := s.minAges(s.stages())
	return slices.DeleteFunc(s.Series(s.ownPolicy()).Lags(s.now), func(l model.ClusterLag) bool {
		return !l.Exceeds(minAges, s.now) || l.Cluster.Status.Unsupported != "" || isListed(l.Cluster, listed) || isPostponedByOwner(s, l)
	})
}

// leftOutItems returns the item of overdue clusters that have a reason of their own, if there are any.
func (s subject) leftOutItems(lags []model.ClusterLag, reasons []Cause) []Item {
	items := s.overdueItems(patchOverdue, lags)
	for i := range items {
		items[i].Causes = append(items[i].Causes, reasons...)
		if isOwnerStop(reasons[0].Why.Reason) {
			items[i].Steps = s.offer(nil, fixed(
				onCluster(lags[0].Cluster.Spec.Cluster, "ask the cluster owner to end the pause or the deferral. See the state of the cluster", "describe")))
		}
	}
	return items
}

// overdueItems returns the item of some lags, of which the longest comes first, if there are any.
func (s subject) overdueItems(reason string, lags []model.ClusterLag) []Item {
	if len(lags) == 0 {
		return nil
	}
	var paths []string
	for _, l := range lags {
		paths = append(paths, l.Cluster.Path())
	}
	message := "no rollout is bringing the newest release to " + policy.JoinNames(paths)
	if reason == imagesTooFrequent {
		message = fmt.Sprintf("VersionCatalog %s replaces each image before it qualifies for %s", s.catalogName(), policy.JoinNames(paths))
	}
	target := s.ownPolicy().Spec.Target
	if why := s.Series(s.ownPolicy()).WhyByChannel(s.ownPolicy(), "", lags[0].Cluster); why != "" && target.Channel != nil && lags[0].Missed > 1 {
		message += "; the channel keeps moving first. Shorten minAge, add maintenance windows, or refresh by revision, which is not possible because " + why
	}
	s.lagging = paths[0]
	days := text.Count(int(s.now.Sub(lags[0].Since).Hours()/24), "day")
	what := fmt.Sprintf("policy %s has left %s unpatched for %s", s.label(), text.Count(len(lags), "cluster"), days)
	return s.itemsFor(action(reason, message, &metav1.Time{Time: lags[0].Since}), what)
}

// isStoppedBy reports whether an item is about the subject's policy, or one that it follows. With automatic recovery, the
// other clusters continue without one that has a fault or a hold.
func (s subject) isStoppedBy(item Item) bool {
	ofSingleClusters := policy.ReasonIs(item.Reason, policy.ReleasesSlot) || item.Reason == poolHeld
	return slices.ContainsFunc(s.stages(), func(p *fleetv1.RolloutPolicy) bool {
		passedOver := ofSingleClusters && p.Name == s.policyName && recovers(s)
		return item.Namespace == p.Namespace && item.Policy == p.Name && !passedOver
	})
}

func isListed(wc *fleetv1.WorkloadCluster, items []Item) bool {
	return slices.ContainsFunc(items, func(item Item) bool {
		ofManagementCluster := item.Kind == "ManagementCluster" && item.Name == wc.Spec.ManagementCluster
		return item.concerns(wc) || item.Namespace == wc.Namespace && ofManagementCluster
	})
}

// OverdueAfter returns how long a cluster may lack a release until it is overdue. The policy is nil for a cluster without one.
func OverdueAfter(s *hubstate.State, p *fleetv1.RolloutPolicy) time.Duration {
	if p == nil {
		return release.LagGrace
	}
	own := subject{State: s, namespace: p.Namespace, policyName: p.Name}
	return own.minAges(own.stages()) + release.LagGrace
}

func (a advisor) minAges(stages []*fleetv1.RolloutPolicy) (sum time.Duration) {
	for _, p := range stages {
		sum += minAgeOf(a.State, p)
	}
	return sum
}

// circumstances follows the wait of a cluster back through the policies that have yet to verify its release.
func (s subject) circumstances(l model.ClusterLag) release.Circumstances {
	keep := s.Catalog(s.namespace, s.catalogName()).Spec.Retention()
	c := release.Circumstances{MinAges: s.minAges(s.stages())}
	c.KeepsValues = keep > 0 && keep >= c.MinAges
	// A channel keeps nothing, but one bad revision and its correction must not require action.
	if stages := s.Series(s.ownPolicy()).Snapshot; stages.FollowsRevisions(s.ownPolicy()) {
		c.KeepsValues = stages.WhyByChannel(s.ownPolicy(), "", l.Cluster) == "" || !l.Exceeds(c.MinAges+release.LagGrace, s.now)
	}
	own := stepOf(s.ownPolicy(), l)
	if cu := s.upgradeIn(own.Rollout, l.Cluster); isLeftOut(cu) {
		c.Stopped = cu.Spec.Skip || isIntended(cu.Status.Reason) || isStopped(s.ownPolicy(), l)
		c.Advancing = s.hasJustFailedLocally(cu)
		return c // The next release would not change that.
	}
	c.Unverified = isStagingStuck(own, s.Policy(s.namespace, s.follow().After), s.now)
	c.Advancing = s.advances(s.ownPolicy(), own)
	for _, p := range slices.Backward(s.stages()) {
		step := stepOf(p, l)
		ro := s.Rollout(p.Namespace, step.Rollout)
		waits := ro != nil && isIntended(waitOf(ro).Reason)
		c.Stopped = c.Stopped || waits || isStopped(p, l)
		c.Qualifying = c.Qualifying || s.waitsForTime(p, step) || s.advances(p, step)
		if step.Reason != policy.ReasonVersionNotVerified && step.Reason != policy.ReasonWaitingForTrial {
			break
		}
	}
	return c
}

// isStagingStuck reports whether a step waits for a policy, which may be nil, that has verified no release of its minor
// version for a week. After a more recent one, the step only waits for the correction of that release.
func isStagingStuck(step fleetv1.PolicyStep, staging *fleetv1.RolloutPolicy, now time.Time) bool {
	isRecent := func(v fleetv1.VerifiedVersion) bool {
		return minorOf(v.Version) == minorOf(step.Minor) && now.Sub(v.At.Time) < release.LagGrace
	}
	hasVerified := staging != nil && slices.ContainsFunc(staging.Status.Verified, isRecent)
	return step.Reason == policy.ReasonVersionNotVerified && !hasVerified
}

// hasJustFailedLocally reports whether a local failure may still end by itself. Afterwards it requires action for its own reason.
func (a advisor) hasJustFailedLocally(cu *fleetv1.ClusterUpgrade) bool {
	f := cu.Status.LocalFailure
	return f != nil && a.observedFor(f.Since.Time) < unfinishedPatience
}

// stepOf returns the step for the minor version of a cluster, or the zero value.
func stepOf(p *fleetv1.RolloutPolicy, l model.ClusterLag) fleetv1.PolicyStep {
	return policy.First(p.Status.Steps, func(step fleetv1.PolicyStep) bool {
		return minorOf(step.Minor) == minorOf(model.ReleaseMinor(p, l.Cluster))
	})
}

func (a advisor) upgradeIn(rollout string, wc *fleetv1.WorkloadCluster) *fleetv1.ClusterUpgrade {
	return policy.First(a.UpgradesOf(wc.Namespace, wc.Path()), func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.Rollout.Name == rollout })
}

// isLeftOut reports whether a rollout continues without a cluster for a reason that lies in that cluster.
func isLeftOut(cu *fleetv1.ClusterUpgrade) bool {
	switch {
	case cu == nil:
		return false
	case cu.Spec.Ineligible != nil:
		return cu.Spec.Ineligible.Reason != policy.ReasonFailedBefore
	}
	return cu.Spec.Skip || cu.Status.Phase == fleetv1.UpgradeDeferred
}

// isStopped reports whether a user has paused a policy, or cancelled the release that a cluster lacks.
func isStopped(p *fleetv1.RolloutPolicy, l model.ClusterLag) bool {
	cancelled := slices.ContainsFunc(p.Status.Artifacts, func(a fleetv1.PolicyArtifact) bool { return a.Cancelled && a.Name == l.Wants })
	return p.Spec.Paused || cancelled || stepOf(p, l).Reason == policy.ReasonStepCancelled
}

// advances reports whether the rollout of a step, or one that the step waits for, has more than deferred clusters left. A rollout
// that is stuck requires action itself, unless it waits for a cluster to recover or for the next release. One that has just ended counts
// until its successor is due.
func (a advisor) advances(p *fleetv1.RolloutPolicy, step fleetv1.PolicyStep) bool {
	return slices.ContainsFunc(p.Status.Steps, func(other fleetv1.PolicyStep) bool {
		ro := a.Rollout(p.Namespace, other.Rollout)
		awaited := other.Minor == step.Minor || step.Reason == policy.ReasonWaitingForStep
		switch {
		case ro == nil, !awaited, waitOf(ro).Reason == policy.ReasonChannelMoved:
			return false
		case ro.Status.EndedAt != nil:
			return a.now.Sub(ro.Status.EndedAt.Time) < 2*release.BehindPause
		case ro.Status.Phase == fleetv1.RolloutHalted, waitOf(ro).Reason == policy.ReasonVersionSuspended:
			return false
		}
		return ro.Status.Phase != fleetv1.RolloutCatchingUp || ro.Status.Active > 0 || a.waitsBriefly(ro)
	})
}

// waitsBriefly reports whether a rollout has pending clusters, and a wait that has only just begun, as for a node that flaps.
func (a advisor) waitsBriefly(ro *fleetv1.Rollout) bool {
	pending := a.filter(ro, func(cu *fleetv1.ClusterUpgrade) bool { return cu.Status.Phase == fleetv1.UpgradePending })
	return len(pending) > 0 && a.now.Sub(fleetv1.Instant(waitOf(ro).Since)) < flapPatience
}

func keepValues(s subject) []Step {
	patch := fmt.Sprintf(`{"spec":{"keepValuesFor":%q}}`, text.Setting(max(fleetv1.DefaultKeepValuesFor, s.minAges(s.stages())+release.LagGrace)))
	when := "raise spec.keepValuesFor, so that a replaced image can still qualify"
	return kubectl(when, "patch", []string{"versioncatalog", s.catalogName()}, "--type=merge", "-p", patch)
}

func explainLag(s subject) []Step {
	return []Step{
		{When: "see why the cluster with the longest lag is not upgraded", Verb: "explain", Args: []string{s.lagging}, ReadOnly: true},
		{When: "see how far each release has come", Verb: "versions", ReadOnly: true},
	}
}
