// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/write"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// This file finds the clusters for policy/release/finish.go, and applies that rule to plans.

// unfinishedVersion returns the version of a cluster with a ClusterClass if some of its nodes lack it.
func unfinishedVersion(wc *fleetv1.WorkloadCluster) string {
	if wc.Status.ClusterClass == "" || wc.Status.ControlPlane == nil {
		return ""
	}
	started := wc.Status.ControlPlane.Version
	current := func(v string) bool {
		_, err := version.Parse(v) // A machine without a Node has no version.
		return err != nil || !version.Newer(started, v)
	}
	lacks := func(o fleetv1.OwnerStatus) bool { return !current(o.Version) || !all(o.ByKubelet, current) }
	if lacks(*wc.Status.ControlPlane) || slices.ContainsFunc(wc.Status.Pools, lacks) {
		return started
	}
	return ""
}

// versionToFinish returns the version that automatic recovery finishes in a cluster before any newer one; empty if there is none.
// The policy must have started it there, and its current values must be neither blocked, failed nor cancelled.
func (h Hub) versionToFinish(wc *fleetv1.WorkloadCluster) string {
	if !h.Policy.RecoversAutomatically() || h.Policy.Spec.Target.Follow == nil || h.Catalog == nil {
		return ""
	}
	v := unfinishedVersion(wc)
	if v == "" {
		return ""
	}
	ro, cu := h.lastUpgradeTo(v, wc.Name)
	if cu == nil || cu.Spec.Skip || cu.Status.Phase == fleetv1.UpgradeSucceeded {
		return ""
	}
	started := cu.Spec.Repair || write.First(&cu.Status).Started()
	target, catalog := withValues(ro.Spec.Target, h.Catalog), followedCatalog{h.Policy, h.Catalog}
	offered := catalog.has(v) && catalog.withdrawn(v) == "" && catalog.blockedTarget(target) == ""
	corrected := artifactNamer(target)(wc, cu.Spec.Repository != nil) != cu.Spec.Artifact
	if started && offered && (corrected || !stoppedArtifact(ro, cu)) {
		return v
	}
	return ""
}

// stoppedArtifact reports whether the artifact of an upgrade was cancelled, or has failed without passing elsewhere.
func stoppedArtifact(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) bool {
	evidence := ro.Status.Artifact(cu.Spec.Artifact).Evidence
	if ro.Status.Phase == fleetv1.RolloutCancelled || evidence == fleetv1.ArtifactFailed {
		return true
	}
	return cu.Status.Phase == fleetv1.UpgradeFailed && evidence != fleetv1.ArtifactPassed
}

// lastUpgradeTo returns the policy's newest eligible upgrade of a WorkloadCluster to a version, with its Rollout, or nil.
func (h Hub) lastUpgradeTo(v, cluster string) (newest *fleetv1.Rollout, last *fleetv1.ClusterUpgrade) {
	rollouts := ByName(h.Rollouts)
	for _, cu := range h.Upgrades {
		if cu.Spec.WorkloadCluster.Name != cluster || cu.Spec.Ineligible != nil {
			continue
		}
		switch ro := rollouts[cu.Spec.Rollout.Name]; {
		case ro == nil, ro.Spec.Policy.UID != h.Policy.UID, ro.Spec.Target.Version != v, ro.Status.Plan == nil:
		case newest == nil, ro.Spec.Number > newest.Spec.Number:
			newest, last = ro, cu
		}
	}
	return newest, last
}

// clustersToFinish returns the paths of the clusters that must finish a version, by that version.
func (s Series) clustersToFinish() map[string][]string {
	paths, h := map[string][]string{}, s.hub(nil)
	for _, wc := range s.Inventory.Clusters {
		if v := h.versionToFinish(wc); v != "" {
			paths[v] = append(paths[v], wc.Path())
		}
	}
	return paths
}

// unfinishedReleases returns release.Step.Unfinished for the published versions of a step.
func (s Series) unfinishedReleases(published []plan.Release, now time.Time) (list []release.Unfinished) {
	clusters := s.clustersToFinish()
	for _, r := range slices.Backward(published) {
		if len(clusters[r.Version]) == 0 {
			continue
		}
		target := s.Target(r.Version)
		r.ValuesSince = s.valuesSince(target, now)
		u := release.Unfinished{Releases: s.withEachValues(r, target, s.inputFor(target), followedCatalog{s.Policy, s.Catalog}.retained(target))}
		for _, ro := range s.Rollouts {
			if finishes(ro) && ro.Spec.Target.Version == r.Version && !r.ValuesSince.After(ro.CreationTimestamp.Add(time.Second)) {
				u.TriedAt = policy.Later(u.TriedAt, ro.CreationTimestamp.Time)
			}
		}
		list = append(list, u)
	}
	return list
}

func finishes(ro *fleetv1.Rollout) bool { return value(ro.Spec.Recovery).Finishes }

// finishing returns spec.recovery of a Rollout that finishes a version.
func (s Series) finishing(p *release.Proposal) *fleetv1.RolloutRecovery {
	return &fleetv1.RolloutRecovery{
		Supersedes: p.Previous, Finishes: true, First: boundPaths(s.clustersToFinish()[p.Version]),
		Reason: "Cluster API accepts no newer version for a cluster that has not finished " + p.Version,
	}
}

// finishFirst limits a plan that finishes a version to its clusters, and omits them from the plan of a newer patch.
func (h Hub) finishFirst(in *plan.Input, inv Inventory) {
	if !h.Policy.RecoversAutomatically() && !finishes(h.Rollout) {
		return
	}
	spec := &h.Rollout.Spec
	if finishes(h.Rollout) {
		in.Candidates = slices.DeleteFunc(in.Candidates, func(c plan.Candidate) bool { return !slices.Contains(spec.Recovery.First, c.Path) })
		return
	}
	clusters, stopped := ByName(inv.Clusters), h.stoppedBeforeFinishing()
	for i := range in.Candidates {
		c := &in.Candidates[i]
		c.FailedBefore = stopped[c.ID]
		if v := h.versionToFinish(clusters[c.ID]); v != "" && version.Newer(spec.Target.Version, v) {
			c.Refusal = refusal(policy.ReasonEarlierStepUnfinished, "Cluster API accepts no newer version before all its nodes have %s; "+
				"a rollout of its own finishes that first", v)
			c.CanaryMatch = false
		}
	}
}

// stoppedBeforeFinishing returns the WorkloadClusters that have failed or were skipped with the target of the Rollout, if that is
// repeated only because a version was finished in between.
func (h Hub) stoppedBeforeFinishing() map[string]bool {
	spec, stopped := &h.Rollout.Spec, map[string]bool{}
	earlier := slices.DeleteFunc(slices.Clone(h.Rollouts), func(ro *fleetv1.Rollout) bool { return ro.Spec.Number >= spec.Number })
	if last := lastOfStep(h.Policy, earlier, minorNumber(spec.Target.Version)); last == nil || !finishes(last) || spec.Action != "" {
		return nil
	}
	for _, cu := range h.Upgrades {
		if name := cu.Spec.WorkloadCluster.Name; cu.Spec.Skip || cu.Status.Phase == fleetv1.UpgradeFailed {
			if ro, last := h.lastUpgradeTo(spec.Target.Version, name); last == cu {
				stopped[name] = Fingerprint(ro.Spec.Target) == Fingerprint(spec.Target)
			}
		}
	}
	return stopped
}
