// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/version"
)

// A node group goes from one build of v1.35.6 to the next, and its kubelets report the same version before and after. Comparing kubelets
// would count it as upgraded before any machine was replaced. Or a provider that chooses the patch runs v1.35.8 for the target v1.35.6,
// which would look like a downgrade. This file recognizes such parts of a version, which kubelets do not report or a provider ignores.

// ChangesOnlyPatch reports whether node groups run the minor version of a target, and lack its patch.
func ChangesOnlyPatch(groups []NodeGroup, t plan.Target) bool {
	running := Versions(groups, t)
	if !policy.Every(running, func(v string) bool { return version.Fits(v, version.MinorOf(t.Version)) }) {
		return false
	}
	otherSpec := slices.ContainsFunc(groups, func(g NodeGroup) bool { return !version.SpecFits(g.Version, t.Version) })
	return otherSpec || !policy.Every(running, func(v string) bool { return version.Fits(v, t.Version) })
}

// WithoutChosenPatches replaces the later patches that a provider has chosen with the wanted one, so that they are no downgrade.
func WithoutChosenPatches(running []string, want string) []string {
	running = slices.Clone(running)
	for i, v := range running {
		if version.Fits(v, want) {
			running[i] = want
		}
	}
	return running
}

// ChangesOnlyBuild reports whether the version in a spec differs from the wanted one only in its build, such as +rke2r2.
func ChangesOnlyBuild(spec, want string) bool {
	return version.Fits(spec, want) && !version.SpecFits(spec, want)
}

// HidesBuild reports whether the kubelets of a node group would look the same before and after its upgrade to a version.
func (g NodeGroup) HidesBuild(want string) bool {
	withoutBuild := func(kubelet string) bool {
		return version.Same(kubelet, want) && !version.SameDistribution(kubelet, want)
	}
	return ChangesOnlyBuild(g.Version, want) && slices.ContainsFunc(g.Kubelets, withoutBuild)
}

// SkipsRebuild reports whether a version would leave the topology of a cluster stuck after its control plane. Cluster API v1.14 orders
// two builds only if their number is a separate identifier, as in +k0s.1.
func (w *Workload) SkipsRebuild(v string) bool {
	_, build, _ := strings.Cut(v, "+")
	return w.HasClass && len(w.Groups) > 1 && build != "" && !strings.Contains(build, ".") && ChangesOnlyBuild(w.Groups[0].Version, v)
}

// isSkippedRebuild reports whether each cluster that lacks a version skips it.
func (s *State) isSkippedRebuild(v string) bool {
	return slices.ContainsFunc(s.Fleet.Selected(), func(w *Workload) bool { return w.SkipsRebuild(v) }) && !s.Needs(v)
}
