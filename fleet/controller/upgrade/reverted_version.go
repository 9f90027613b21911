// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// A suspended Kustomization applies the commit that its source has fetched when it is resumed, although the branch may have the revert by
// then. The control plane would be upgraded outside its window, and downgraded a minute later. Before it reverts a commit, the hub
// therefore tells the guard to refuse that version. The record stays until the tool has applied the revert, or the target is wanted again.

// revertedVersion keeps that record.
type revertedVersion struct{ *clusterSnapshot }

// wanted returns the value of fleetv1.RevertedVersionAnnotation. decided is false if this upgrade leaves it as it is.
func (s revertedVersion) wanted(step cluster.Step) (v string, decided bool) {
	c, stored := s.Observation.Replacement.Commit, s.Object.Status.Commit
	switch {
	case c == nil, s.Object.Spec.Repository == nil, !s.reach.Access:
		return "", false
	case step.Action == cluster.RevertCommit:
		return s.Groups[0].Version, s.reach.guarded && s.State.Lacks(s.Groups[0].Version)
	case c.Own.Hash != "":
		return "", c.Revert == cluster.RevertApplied
	case stored != nil && stored.Revert != nil: // The revert is being pushed, unless it is no longer allowed.
		return "", !c.Own.Pushing && (!c.Own.Enabled || c.Own.Refusal != "" || c.Own.Arrived != "")
	}
	return "", step.Action == cluster.PushCommit || step.Action == cluster.ProposeCommit || Committer().HasTarget(s.Upgrade)
}

// record updates one object from which Cluster API takes a version, and reports whether there was one to update.
func (s revertedVersion) record(ctx context.Context, step cluster.Step) (wrote bool, err error) {
	reverted, decided := s.wanted(step)
	if !decided {
		return false, nil
	}
	var objects []drive.NodeGroup
	for _, g := range s.State.Groups {
		objects = append(objects, drive.NodeGroup{Meta: g.Meta, GVK: g.GVK})
	}
	if c := s.State.Cluster; c.Class != "" {
		objects = []drive.NodeGroup{{Meta: c.Meta, GVK: s.Writer.Kinds.Cluster}}
	}
	for _, o := range objects {
		if o.Annotations[fleetv1.RevertedVersionAnnotation] != reverted {
			return true, drive.RecordVersion(ctx, s.Writer, o, fleetv1.RevertedVersionAnnotation, reverted)
		}
	}
	return false, nil
}
