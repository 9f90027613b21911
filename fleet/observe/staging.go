// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/check/history"
	"github.com/windlass-dev/windlass/fleet/internal/write"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// Staging is what the clusters of a policy show to the policies that follow it.
type Staging struct {
	// Suspensions is the new status.suspensions.
	Suspensions []fleetv1.Suspension
	// Runs are the CheckRuns that observe its clusters.
	Runs []*fleetv1.CheckRun
	// Broken are the upgrades after which such a run has suspended an artifact.
	Broken []*fleetv1.ClusterUpgrade
}

// Followers returns the policies that name one in follow.after.
func Followers(name string, policies []*fleetv1.RolloutPolicy) []*fleetv1.RolloutPolicy {
	return slices.DeleteFunc(slices.Clone(policies), func(p *fleetv1.RolloutPolicy) bool { return value(p.Spec.Target.Follow).After != name })
}

// IsObserved reports whether the clusters of a Rollout are observed after its end: it has verified a release, and a follower with
// automatic recovery has neither that nor a later one.
func IsObserved(ro *fleetv1.Rollout, p *fleetv1.RolloutPolicy, followers []*fleetv1.RolloutPolicy) bool {
	at, minor := verifiedAt(&ro.Status), version.MinorOf(ro.Spec.Target.Version)
	if at == nil || p == nil || ro.IsRollback() {
		return false
	}
	sameOrLater := func(theirs fleetv1.VerifiedVersion) bool {
		return slices.ContainsFunc(p.Status.Verified, func(own fleetv1.VerifiedVersion) bool {
			same := own.Version == theirs.Version && strings.Contains(own.Values, theirs.Values)
			return same && version.MinorOf(own.Version) == minor && !own.At.Before(at)
		})
	}
	return slices.ContainsFunc(followers, func(f *fleetv1.RolloutPolicy) bool {
		hasMinor := slices.ContainsFunc(f.Status.Steps, func(s fleetv1.PolicyStep) bool { return s.Minor == minor })
		hasRelease := findReached(f.Status.Verified, ro).Version != "" || slices.ContainsFunc(f.Status.Verified, sameOrLater)
		return f.RecoversAutomatically() && hasMinor && !hasRelease
	})
}

// Staging reviews the clusters of the policy. Without followers, it only keeps the stored suspensions.
func (s Series) Staging(now time.Time) (result Staging) {
	if len(s.Followers) == 0 {
		return Staging{Suspensions: s.Policy.Status.Suspensions}
	}
	rollouts, clusters := ByName(s.Rollouts), ByName(s.Inventory.Clusters)
	observed := map[string]Checks{}
	for _, ro := range s.Rollouts {
		if IsObserved(ro, s.Policy, s.Followers) {
			observed[ro.Name] = NewChecks(ro, ro.Status.Checks, s.Checks, s.CheckRuns)
		}
	}
	var installations []release.Installation
	for _, cu := range s.lastInstalled(rollouts, clusters) {
		c := s.installation(rollouts[cu.Spec.Rollout.Name], cu)
		runsArtifact := !c.SucceededAt.IsZero() || awaitsDrain(cu)
		if checks, found := observed[cu.Spec.Rollout.Name]; found && runsArtifact {
			runs := checks.observing(cu)
			result.Runs = append(result.Runs, runs...)
			if c = withChecks(c, checks, runs); c.Problem != "" && now.Sub(c.ProblemSince) >= release.SuspendAfter {
				result.Broken = append(result.Broken, cu)
			}
			c = withHealth(c, clusters[cu.Spec.WorkloadCluster.Name], s.Inventory.Members[cu.Spec.ManagementCluster])
		}
		installations = append(installations, c)
	}
	for _, next := range release.Review(suspensions(s.Policy), installations, now) {
		result.Suspensions = append(result.Suspensions, fleetv1.Suspension{
			Artifact: next.Artifact, Cluster: next.Cluster, State: fleetv1.SuspensionState(next.State),
			Message: fleetv1.BoundTo(fleetv1.MaxText, next.Message), Since: metav1.NewTime(next.Since.Truncate(time.Second)),
			GraceUntil: fleetv1.WholeSeconds(next.GraceUntil),
		})
	}
	return result
}

// awaitsDrain reports whether a cluster has new machines, and is deferred because an old one cannot be drained.
func awaitsDrain(cu *fleetv1.ClusterUpgrade) bool {
	failure := cu.Status.LocalFailure
	return Traits(cu).WritesVersion && !cu.Spec.Skip && failure != nil && failure.Reason == policy.ReasonDrainBlocked
}

// lastInstalled returns the upgrade with which the policy has last changed or checked each existing cluster, sorted by name.
func (s Series) lastInstalled(rollouts map[string]*fleetv1.Rollout, clusters map[string]*fleetv1.WorkloadCluster) []*fleetv1.ClusterUpgrade {
	last := map[string]*fleetv1.ClusterUpgrade{}
	for _, cu := range s.Inventory.Upgrades {
		ro, name := rollouts[cu.Spec.Rollout.Name], cu.Spec.WorkloadCluster.Name
		installed := cu.Status.Phase == fleetv1.UpgradeSucceeded || cu.Spec.Retries > 0 || write.First(&cu.Status).Started()
		if ro == nil || ro.IsRollback() || clusters[name] == nil || !installed || value(ro.Status.Plan).Migrated {
			continue
		}
		if other := last[name]; other == nil || ro.Spec.Number > rollouts[other.Spec.Rollout.Name].Spec.Number {
			last[name] = cu
		}
	}
	return slices.SortedFunc(maps.Values(last), func(a, b *fleetv1.ClusterUpgrade) int { return cmp.Compare(a.Name, b.Name) })
}

// finalProblem describes how an upgrade has failed or was stopped; empty if it was neither.
func (s Series) finalProblem(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) string {
	restarted := slices.ContainsFunc(s.Rollouts, func(next *fleetv1.Rollout) bool { return next.Spec.Action != "" && Supersedes(next, ro) })
	switch artifact := ro.Status.Artifact(cu.Spec.Artifact); {
	case cu.Spec.RolledBackBy != "":
		return "it is rolled back"
	case cu.Status.Phase == fleetv1.UpgradeFailed:
		return "its upgrade has failed: " + cu.Status.Message
	case artifact.Cancelled && !restarted:
		return "rollout " + ro.Name + " was cancelled"
	case artifact.Evidence == fleetv1.ArtifactFailed && artifact.Cluster == cu.Path():
		return "its soak has failed"
	}
	return ""
}

// installation converts the result of an upgrade.
func (s Series) installation(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) release.Installation {
	c, artifact := release.Installation{Artifact: cu.Spec.Artifact, Cluster: cu.Path()}, ro.Status.Artifact(cu.Spec.Artifact)
	soaked := !cu.Spec.Trial || artifact.Evidence == fleetv1.ArtifactPassed
	switch failure := s.finalProblem(ro, cu); {
	case cu.Spec.Skip:
	case failure != "":
		c.Problem = failure
	case verifiedAt(&ro.Status) != nil && !graceOfUpgrade(cu).IsZero():
		c.Problem = "a check fails after its upgrade"
		c.GraceUntil = graceOfUpgrade(cu)
	case cu.Status.Phase == fleetv1.UpgradeSucceeded && soaked:
		c.SucceededAt = fleetv1.Instant(cu.Status.EndedAt)
	case cu.Status.LocalFailure != nil: // Production tries the artifact itself.
		c.Unknown = true
	default:
		c.Unknown = true
		c.OnTrial = ro.Status.EndedAt == nil && verifiedAt(&ro.Status) != nil && artifact.Evidence != fleetv1.ArtifactPassed
	}
	return c
}

// observing returns the runs that observe a cluster: its checks after the upgrade that only read.
func (c Checks) observing(cu *fleetv1.ClusterUpgrade) (runs []*fleetv1.CheckRun) {
	listed := map[string]bool{}
	for _, rule := range c.Rules {
		readOnly := c.Specs[rule.Name].IsReadOnly()
		overridden := slices.ContainsFunc(c.Rollout.Status.CheckHistory.Failures, func(f fleetv1.CheckFailure) bool {
			return f.Name == rule.Name && f.Cluster == cu.Path() && !f.PassedLater
		})
		if readOnly && history.AfterUpgrade(rule.At) && rule.Gates(cu) && !listed[rule.Name] && !overridden {
			listed[rule.Name] = true
			run := c.newRun(fleetv1.PolicyCheck{Name: rule.Name, At: fleetv1.Soak}, cu.Spec.Wave, cu, "observes")
			run.Spec.Observes = true
			run.Labels[PolicyLabel] = c.Rollout.Spec.Policy.Name
			runs = append(runs, run)
		}
	}
	return runs
}

func withChecks(c release.Installation, checks Checks, runs []*fleetv1.CheckRun) release.Installation {
	for _, run := range runs {
		state := checks.State(run, c.Cluster)
		c.Unknown = c.Unknown || state.Result != policy.CheckPassed
		if state.Result == policy.CheckFailed {
			c = withProblem(c, state.String(), state.Since)
			c.GraceUntil = policy.Earlier(c.GraceUntil, state.GraceUntil)
		}
	}
	return c
}

func withHealth(c release.Installation, wc *fleetv1.WorkloadCluster, mc *fleetv1.ManagementCluster) release.Installation {
	state, since := health(wc, mc)
	c.Unknown = c.Unknown || state != policy.Healthy
	if state == policy.Unhealthy {
		return withProblem(c, "it has become unhealthy", policy.Later(since, c.SucceededAt))
	}
	return c
}

// withProblem keeps the problem that has lasted longest.
func withProblem(c release.Installation, problem string, since time.Time) release.Installation {
	if c.Problem == "" || since.Before(c.ProblemSince) {
		c.Problem = problem
		c.ProblemSince = since
	}
	return c
}

// VerifiedForFollowers is Verified with the releases that differ from a verified one only for clusters that the policy does not
// have, or that have failed locally. They count if each follower recovers automatically and has canaries,
// so that it tries those artifacts itself.
func (s Series) VerifiedForFollowers(now time.Time) []fleetv1.VerifiedVersion {
	verified := Verified(s.Policy, s.Rollouts)
	unprotected := func(f *fleetv1.RolloutPolicy) bool { return !f.RecoversAutomatically() || value(f.Spec.Canaries.None) }
	if len(s.Followers) == 0 || s.Catalog == nil || slices.ContainsFunc(s.Followers, unprotected) {
		return verified
	}
	for _, ro := range succeeded(s.Policy, s.Rollouts) {
		tested, current := ro.Spec.Target, s.withCurrentValues(ro.Spec.Target)
		if findTarget(verified, tested).Version == "" || findTarget(verified, current).Version != "" {
			continue
		}
		replaced := slices.ContainsFunc(s.Rollouts, func(next *fleetv1.Rollout) bool { return Supersedes(next, ro) })
		if !replaced && !s.ValuesChanged(tested) && len(s.input(tested.Version).Candidates) > 0 {
			verified = append(verified, fleetv1.VerifiedVersion{
				Version: current.Version, Values: Fingerprint(current), At: metav1.NewTime(now.Truncate(time.Second)), Rollout: ro.Name,
				Caveat: "some of its values applied to none of that policy's clusters",
			})
		}
	}
	for _, ro := range s.Rollouts {
		if t := ro.Spec.Target; findTarget(verified, t).Version == "" && s.hasOnlyLocalFailures(ro) && s.hasPassedArtifact(t) {
			verified = append(verified, fleetv1.VerifiedVersion{
				Version: t.Version, Values: Fingerprint(t), At: metav1.NewTime(now.Truncate(time.Second)), Rollout: ro.Name,
				Caveat: "its new values applied only to clusters that were deferred for faults of their own",
			})
		}
	}
	return limitVerified(verified)
}

// hasOnlyLocalFailures reports whether they have deferred all clusters of a running Rollout.
func (s Series) hasOnlyLocalFailures(ro *fleetv1.Rollout) bool {
	if ro.Status.Phase != fleetv1.RolloutProgressing || ro.Status.Deferred == 0 || len(ro.Status.FailedArtifacts()) > 0 {
		return false
	}
	upgrades := OwnUpgrades(s.hub(ro))
	return len(upgrades) > 0 && !slices.ContainsFunc(upgrades, func(cu *fleetv1.ClusterUpgrade) bool { return !policy.IsLocalFailure(cu.Status.Reason) })
}

// hasPassedArtifact reports whether any cluster of the policy gets an artifact from a target that has passed.
func (s Series) hasPassedArtifact(t fleetv1.Target) bool {
	known, target := ledger(s.Policy, s.Rollouts), targetID(t)
	name, repositories := artifactNamer(t), indexRepositories(s.Inventory.Repositories)
	return slices.ContainsFunc(s.Selected(), func(wc *fleetv1.WorkloadCluster) bool {
		return known.Find(target, name(wc, repositories.of(wc) != nil)).Cleared()
	})
}
