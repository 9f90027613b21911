// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// The canary has a GPU pool without machines, and the policy gives such pools an image of their own. No machine of the canary boots that
// image, so its pass must not clear it for other clusters. This file names the kinds of machines in a cluster (policy.Coverage).

// CoverageOf returns the kinds of machines that a target reaches in a cluster now. Node groups are of one kind if they have the same role,
// and get their image or revision from the same source.
func CoverageOf(t fleetv1.Target, wc *fleetv1.WorkloadCluster, order policy.Order) policy.Coverage {
	var kinds []string
	for _, group := range NodeGroupsOf(wc, order) {
		if hasMachines(group) {
			kinds = append(kinds, kindsIn(t, wc, group)...)
		}
	}
	return policy.Coverage(fleetv1.BoundTo(fleetv1.MaxCoverage, string(policy.NewCoverage(kinds))))
}

// hasMachines also counts the machines of a pool whose provider decides its size.
func hasMachines(group fleetv1.OwnerStatus) bool {
	return group.Replicas > 0 || group.Hosted || group.Kind == capi.MachinePoolKind && group.Ready > 0
}

func kindsIn(t fleetv1.Target, wc *fleetv1.WorkloadCluster, group fleetv1.OwnerStatus) []string {
	kind := "workers"
	if cp := wc.Status.ControlPlane; cp != nil && cp.Kind == group.Kind && cp.Name == group.Name {
		kind = "the control plane"
	} else if pool := poolWithOwnImage(t.ClusterAPI, wc, group); pool != "" {
		kind = "pool " + pool
	}
	if Target(t).Traits().WritesVersion {
		if source := imageSource(t.ClusterAPI, wc, group); source != "" {
			kind += " (" + source + ")"
		}
		return []string{kind}
	}
	// The artifact of a cluster with one architecture names that revision alone.
	if t.Snap() == nil || len(snapArchitecturesOf(wc)) < 2 {
		return []string{kind}
	}
	var kinds []string
	for _, architecture := range names(group.ByArchitecture) {
		if architecture != unknown {
			kinds = append(kinds, kind+" ("+architecture+")")
		}
	}
	return kinds
}

// poolWithOwnImage returns the name by which a target gives a pool another image than the other workers, or an empty string.
func poolWithOwnImage(t *fleetv1.ClusterAPITarget, wc *fleetv1.WorkloadCluster, pool fleetv1.OwnerStatus) string {
	for _, v := range t.VariableList() {
		isOverride := func(own fleetv1.ClusterVariable) bool {
			return own.Field() == v.Field() && own.Pool == pool.TopologyName
		}
		isOwn := v.Pool == pool.TopologyName || v.Pool == "" && strings.Contains(v.Value, "${pool}")
		if pool.TopologyName != "" && isOwn && slices.ContainsFunc(wc.Status.Variables, isOverride) {
			return pool.TopologyName
		}
	}
	group := nodeimage.NewGroup(wc.Spec.Cluster.Name, pool.Kind, pool.Name, pool.KubeletSource)
	for _, image := range t.ImageList() {
		isOwn := image.Pool != "" || strings.Contains(image.Value, "${pool}")
		if wc.Status.ClusterClass == "" && isOwn && group.Uses(image) {
			return group.Pool
		}
	}
	return ""
}

// imageSource tells a node group from the others of its cluster, if those find their images in another way. Otherwise it is empty, since
// the artifact and its lookup are the same for all.
func imageSource(t *fleetv1.ClusterAPITarget, wc *fleetv1.WorkloadCluster, group fleetv1.OwnerStatus) string {
	sourceOf := func(o fleetv1.OwnerStatus) string {
		own := nodeimage.NewGroup(wc.Spec.Cluster.Name, o.Kind, o.Name, o.KubeletSource)
		byKind := policy.First(t.ImageList(), func(image fleetv1.TemplateImage) bool { return image.Kind != "" && own.Uses(image) })
		return cmp.Or(byKind.Kind, nodeimage.Lookup(o.KubeletSource))
	}
	own := sourceOf(group)
	differs := func(other fleetv1.OwnerStatus) bool {
		source := sourceOf(other)
		return source != "" && source != own
	}
	if own == "" || !slices.ContainsFunc(NodeGroupsOf(wc, policy.ControlPlaneFirst), differs) {
		return ""
	}
	return own
}

// awaitsStart reports whether an upgrade has no slot, has not ended, and has done nothing to its cluster.
func awaitsStart(cu *fleetv1.ClusterUpgrade) bool {
	phase := policy.ClusterPhase(cu.Status.Phase)
	isOpen := !phase.Ended() || phase == policy.Deferred
	isUntouched := !cu.Status.Claimed && cu.Status.Commit == nil && !stored.FirstWrite(&cu.Status).Started()
	return isOpen && isUntouched && !InFlight(cu)
}

// currentCoverage returns the coverage of an upgrade. That follows the cluster, which may be nil, until the start.
func currentCoverage(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) policy.Coverage {
	if wc == nil || !awaitsStart(cu) {
		return policy.Coverage(cu.Spec.Coverage)
	}
	return CoverageOf(ro.Spec.Target, wc, policy.Order(cu.Spec.Upgrade.Order))
}

// WithCoverage returns a spec with the coverage that a decision has used. One that starts its cluster also gets the active pools.
func WithCoverage(spec fleetv1.ClusterUpgradeSpec, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster, c *policy.Cluster) fleetv1.ClusterUpgradeSpec {
	spec.Coverage = string(c.Coverage)
	if wc == nil || spec.Intent == fleetv1.IntentWait || !awaitsStart(cu) {
		return spec
	}
	spec.ActivePools = nil
	for _, pool := range wc.Status.Pools {
		if hasMachines(pool) {
			spec.ActivePools = append(spec.ActivePools, pool.Name)
		}
	}
	return spec
}

// EmptyPool returns the active pool of an upgrade that has been empty for longest, and when the last one got its machines back. wc may be nil.
func EmptyPool(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) (empty policy.EmptyPool, refilledAt time.Time) {
	if wc == nil {
		return empty, refilledAt
	}
	for i := range wc.Status.Pools {
		pool := &wc.Status.Pools[i]
		if !slices.Contains(cu.Spec.ActivePools, pool.Name) {
			continue
		}
		if since := fleetv1.Instant(pool.EmptySince); !since.IsZero() && (empty.Name == "" || since.Before(empty.Since)) {
			empty = policy.EmptyPool{Name: pool.Name, Since: since}
		}
		refilledAt = policy.Later(refilledAt, fleetv1.Instant(pool.RefilledAt))
	}
	return empty, refilledAt
}

// applyEmptyPools pauses the soak of a cluster while a pool is empty. The time without machines does not count afterwards.
func applyEmptyPools(c *policy.Cluster, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) {
	empty, refilledAt := EmptyPool(cu, wc)
	c.EmptyPool = empty
	if c.Health == policy.Healthy {
		c.HealthSince = policy.Later(c.HealthSince, refilledAt)
	}
}

// kindsOf implements release.Follower.Kinds.
func (s Snapshot) kindsOf(p *fleetv1.RolloutPolicy) func(version string) []string {
	return func(v string) (kinds []string) {
		series := s.Series(p)
		target := series.Target(v)
		for _, wc := range series.Selected() {
			if release.SameMinor(OldestKubelet(wc), v) {
				kinds = append(kinds, CoverageOf(target, wc, policy.Order(p.Spec.Settings().Order)).Kinds()...)
			}
		}
		return kinds
	}
}
