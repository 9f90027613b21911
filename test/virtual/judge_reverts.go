// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// observeRevert records that another client has given a node group an earlier version or image than a successful upgrade has.
// Its first call after the success, which is that for the ClusterUpgrade, finds the specs of the upgrade.
func (h *history) observeRevert(o client.Object) {
	switch o := o.(type) {
	case *fleetv1.ClusterUpgrade:
	case *unstructured.Unstructured:
		if o.GetKind() == "Machine" || o.GetKind() == instanceKind {
			return
		}
	default:
		return
	}
	for _, u := range h.upgrades {
		isRunning := h.rollouts[u.rollout] != nil && h.rollouts[u.rollout].Status.EndedAt == nil
		if isRunning && u.phase == fleetv1.UpgradeSucceeded && u.changed && u.revertedAt.IsZero() && h.hasGoneBack(u) {
			u.revertedAt = h.env.Clock.Now()
		}
	}
}

func (h *history) hasGoneBack(u *seenUpgrade) bool {
	target := h.rollouts[u.rollout].Spec.Target
	cluster := h.env.Object(u.server, "Cluster", u.cluster)
	if target.ClusterAPI == nil || cluster == nil || cluster.GetUID() != u.clusterUID || cluster.GetAnnotations()[claimKey] != "" || u.undone {
		return false
	}
	if u.specsAfter == nil {
		u.specsAfter = map[string]nodeSpec{}
	}
	return slices.ContainsFunc(h.env.groupsOf(key{u.server, "Cluster", ClusterNamespace, u.cluster}), func(g *group) bool {
		now := nodeSpec{version: g.version(), image: h.env.imageOf(u.server, g.template())}
		if image, patched := h.env.topologyImage(u.server, cluster, g.object.GetName()); patched {
			now.image = image
		}
		after, found := u.specsAfter[g.object.GetName()]
		if !found {
			u.specsAfter[g.object.GetName()] = now
			return false
		}
		return CompareVersions(now.version, after.version) < 0 || now.image != after.image && h.hadImageBefore(u, now.image)
	})
}

// hadImageBefore reports whether a cluster had an image before an upgrade, or before an earlier one that has changed it.
func (h *history) hadImageBefore(u *seenUpgrade, image string) bool {
	return slices.ContainsFunc(h.upgrades[:slices.Index(h.upgrades, u)+1], func(earlier *seenUpgrade) bool {
		return earlier.clusterUID == u.clusterUID && earlier.changed && slices.Contains(earlier.imagesBefore, image)
	})
}

// observeOverwrite ends the soak of the witnesses of other policies, whose image an upgrade replaces with another of the same version.
func (h *history) observeOverwrite(later *seenUpgrade) {
	rival := h.rollouts[later.rollout]
	for _, u := range h.upgrades {
		own := h.rollouts[u.rollout]
		if own == nil || rival == nil || own.Status.EndedAt != nil || u.clusterUID != later.clusterUID || u.artifact == later.artifact {
			continue
		}
		isRival := own.Spec.Policy.UID != rival.Spec.Policy.UID && own.Spec.Target.Version == rival.Spec.Target.Version && !h.isRollback(later)
		soaks := h.isWitness(u) && u.phase == fleetv1.UpgradeSucceeded && u.revertedAt.IsZero()
		if isRival && soaks && own.Spec.Target.ClusterAPI != nil {
			u.revertedAt = h.env.Clock.Now()
		}
	}
}
