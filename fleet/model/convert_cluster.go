// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// workload converts a cluster of the inventory.
func (c *converter) workload(wc *fleetv1.WorkloadCluster) *release.Workload {
	if w := c.workloads[wc]; w != nil {
		return w
	}
	w := machinesOf(wc)
	for i := range w.Groups {
		w.Groups[i].Pool = nodeimage.PoolOf(wc.Spec.Cluster.Name, w.Groups[i].Kind, w.Groups[i].Name)
	}
	w.ID = wc.Name
	w.UID = string(wc.UID)
	w.Path = wc.Path()
	w.CreatedAt = wc.CreationTimestamp.Time
	w.ObservedAt = fleetv1.Instant(wc.Status.ObservedTime)
	w.HasClass = wc.Status.ClusterClass != ""
	w.Declared = c.repositories().of(wc) != nil
	w.RollsBackPatches = value(c.series.Members[wc.Spec.ManagementCluster]).Spec.RollbackPatches
	w.Ready = meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.HealthyCondition)
	w.Health, w.HealthSince = health(wc, c.series.Members[wc.Spec.ManagementCluster])
	w.Deleting = wc.Status.Deleting
	w.Changing = wc.Status.Changing
	w.LeftBroken = brokenBy(wc, c.series.ClusterUpgrades) != nil
	w.Unsupported = wc.Status.Unsupported != ""
	w.Claimed = wc.Status.ClaimedBy != ""
	w.Held = len(wc.Status.Holds) > 0
	if v := wc.Status.Verified; v.WentBack() {
		w.RevertedAt = v.Revert.Time.Time
	}
	if stored.LeftAlone(&wc.Status, w.Declared) {
		w.LeftAlone = wc.Status.Verified.Artifact
	}
	w.VerifiedArtifact = value(wc.Status.Verified).Artifact
	w.HasNewImage = func() bool { return hasNewImage(wc, c.series.ClusterUpgrades) }
	w.Unchecked = unchecked(wc, c.series.Policy.Spec.ChecksOf(nil, c.series.Checks))
	w.Failures = failuresOf(wc, wc.Status.FailedArtifacts)
	w.MinorUpgrade = minorUpgradeOf(wc.Status.MinorUpgrade)
	w.Interrupted = isInterrupted(wc)
	w.CanResume = c.canResume(wc)
	w.Images = func() []release.Image { return imagesOf(wc) }
	w.ImageText = func() string { return imageText(wc) }
	c.workloads[wc] = w
	return w
}

func (c *converter) workloadsOf(clusters []*fleetv1.WorkloadCluster) []*release.Workload {
	all := make([]*release.Workload, len(clusters))
	for i, wc := range clusters {
		all[i] = c.workload(wc)
	}
	return all
}

// machinesOf converts only the node groups and the architectures of a cluster.
func machinesOf(wc *fleetv1.WorkloadCluster) *release.Workload {
	w := &release.Workload{Groups: make([]release.NodeGroup, 0, 1+len(wc.Status.Pools))}
	if cp := wc.Status.ControlPlane; cp != nil {
		w.Groups = append(w.Groups, groupOf(cp))
		w.Groups[0].ControlPlane = true
		w.Architectures = architecturesOf(wc)
	}
	for i := range wc.Status.Pools {
		w.Groups = append(w.Groups, groupOf(&wc.Status.Pools[i]))
	}
	return w
}

func groupsOf(groups []fleetv1.OwnerStatus) []release.NodeGroup {
	all := make([]release.NodeGroup, len(groups))
	for i := range groups {
		all[i] = groupOf(&groups[i])
	}
	return all
}

func groupOf(o *fleetv1.OwnerStatus) release.NodeGroup {
	g := release.NodeGroup{
		Kind: o.Kind, Name: o.Name, Version: o.Version, Template: o.MachineTemplate, Replicas: int(o.Replicas), Outdated: int(o.Outdated),
		Incomplete: lacksMachines(*o), Ready: int(o.Ready), Unready: o.Ready < o.Replicas, Versionless: reportsNoVersions(*o),
		Hosted: o.Hosted, ChoosesPatch: o.Hosted && capi.ProviderOf(o.Kind).ChoosesPatch,
		Kubelets: names(o.ByKubelet), Refreshes: names(o.ByRelease),
	}
	if s := o.Snap; s != nil {
		g.Snap = &release.Snap{Installs: s.Installs, Held: s.Hold == fleetv1.SnapHeld, Unheld: s.Hold == fleetv1.SnapNotHeld, NodesRead: s.NodesRead}
		for _, r := range s.Revisions {
			g.Snap.Revisions = append(g.Snap.Revisions, release.RevisionCount{Architecture: r.Architecture, Revision: r.Revision, Machines: int(r.Machines)})
		}
	}
	return g
}

// architecturesOf returns the distinct architectures of a cluster with a control plane.
func architecturesOf(wc *fleetv1.WorkloadCluster) []string {
	all := names(wc.Status.ControlPlane.ByArchitecture)
	for _, pool := range wc.Status.Pools {
		all = append(all, names(pool.ByArchitecture)...)
	}
	return distinct(all)
}

// lacksMachines reports whether machines of a node group do not exist yet, so that their version is unknown. The conditions of a paused
// Cluster do not show that. A provider decides the size of a hosted control plane, and may decide that of a MachinePool.
func lacksMachines(o fleetv1.OwnerStatus) bool {
	missing := o.Replicas
	for _, kubelet := range o.ByKubelet {
		missing -= kubelet.Count
	}
	return missing > 0 && !o.Hosted && o.Kind != "MachinePool"
}

// reportsNoVersions reports whether a node group is a MachinePool with neither versions nor Machines, which are counted
// by architecture.
func reportsNoVersions(o fleetv1.OwnerStatus) bool {
	return o.Kind == capi.MachinePoolKind && len(o.ByArchitecture) == 0 && len(o.ByKubelet) == 1 && o.ByKubelet[0].Name == unknown
}

// unchecked reports whether a cluster has not passed the checks after its last upgrade, and a policy has such checks.
func unchecked(wc *fleetv1.WorkloadCluster, rules []fleetv1.PolicyCheck) bool {
	_, marked := wc.Annotations[fleetv1.UncheckedAnnotation]
	return marked && slices.ContainsFunc(rules, func(r fleetv1.PolicyCheck) bool { return stored.ChecksAfterUpgrade(r.At) })
}

// imagesOf implements release.Workload.Images.
func imagesOf(wc *fleetv1.WorkloadCluster) (all []release.Image) {
	if wc.Status.ClusterClass != "" {
		for _, v := range wc.Status.Variables {
			all = append(all, release.Image{Field: v.Field(), Pool: v.Pool, Value: v.Value})
		}
		return all
	}
	for _, g := range nodeimage.Groups(wc.Spec.Cluster.Name, &wc.Status) {
		for _, f := range g.Source.Images {
			all = append(all, release.Image{Field: f.Field, Pool: g.Pool, Value: f.Value})
		}
	}
	return all
}

// imageText implements release.Workload.ImageText.
func imageText(wc *fleetv1.WorkloadCluster) string {
	names := []string{wc.Status.ClusterClass, wc.Annotations[fleetv1.CommittedValuesAnnotation]}
	for _, v := range wc.Status.Variables {
		names = append(names, v.Value)
	}
	for _, o := range NodeGroupsOf(wc, policy.ControlPlaneFirst) {
		names = append(names, o.MachineTemplate)
		for _, f := range value(o.KubeletSource).Images {
			names = append(names, f.Value)
		}
	}
	return strings.Join(names, "\n")
}

// AffectsRollout reports whether a change of a WorkloadCluster can change a decision. Most changes only update probes
// and times.
func AffectsRollout(before, after *fleetv1.WorkloadCluster) bool {
	a, b := &before.Status, &after.Status
	return !maps.Equal(before.Labels, after.Labels) || a.TimeZone != b.TimeZone || a.Unsupported != b.Unsupported ||
		a.DeclaredBy.UndoesWrites() != b.DeclaredBy.UndoesWrites() || a.ClusterClass != b.ClusterClass || !slices.Equal(a.Variables, b.Variables) ||
		!isSameHost(a, b) || (a.ObservedTime == nil) != (b.ObservedTime == nil) ||
		before.Annotations[fleetv1.CommittedValuesAnnotation] != after.Annotations[fleetv1.CommittedValuesAnnotation] ||
		healthOf(before) != healthOf(after) || a.ClaimedBy != "" && b.ClaimedBy == "" ||
		a.Changing != b.Changing || !hasSameMachines(a, b)
}

// hasSameMachines compares the node groups, the measured times of their machines, and the record of their minor upgrade.
func hasSameMachines(a, b *fleetv1.WorkloadClusterStatus) bool {
	same := equality.Semantic.DeepEqual
	return same(a.ControlPlane, b.ControlPlane) && same(a.Pools, b.Pools) && same(a.Durations, b.Durations) && same(a.Replacements, b.Replacements) &&
		same(a.MinorUpgrade, b.MinorUpgrade)
}

// healthOf returns the statuses of the conditions Healthy, Stable and Paused.
func healthOf(wc *fleetv1.WorkloadCluster) (all [3]metav1.ConditionStatus) {
	for i, kind := range [...]string{fleetv1.HealthyCondition, fleetv1.StableCondition, fleetv1.PausedCondition} {
		all[i] = cmp.Or(value(meta.FindStatusCondition(wc.Status.Conditions, kind)).Status, metav1.ConditionUnknown)
	}
	return all
}
