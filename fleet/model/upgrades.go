// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/util/validation"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// Labels of the objects that the hub creates.
const (
	// PolicyLabel names the RolloutPolicy of a Rollout or ClusterUpgrade.
	PolicyLabel = "fleet.windlass.dev/policy"
	// RolloutLabel and waveLabel name the Rollout and the wave of a ClusterUpgrade.
	RolloutLabel = "fleet.windlass.dev/rollout"
	waveLabel    = "fleet.windlass.dev/wave"
	// ClusterLabel of a ClusterUpgrade or a WorkloadCluster is the name of its Cluster, cut to 63 characters.
	ClusterLabel = "fleet.windlass.dev/cluster"
)

const (
	// noWave is the wave label of a cluster that is not eligible.
	noWave = "none"
	// maxZoneLength is the longest time zone name that a ClusterUpgrade can store.
	maxZoneLength = 64
)

// Committed returns the hub as it will be right after the plan is committed, before any cluster starts.
func Committed(h Hub, p plan.Plan, status fleetv1.RolloutStatus) Hub {
	h.Rollout = h.Rollout.DeepCopy()
	h.Rollout.Status = status
	if h.Rollout.IsRollback() {
		h.Rollout.Status.Plan.KeepsJobs = true
	}
	all := Upgrades(h, p)
	h.Rollout.Status.Artifacts = h.inheritedArtifacts(all)
	for _, cu := range h.ClusterUpgrades {
		if cu.Spec.Rollout.UID != h.Rollout.UID {
			all = append(all, cu)
		}
	}
	h.ClusterUpgrades = all
	return h
}

// Upgrades returns the ClusterUpgrades of a plan in order; those that are not eligible come last.
func Upgrades(h Hub, p plan.Plan) []*fleetv1.ClusterUpgrade {
	c := h.OwnSeries().convert()
	byID, repos := c.clusters(), c.repositories()
	var list []*fleetv1.ClusterUpgrade
	var last int32
	repairs, policyWaves, artifact := c.state.Repairs(c.record(h.Rollout)), h.policyWaves(), artifactNamer(h.Rollout.Spec.Target)
	families := c.series.families(h.Rollout.Spec.Target)
	newUpgrade := func(id, wave string) *fleetv1.ClusterUpgrade {
		cu := upgradeOf(h, repos, c.series.WithPublishedImages(byID[id], h.Rollout.Spec.Target), wave)
		cu.Spec.UsualChanges = families.usualChanges(cu.Spec.Variables)
		cu.Spec.Artifact = artifact(byID[id], cu.Spec.Repository != nil)
		cu.Spec.Lookup = lookupOf(cu, byID[id])
		cu.Spec.Coverage = string(CoverageOf(h.Rollout.Spec.Target, byID[id], policy.Order(cu.Spec.Upgrade.Order)))
		cu.Spec.Failures = int32(repairs.Failures[id])
		return cu
	}
	for _, w := range p.Waves {
		for _, placed := range w.Clusters {
			cu := newUpgrade(placed.ID, w.Name)
			if own := policyWaves[placed.ID]; own != w.Name {
				cu.Spec.PolicyWave = own
			}
			cu.Spec.Canary = w.Canary
			cu.Spec.Position = int32(placed.Position)
			cu.Spec.Recheck = placed.Recheck || repairs.MayBeCorrected(placed.Path)
			cu.Spec.Repair = repairs.Includes(c.upgrade(cu))
			cu.Spec.UnreadyFirst = Traits(cu).InstallsSnap && repairs.FollowsFailure(placed.ID, placed.Path)
			c.continueLostUpgrade(cu, h.Rollout.Spec.Target)
			h.planRollback(cu)
			last = max(last, cu.Spec.Position)
			list = append(list, cu)
		}
	}
	for _, refused := range p.Ineligible {
		cu := newUpgrade(refused.ID, noWave)
		last++
		cu.Spec.Position = last
		cu.Spec.Ineligible = &fleetv1.Ineligible{Reason: refused.Reason, Message: fleetv1.Bound(refused.Message)}
		list = append(list, cu)
	}
	return list
}

// LabelValue cuts the name of an object to the length of a label value.
func LabelValue(name string) string {
	return strings.TrimRight(text.Truncate(name, validation.LabelValueMaxLength, ""), ".-")
}

// upgradeOf returns the ClusterUpgrade of a cluster in a wave.
func upgradeOf(h Hub, repos repositoryIndex, wc *fleetv1.WorkloadCluster, wave string) *fleetv1.ClusterUpgrade {
	ro, settings, repo := h.Rollout, h.Policy.Spec.Settings(), repos.of(wc)
	target, _ := storableTarget(ro.Spec.Target, wc, repo != nil) // Only an ineligible cluster lacks valid values.
	cu := &fleetv1.ClusterUpgrade{
		Namespace: ro.Namespace, Name: ro.Name + "-" + wc.Name[strings.LastIndex(wc.Name, "-")+1:],
		Labels: map[string]string{
			RolloutLabel: ro.Name, waveLabel: wave, PolicyLabel: ro.Spec.Policy.Name,
			ClusterLabel: LabelValue(wc.Spec.Cluster.Name),
		},
		Annotations: fleetv1.NotPruned(),
		Spec: fleetv1.ClusterUpgradeSpec{
			Rollout:           fleetv1.LocalRef{Name: ro.Name, UID: ro.UID},
			WorkloadCluster:   fleetv1.LocalRef{Name: wc.Name, UID: wc.UID},
			ManagementCluster: wc.Spec.ManagementCluster, Cluster: wc.Spec.Cluster,
			Wave: wave, Upgrade: settings, Intent: fleetv1.IntentWait, ClusterAPI: target.ClusterAPI, LaterSteps: laterSteps(h, wc, repo != nil, target),
			Variables: VariableChanges(target, wc), Repository: upgradeRepository(ro.Spec.Target, wc, repo), Snap: snapTarget(ro.Spec.Target, wc),
		},
	}
	if zone := Zone(wc, h.Members[wc.Spec.ManagementCluster]); len(zone) <= maxZoneLength {
		cu.Spec.TimeZone = zone
	}
	var kubelets []string
	for i, o := range NodeGroupsOf(wc, policy.Order(settings.Order)) {
		kubelets = append(kubelets, names(o.ByKubelet)...)
		role := fleetv1.RoleWorkers
		if i == 0 && settings.Order != fleetv1.OrderWorkersOnly {
			role = fleetv1.RoleControlPlane
		}
		planned := fleetv1.UpgradeOwner{Kind: o.Kind, Name: o.Name, Role: role, Target: Text(target), Version: target.Version}
		if repo == nil && getsTemplate(target, wc, o) {
			planned.PreviousTemplate = o.MachineTemplate
		}
		if repo == nil && wc.Status.ClusterClass == "" && Traits(cu).WritesVersion {
			planned.PreviousVersion = o.Version
		}
		cu.Spec.Owners = append(cu.Spec.Owners, planned)
	}
	cu.Spec.From = Versions(kubelets)
	if cp := wc.Status.ControlPlane; len(cu.Spec.From) == 0 && cp != nil && Traits(cu).WritesVersion {
		// No Machine reports its kubelet. Without a version, a minor upgrade would get no record, and count as a patch.
		cu.Spec.From = Versions([]string{cp.Version})
	}
	cu.Spec.Upgrade.Drain = h.Policy.Spec.DrainOf(wc, plainTarget(ro.Spec.Target).RaisesMinorOf(kubelets))
	return cu
}

// lookupOf returns spec.lookup of a ClusterUpgrade. An in-place upgrade boots no image.
func lookupOf(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) string {
	if !Traits(cu).WritesVersion {
		return ""
	}
	var lookups []string
	for _, o := range NodeGroupsOf(wc, policy.Order(cu.Spec.Upgrade.Order)) {
		lookups = append(lookups, nodeimage.Lookup(o.KubeletSource))
	}
	return fleetv1.BoundTo(fleetv1.MaxText, policy.JoinLookups(lookups))
}

// Versions returns the different versions among those that machines report, oldest first, up to a limit.
func Versions(kubelets []string) []string {
	var known []version.Version
	for _, text := range kubelets {
		if v, err := version.Parse(text); err == nil {
			known = append(known, v)
		}
	}
	slices.SortStableFunc(known, version.Version.Compare)
	var list []string
	for _, v := range known {
		if !slices.Contains(list, v.String()) && len(list) < fleetv1.MaxClusterVersions {
			list = append(list, v.String())
		}
	}
	return list
}

// OwnUpgrades returns the ClusterUpgrades of the Rollout, in a new slice.
func OwnUpgrades(h Hub) []*fleetv1.ClusterUpgrade {
	return slices.DeleteFunc(slices.Clone(h.ClusterUpgrades), func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.Rollout.UID != h.Rollout.UID })
}

// laterSteps returns the ClusterClasses and templates of the steps after that of a Rollout, if their values are known.
func laterSteps(h Hub, wc *fleetv1.WorkloadCluster, declared bool, own fleetv1.Target) (later []fleetv1.ClusterAPITarget) {
	t := h.Policy.Spec.Target
	if own.MinorUpgrade != fleetv1.MinorUpgradeAllow {
		return nil
	}
	for _, v := range release.LaterMinors(t.Versions, own.Version) {
		next, known := storableTarget(withValues(t.ForVersion(v), h.Catalog), wc, declared)
		if known && !equality.Semantic.DeepEqual(next.ClusterAPI, own.ClusterAPI) {
			later = append(later, *next.ClusterAPI)
		}
	}
	return later
}
