// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package diagnose

import (
	"cmp"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/obstacle"
	"github.com/windlass-dev/windlass/fleet/controller/inventory"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// Upgrade is the upgrade for which a cluster is checked.
type Upgrade struct {
	obstacle.Upgrade

	// NoDrain means that no Pod is evicted. Budgets names a Check whose exemptions apply, or is empty.
	NoDrain bool
	Budgets string

	// ineligible is why a plan omits the cluster.
	ineligible policy.Waiting
	// unpublished is set if the catalog lacks the node image.
	unpublished *fleetv1.Finding
}

// Fleet finds the upgrades of its clusters.
type Fleet struct {
	// To is the version that a user has asked about, or empty. HubFlags are added to printed commands.
	To, HubFlags string

	objects  *model.Snapshot
	members  map[string]*fleetv1.ManagementCluster
	policies map[*fleetv1.WorkloadCluster][]*fleetv1.RolloutPolicy
	plans    map[planKey]map[string]*fleetv1.ClusterUpgrade
	now      time.Time
}

// NewFleet finds the policies that select each cluster.
func NewFleet(o *model.Snapshot, now time.Time) Fleet {
	f := Fleet{
		objects: o, members: model.ByName(o.ManagementClusters), now: now,
		policies: map[*fleetv1.WorkloadCluster][]*fleetv1.RolloutPolicy{}, plans: map[planKey]map[string]*fleetv1.ClusterUpgrade{},
	}
	for _, p := range o.Policies {
		series := f.objects.Series(p)
		clusters := series.Selected()
		if len(p.Spec.PatchedBy) > 0 {
			clusters = model.AwaitingMinorUpgrade(series)
		}
		for _, wc := range clusters {
			if cmp.Or(p.Namespace, wc.Namespace) == wc.Namespace {
				f.policies[wc] = append(f.policies[wc], p)
			}
		}
	}
	return f
}

// Upgrade returns the upgrade of a cluster to To, or else to its next minor version. It has the settings of a policy for that version,
// or else of one that follows releases.
func (f Fleet) Upgrade(wc *fleetv1.WorkloadCluster) Upgrade {
	to := f.To
	if current, err := version.Parse(model.OldestKubelet(wc)); err == nil && to == "" {
		to = current.Minor(1)
	}
	var following *fleetv1.RolloutPolicy
	for _, p := range f.policies[wc] {
		switch target := &p.Spec.Target; {
		case target.Follow == nil && version.Same(target.Version, to):
			return f.upgradeBy(p, wc, to)
		case target.Follow == nil && version.MinorOf(target.Version) == to:
			return f.upgradeBy(p, wc, target.Version)
		case target.Follow == nil:
		case following == nil, len(p.Spec.PatchedBy) > 0 && version.Fits(to, target.Follow.UpTo):
			following = p
		}
	}
	if following != nil {
		return f.upgradeBy(following, wc, to)
	}
	u := model.UpgradeOf(wc.DeepCopy(), f.members[wc.Spec.ManagementCluster], nil, f.now)
	u.Target = forProvider(wc, to)
	u.Declared = model.RepositoryOf(f.objects.Repositories, wc) != nil
	for _, group := range u.Groups { // The next image is unknown, so a fixed one is only a warning.
		if source := group.KubeletSource; source != nil && source.Type != fleetv1.KubeletScript {
			source.Unless = cmp.Or(source.Unless, "the upgrade also changes that image")
		}
	}
	return Upgrade{Upgrade: u, ineligible: whyIneligible(u)}
}

// UpgradeBy returns the upgrade of a cluster to To with the settings of a policy.
func (f Fleet) UpgradeBy(p *fleetv1.RolloutPolicy, wc *fleetv1.WorkloadCluster) Upgrade {
	return f.upgradeBy(p, wc, f.To)
}

// upgradeBy returns the upgrade to a version with the settings of a policy. A minor version stands for its newest release in the catalog.
func (f Fleet) upgradeBy(p *fleetv1.RolloutPolicy, wc *fleetv1.WorkloadCluster, to string) Upgrade {
	series := f.objects.Series(p)
	to = forProvider(wc, cmp.Or(newestRelease(series.Catalog, to), to))
	planned, missing := findings.UpgradeTo(series, wc, to, f.now)
	u := Upgrade{Upgrade: planned, ineligible: whyIneligible(planned), Budgets: f.budgetsOf(p)}
	if cu := f.planOf(series, to)[wc.Name]; cu != nil && len(missing) == 0 {
		if omitted := cu.Spec.Ineligible; omitted != nil {
			u.ineligible = policy.Waiting{Reason: omitted.Reason, Message: omitted.Message}
		} else {
			u.Upgrade = model.UpgradeOf(wc, u.Management, cu, f.now)
		}
	}
	runs := model.OldestKubelet(wc)
	if len(missing) == 0 || series.Catalog == nil || version.Fits(runs, to) || version.LaterMinor(runs, to) {
		return u
	}
	release := to
	if version.OnlyMinor(to) {
		release = "<version>"
	}
	u.unpublished = &fleetv1.Finding{
		Object: "the node image of " + to, Problem: "is not in VersionCatalog " + series.Catalog.Name + " yet", Warning: true,
		Fix: term.ForHub("windlass catalog add "+series.Catalog.Name+" "+release+" -n "+wc.Namespace, f.HubFlags) +
			" --value " + strings.Join(missing, "=… --value ") + "=…",
	}
	return u
}

// forProvider adds the suffix of a cluster's distribution to a version, such as +rke2r1.
func forProvider(wc *fleetv1.WorkloadCluster, to string) string {
	if wc.Status.ControlPlane == nil || version.OnlyMinor(to) {
		return to
	}
	return capi.ProviderOf(wc.Status.ControlPlane.Kind).Version(to)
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

// whyIneligible applies the rules of the planner that hold in any policy.
func whyIneligible(u obstacle.Upgrade) policy.Waiting {
	move := version.Move{Target: u.Target, AllowMinor: true}
	if cp := u.Cluster.ControlPlane; cp != nil {
		move.ControlPlane = kubelets(*cp)
	}
	move.Workers = kubelets(u.Cluster.Pools...)
	if result, err := move.Check(); err != nil || result.Refusal != version.Allowed { // Check reports an unknown version.
		return policy.Waiting{Reason: string(result.Refusal), Message: result.Message}
	}
	target := fleetv1.Target{Version: u.Target, ClusterAPI: cmp.Or(u.ClusterAPI, &fleetv1.ClusterAPITarget{})}
	if u.InPlace || u.Cluster.ControlPlane == nil {
		return policy.Waiting{}
	}
	if version.OnlyMinor(u.Target) {
		target.Version = capi.ProviderOf(u.Cluster.ControlPlane.Kind).Version(u.Target + ".0")
	}
	return model.ReplacementRefusal(u.Cluster, model.Target(target))
}

func kubelets(groups ...fleetv1.OwnerStatus) (all []string) {
	for _, g := range groups {
		for _, kubelet := range g.ByKubelet {
			if kubelet.Name != inventory.Unknown {
				all = append(all, kubelet.Name)
			}
		}
	}
	return all
}
