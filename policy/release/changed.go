// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// A canary soaks on v1.35.6, and its owner upgrades it to v1.35.7. It stays healthy, but its soak would pass a release that it no longer
// runs. This file finds a cluster whose version another client has changed after its upgrade. New workers may join with another patch
// or revision at any time, so a pool is ahead only by its spec, and a node group is behind only if none of its machines has the release.

// versionOf returns the version that is assigned to a node group, or an empty string.
func (a Assignment) versionOf(g NodeGroup) string {
	return policy.First(a.Groups, func(want AssignedGroup) bool { return want.Kind == g.Kind && want.Name == g.Name }).Version
}

// IsOvertakenIn reports whether a node group has got a newer version than those that the upgrade has reached. A channel may have
// installed a later patch than the target, and the provider of a hosted control plane may do so at any time.
func (a Assignment) IsOvertakenIn(g NodeGroup, reached []string) bool {
	target := a.versionOf(g)
	if g.ControlPlane && (target == "" || g.Hosted) {
		return version.LaterMinor(g.Version, target)
	}
	// A version that the cluster had before or got from the upgrade is no change by another client.
	known := slices.Concat(a.From, reached)
	if len(reached) == 0 || !version.OnlyMinor(target) {
		known = append(known, target)
	}
	var current []string
	if g.ControlPlane {
		current = slices.Clone(g.Kubelets)
	}
	if a.WritesVersion && target != "" {
		current = append(current, g.Version)
	}
	return slices.ContainsFunc(current, func(v string) bool {
		return policy.Every(known, func(earlier string) bool { return version.Newer(v, earlier) })
	})
}

// IsUndoneIn reports whether a node group has returned to an earlier version or snap revision than the assigned one.
func (a Assignment) IsUndoneIn(g NodeGroup) bool {
	target := a.versionOf(g)
	if target == "" || len(g.Kubelets) == 0 {
		return false
	}
	isOlder := func(kubelet string) bool { return version.Downgrades(target, kubelet) }
	revisions := a.Revisions.compare(target, []NodeGroup{g})
	hasOlderRevision := revisions.older > 0 && revisions.current == 0
	return hasOlderRevision || policy.Every(g.Kubelets, isOlder)
}
