// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// replacesNodesWithBlocked reports whether a rollback gives a blocked version or image to a node group in which a ready Node runs
// something else. An abort has no such Node.
func (h *history) replacesNodesWithBlocked(u *seenUpgrade) bool {
	target, named := h.targetOf(u), h.rollouts[u.rollout].Spec.Rollback.NodeGroups
	c := h.env.view(u.server, u.cluster)
	return slices.ContainsFunc(c.groups, func(g *group) bool {
		version, image := target.Version, cmp.Or(c.wantedImage(g, target), g.image())
		if len(named) > 0 {
			i := slices.IndexFunc(named, func(n fleetv1.RollbackNodeGroup) bool { return n.Name == g.object.GetName() })
			if i < 0 {
				return false
			}
			version = named[i].Version
		}
		isReplaced := func(m *unstructured.Unstructured) bool {
			if !g.ready(m) {
				return false
			}
			return CompareVersions(g.node(m).Kubelet, version) > 0 || h.env.nodes[m.GetName()].Image != image
		}
		listed, _ := h.listing(h.policyOf(u), version)
		return blocksImage(listed, image) && slices.ContainsFunc(g.machines, isReplaced)
	})
}

// blocksImage is isBlocked for an image whose name in the catalog is not known.
func blocksImage(listed fleetv1.ListedVersion, image string) bool {
	if listed.Blocked || len(listed.BlockedValues) == 0 {
		return listed.Blocked
	}
	return slices.ContainsFunc(listed.BlockedValues, func(pair string) bool { return strings.HasSuffix(pair, "="+image) })
}
