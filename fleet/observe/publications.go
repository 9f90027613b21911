// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// publication is a release that the catalog or a Rollout still has.
type publication struct {
	release.Published

	target fleetv1.Target
	name   func(wc *fleetv1.WorkloadCluster, declared bool) string
	// rollout is set if the catalog does not have it. It then counts as published at the creation of that Rollout.
	rollout *fleetv1.Rollout
}

// minorPublications is the clusters of a policy that run one minor version, with its releases, the newest first.
type minorPublications struct {
	clusters     []*fleetv1.WorkloadCluster
	publications []publication
}

// publicationsByMinor starts with the newest minor version.
func (s Series) publicationsByMinor(now time.Time) (all []minorPublications) {
	clusters := map[int][]*fleetv1.WorkloadCluster{}
	for _, wc := range s.Selected() {
		minor := minorNumber(ReleaseMinor(s.Policy, wc))
		clusters[minor] = append(clusters[minor], wc)
	}
	for _, minor := range slices.Backward(slices.Sorted(maps.Keys(clusters))) {
		all = append(all, minorPublications{clusters[minor], s.publications(minor, now)})
	}
	return all
}

// ReleaseMinor returns the minor version whose releases a policy gives a cluster. In place, new workers may join with an earlier one.
func ReleaseMinor(p *fleetv1.RolloutPolicy, wc *fleetv1.WorkloadCluster) string {
	if Method(p.Spec.Target.ClusterAPI).Traits().InstallsSnap {
		return StepMinor(wc)
	}
	return version.MinorOf(Series{Policy: p}.oldestIncluded(wc))
}

func (s Series) publications(minor int, now time.Time) []publication {
	listed := s.listedPublications(minor, now)
	all := slices.Clone(listed)
	newestFirst := slices.SortedFunc(slices.Values(s.Rollouts), func(a, b *fleetv1.Rollout) int { return cmp.Compare(b.Spec.Number, a.Spec.Number) })
	for _, ro := range newestFirst {
		t, created := ro.Spec.Target, ro.CreationTimestamp.Time
		same := func(p publication) bool {
			return p.Version == t.Version && slices.Equal(pairs(p.target), pairs(t))
		}
		if ro.IsRollback() || minorNumber(t.Version) != minor || slices.ContainsFunc(listed, same) {
			continue
		}
		blocked := s.hub(ro).blocked() != "" || value(s.hub(ro).catalogHold()).Reason == policy.ReasonVersionWithdrawn
		published := release.Published{Version: t.Version, VersionSince: created, Since: created, Blocked: blocked}
		all = append(all, publication{Published: published, target: t, name: artifactNamer(t), rollout: ro})
	}
	if s.Policy.Spec.Target.Follow != nil { // Otherwise the last edit of the target counts, even if it has lowered the version.
		slices.SortStableFunc(all, func(a, b publication) int { return version.CompareReleases(b.Version, a.Version) })
	}
	return all
}

// listedPublications returns the current and the retained values of each version in the catalog that the policy follows.
func (s Series) listedPublications(minor int, now time.Time) (all []publication) {
	if s.Policy.Spec.Target.Follow == nil || s.Catalog == nil {
		return nil
	}
	catalog := followedCatalog{s.Policy, s.Catalog}
	var versions []plan.Release
	for _, seen := range catalog.ofMinor(minor) {
		if !aheadOfChannel(s.Catalog, seen) {
			versions = append(versions, plan.Release{Version: seen.Version, FirstSeen: seen.FirstSeen.Time})
		}
	}
	for _, v := range s.ofOwnDistribution(versions) {
		current := retainedRelease{target: s.Target(v.Version), since: s.KnownSince(v.Version, now)}
		for _, r := range slices.Insert(catalog.retained(current.target), 0, current) {
			blocked := catalog.blockedTarget(r.target) != "" || catalog.withdrawn(v.Version) != ""
			published := release.Published{Version: v.Version, VersionSince: v.FirstSeen, Since: r.since, Blocked: blocked}
			all = append(all, publication{Published: published, target: r.target, name: artifactNamer(r.target)})
		}
	}
	return all
}

// installations compares clusters with publications.
type installations struct {
	declared func(*fleetv1.WorkloadCluster) bool
	order    policy.Order
	// last has the last upgrade that has started, by the name of its WorkloadCluster.
	last map[string]*fleetv1.ClusterUpgrade
	// succeeded has the successful upgrades, by its UID.
	succeeded map[types.UID][]*fleetv1.ClusterUpgrade
}

func (s Series) installations() installations {
	repos := indexRepositories(s.Inventory.Repositories)
	last := map[string]*fleetv1.ClusterUpgrade{}
	for _, cu := range s.lastInstalled(ByName(s.Rollouts), ByName(s.Inventory.Clusters)) {
		last[cu.Spec.WorkloadCluster.Name] = cu
	}
	succeeded := map[types.UID][]*fleetv1.ClusterUpgrade{}
	for _, cu := range s.Inventory.Upgrades {
		if uid := cu.Spec.WorkloadCluster.UID; cu.Status.Phase == fleetv1.UpgradeSucceeded && cu.Spec.RolledBackBy == "" {
			succeeded[uid] = append(succeeded[uid], cu)
		}
	}
	return installations{
		declared: func(wc *fleetv1.WorkloadCluster) bool { return repos.of(wc) != nil }, last: last, succeeded: succeeded,
		order: policy.Order(s.Policy.Spec.Upgrade.Settings().Order),
	}
}

// artifact returns what a cluster installs from a release, or an empty string if a value is missing.
func (x installations) artifact(wc *fleetv1.WorkloadCluster, p publication) string {
	declared := x.declared(wc)
	if _, missing := targetFor(p.target, wc, declared); len(missing) > 0 {
		return ""
	}
	return p.name(wc, declared)
}

// has reports whether a cluster has the values of a release. The inventory shows them as soon as they are written, so while an
// upgrade is in progress or has failed, the cluster counts as having those of its earlier upgrades.
func (x installations) has(wc *fleetv1.WorkloadCluster, p publication) bool {
	declared := x.declared(wc)
	if p.rollout != nil && slices.ContainsFunc(x.succeeded[wc.UID], func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.Rollout.UID == p.rollout.UID }) {
		return true
	}
	if last := x.last[wc.Name]; isIncomplete(last) && len(p.target.Values) > 0 {
		name := p.name(wc, declared)
		if name == last.Spec.Artifact {
			return false
		}
		if slices.ContainsFunc(x.succeeded[wc.UID], func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.Artifact == name }) {
			return true
		}
	}
	return HasImages(p.target, wc, declared) && x.hasRevisions(wc, p.target)
}

// hasRevisions takes machines of an unknown revision for new ones, unless the last upgrade may not have reached them.
func (x installations) hasRevisions(wc *fleetv1.WorkloadCluster, t fleetv1.Target) bool {
	if last := x.last[wc.Name]; last != nil && last.Status.Phase != fleetv1.UpgradeSucceeded {
		return !mayLackRevisions(wc, t, x.order)
	}
	return HasRevisions(t, OwnersOf(wc, x.order))
}

func isIncomplete(cu *fleetv1.ClusterUpgrade) bool {
	return cu != nil && (cu.Status.Phase == fleetv1.UpgradeProgressing || cu.Status.Phase == fleetv1.UpgradeFailed)
}
