// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package diagnose

import (
	"cmp"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// A user runs a preflight for a policy whose next release is v1.35.6 with a new node image. If each selected cluster were checked against
// the version alone, the result would describe an upgrade that never happens: it would miss the image that the policy supplies, and
// include clusters that the rollout omits.
//
// This file therefore takes the upgrades from the forecast of the policy's rollouts. If there is none, or the user asks about another
// version, it assumes a release, so that problems show before that exists.

// Fleet finds the upgrades of its clusters.
type Fleet struct {
	model.Snapshot

	// To is the version that a user has asked about, or empty. HubFlags are added to printed commands.
	To, HubFlags string
	Now          time.Time
}

// UpgradesOf returns the last upgrade that a policy plans for each cluster. If it has no release to install, those are the upgrades to the
// next patch. To replaces their version.
func (f Fleet) UpgradesOf(name, hubNamespace string) (all []next.Planned, err error) {
	rollouts, err := forecast.Rollouts(&f.Snapshot, name, hubNamespace, f.Now)
	if err != nil {
		return nil, err
	}
	p := model.ByName(f.Policies)[name]
	planned := lastUpgrades(p, rollouts)
	var assumed []*fleetv1.WorkloadCluster
	for _, wc := range f.clustersOf(p) {
		u, isPlanned := planned[wc.Name]
		isOtherVersion := f.To != "" && u.Version() != f.To && version.MinorOf(u.Version()) != f.To // v1.35 names a planned v1.35.6 too.
		follows := p.Spec.Target.Follow != nil && wc.Status.Unsupported == ""
		switch {
		case isPlanned && !isOtherVersion:
			all = append(all, u)
		case isPlanned, follows && (isOtherVersion || len(rollouts) == 0):
			assumed = append(assumed, wc)
		}
	}
	if f.To == "" {
		return append(all, next.AssumeNext(f.Snapshot, p, assumed, f.Now)...), nil
	}
	return append(all, f.assume(p, assumed)...), nil
}

// lastUpgrades returns them by the name of their cluster.
func lastUpgrades(p *fleetv1.RolloutPolicy, rollouts []*forecast.Rollout) map[string]next.Planned {
	planned := map[string]next.Planned{}
	for _, r := range rollouts {
		for _, u := range r.Upgrades(nil) {
			_, hasEarlier := planned[u.Cluster.Name]
			onlySoaks := u.Upgrade.Spec.Recheck && p.HasPatchPolicies()
			// Hiding a refused cluster would hide the very problem that a preflight is to find.
			isShown := u.Upgrade.Spec.Ineligible == nil || findings.IsRefused(u.Upgrade) && !hasEarlier
			if isShown && !onlySoaks {
				planned[u.Cluster.Name] = u
			}
		}
	}
	return planned
}

func (f Fleet) clustersOf(p *fleetv1.RolloutPolicy) []*fleetv1.WorkloadCluster {
	if p.HasPatchPolicies() {
		return model.AwaitingMinorUpgrade(f.Series(p))
	}
	return f.Series(p).Selected()
}

// Upgrades returns the upgrade of each cluster to To, or else to its next minor version. It has the settings of a policy for that
// version, or else of one that follows releases.
func (f Fleet) Upgrades(clusters []*fleetv1.WorkloadCluster) (all []next.Planned) {
	best := map[*fleetv1.WorkloadCluster]*fleetv1.RolloutPolicy{}
	for _, p := range f.Policies {
		for _, wc := range f.clustersOf(p) {
			if suitability(p, f.targetOf(wc)) > suitability(best[wc], f.targetOf(wc)) {
				best[wc] = p
			}
		}
	}
	inPlace, replacing := anyPolicy(fleetv1.Target{Channel: new("${minor}-classic/stable")}), anyPolicy(fleetv1.Target{ClusterAPI: &fleetv1.ClusterAPITarget{}})
	byPolicy := map[*fleetv1.RolloutPolicy][]*fleetv1.WorkloadCluster{}
	for _, wc := range f.WorkloadClusters { // A node image is compared with those of the other clusters.
		switch p := best[wc]; {
		case f.targetOf(wc) == "":
			all = append(all, next.Planned{Cluster: wc})
		case p != nil:
			byPolicy[p] = append(byPolicy[p], wc)
		case wc.Status.NotInPlace == "":
			byPolicy[inPlace] = append(byPolicy[inPlace], wc)
		default:
			byPolicy[replacing] = append(byPolicy[replacing], withUnknownImage(wc))
		}
	}
	for _, p := range append(slices.Clip(f.Policies), inPlace, replacing) {
		all = append(all, f.assume(p, byPolicy[p])...)
	}
	asked := model.ByName(clusters)
	return slices.DeleteFunc(all, func(u next.Planned) bool { return asked[u.Cluster.Name] == nil })
}

// suitability ranks the policies whose settings an upgrade to a version may have. It is zero for nil, and for one with another version.
func suitability(p *fleetv1.RolloutPolicy, to string) int {
	switch {
	case p == nil:
		return 0
	case p.Spec.Target.Follow != nil && p.HasPatchPolicies() && version.Fits(to, p.Spec.Target.Follow.UpTo):
		return 2
	case p.Spec.Target.Follow != nil:
		return 1
	case version.Same(p.Spec.Target.Version, to), version.MinorOf(p.Spec.Target.Version) == to:
		return 3
	}
	return 0
}

// anyPolicy allows all that a setting can, so that only the obstacles of every policy remain.
func anyPolicy(target fleetv1.Target) *fleetv1.RolloutPolicy {
	return &fleetv1.RolloutPolicy{Name: "any", Spec: fleetv1.RolloutPolicySpec{Target: target, Upgrade: &fleetv1.PolicyUpgrade{
		SingleControlPlane: fleetv1.SingleControlPlaneAllow, ManagedTopology: fleetv1.ManagedTopologyAllow, ImageCheck: fleetv1.ImageCheckWarn,
	}}}
}

// withUnknownImage returns a cluster whose fixed node images are only a doubt, since no policy says what the upgrade brings.
func withUnknownImage(wc *fleetv1.WorkloadCluster) *fleetv1.WorkloadCluster {
	wc = wc.DeepCopy()
	for _, group := range model.NodeGroupsOf(wc, policy.ControlPlaneFirst) {
		if source := group.KubeletSource; source != nil && source.Type != fleetv1.KubeletScript {
			source.Unless = cmp.Or(source.Unless, "the upgrade also changes that image")
		}
	}
	return wc
}

// targetOf is empty if the version of the cluster is unknown too.
func (f Fleet) targetOf(wc *fleetv1.WorkloadCluster) string {
	if current, err := version.Parse(model.OldestKubelet(wc)); err == nil && f.To == "" {
		return current.Minor(1)
	}
	return f.To
}

// assume takes a minor version for the release of it that the policy names, or else for the newest one in its catalog.
func (f Fleet) assume(p *fleetv1.RolloutPolicy, clusters []*fleetv1.WorkloadCluster) []next.Planned {
	catalog := f.Series(p).Catalog
	return next.Assume(f.Snapshot, p, clusters, func(wc *fleetv1.WorkloadCluster) string {
		to := f.targetOf(wc)
		if own := p.Spec.Target.Version; own != "" && version.MinorOf(own) == to {
			return own
		}
		if to = cmp.Or(newestRelease(catalog, to), to); to == "" || version.OnlyMinor(to) || wc.Status.ControlPlane == nil {
			return to
		}
		return capi.ProviderOf(wc.Status.ControlPlane.Kind).Version(to) // Its distribution may have a suffix, such as +rke2r1.
	}, f.Now)
}

// newestRelease returns the newest version of a minor version that a catalog offers, preferably one with values; empty if there is none.
func newestRelease(catalog *fleetv1.VersionCatalog, minor string) (newest string) {
	if catalog == nil || !version.OnlyMinor(minor) {
		return ""
	}
	consider := func(v string) {
		isBetter := cmp.Or(policy.CompareBools(catalog.ValuesOf(v) != nil, catalog.ValuesOf(newest) != nil), version.CompareReleases(v, newest)) > 0
		if isBetter = isBetter || newest == ""; isBetter && version.Fits(v, minor) && !catalog.Blocks(v) {
			newest = v
		}
	}
	for _, v := range catalog.Spec.Versions {
		consider(v.Version)
	}
	for _, v := range catalog.Status.Versions {
		consider(v.Version)
	}
	return newest
}
