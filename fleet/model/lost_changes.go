// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/policy/release"
)

// The hub is lost after it has written ami-b to eu-1, and with it the ClusterUpgrade that has recorded ami-a. The new hub resumes the
// upgrade, finds ami-b in the specs, and would have nothing to return to.
//
// This file reconstructs the changes of an upgrade that was lost with its hub, so that the next one can be rolled back. A previous value
// counts only if the hub's copy of a machine template or the catalog confirms it.

// isInterrupted implements release.Workload.Interrupted.
func isInterrupted(wc *fleetv1.WorkloadCluster) bool {
	getsCopy := func(o fleetv1.OwnerStatus) bool {
		return o.Outdated > 0 && o.KubeletSource != nil && o.KubeletSource.PreviousVersion != ""
	}
	s := &wc.Status
	return len(s.Holds)+len(s.PreviousValues) > 0 || getsCopy(value(s.ControlPlane)) || slices.ContainsFunc(s.Pools, getsCopy)
}

// continueLostUpgrade adds the changes that a lost hub has written to a planned upgrade.
func (c *converter) continueLostUpgrade(cu *fleetv1.ClusterUpgrade, t fleetv1.Target) {
	wc := c.clusters()[cu.Spec.WorkloadCluster.Name]
	if !c.state.WasLeftUnfinished(c.workload(wc)) {
		return
	}
	changes := c.withLostChanges(t, wc)
	if len(changes) == 0 {
		return
	}
	cu.Spec.Variables = changes
	cu.Spec.Continues = true
	filled, _ := ClusterTarget(t, wc)
	for _, g := range imageGroups(filled.ClusterAPI, wc) {
		i := slices.IndexFunc(cu.Spec.Owners, func(o fleetv1.UpgradeOwner) bool { return o.Kind+"/"+o.Name == g.ID })
		if i >= 0 && len(g.Written(filled.ClusterAPI.ImageList())) > 0 { // An abort must not return to the image without its version.
			cu.Spec.Owners[i].PreviousVersion = g.Source.PreviousVersion
		}
	}
}

// withLostChanges is VariableChanges including those that a cluster already has. It returns nil unless the cluster is on its way to the
// target, and may return to its previous values. A rollback in Git would need the lost record of the commit.
func (c *converter) withLostChanges(t fleetv1.Target, wc *fleetv1.WorkloadCluster) (changes []fleetv1.VariableChange) {
	w := c.workload(wc)
	if !Method(t.ClusterAPI).Traits().WritesVersion || w.Declared {
		return nil
	}
	if wc.Status.ClusterClass != "" {
		changes = c.lostVariableChanges(t, wc)
	} else {
		changes = withCopiedImages(t, wc, w)
	}
	previous := make([]string, len(changes))
	for i, change := range changes {
		previous[i] = change.From
	}
	if slices.ContainsFunc(previous, nodeimage.IsHidden) || !c.state.MayReturnTo(w, t.Version, previous) { // A hidden one may be blocked.
		return nil
	}
	return changes
}

// lostVariableChanges returns the changes from an earlier publication of the version, if the Cluster has recorded its values.
func (c *converter) lostVariableChanges(t fleetv1.Target, wc *fleetv1.WorkloadCluster) []fleetv1.VariableChange {
	if len(wc.Status.PreviousValues) == 0 || !HasImages(t, wc, false) {
		return nil
	}
	unrecorded := func(back fleetv1.VariableChange) bool {
		return !slices.Contains(wc.Status.PreviousValues, back.Field()+"="+back.To)
	}
	for _, e := range slices.Backward(c.editions(t)) {
		changes := VariableChanges(objectOf(e.Target), wc)
		if len(changes) == 0 || slices.ContainsFunc(changes, unrecorded) {
			continue
		}
		for i, back := range changes {
			changes[i] = fleetv1.VariableChange{VariableRef: back.VariableRef, From: back.To, To: back.From}
		}
		return changes
	}
	return nil
}

// withCopiedImages reconstructs the lost changes of images from the hub's copies of machine templates. An upgrade and a rollback both
// start with the control plane, so a cluster in which only pools have the target is on its way back.
func withCopiedImages(t fleetv1.Target, wc *fleetv1.WorkloadCluster, w *release.Workload) []fleetv1.VariableChange {
	filled, missing := ClusterTarget(t, wc)
	images, groups := filled.ClusterAPI.ImageList(), imageGroups(filled.ClusterAPI, wc)
	pending, err := nodeimage.Changes(images, groups)
	if err != nil || len(missing) > 0 || slices.ContainsFunc(pending, func(c nodeimage.Change) bool { return c.Group.Name == "" }) {
		return nil
	}
	var written []nodeimage.Change
	for _, g := range groups {
		own := g.Written(images)
		if len(own) > 0 && !w.Runs(g.Source.PreviousVersion) {
			return nil // The previous image would be a downgrade.
		}
		written = append(written, own...)
	}
	hasStoppedBetweenGroups := len(pending) > 0 && !isInterrupted(wc) // A rollback of only the pools looks the same.
	if len(written) == 0 || hasStoppedBetweenGroups {
		return nil
	}
	return nodeimage.Recorded(append(written, pending...), len(groups))
}

// canResume implements release.Workload.CanResume.
func (c *converter) canResume(wc *fleetv1.WorkloadCluster) func(release.Target) bool {
	return func(t release.Target) bool { return len(c.withLostChanges(objectOf(t), wc)) > 0 }
}
