// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/version"
)

// A cluster has v1.35.6 in its specs, but its node image was built with the kubelet v1.34.9. Going by its kubelets, a policy would take
// it for a cluster of v1.34, and offer it the releases of that minor version. The cluster therefore counts with the version that was
// written to it, so that it gets the corrected image. This file also finds the cases in which the hub must not replace such machines,
// because that would downgrade a control plane or skip a minor version.

// followsSpec is false where a provider or an in-place upgrade may change the kubelets without the spec.
func (g NodeGroup) followsSpec() bool {
	return !g.Hosted && g.Snap == nil && len(withoutUnreported(g.Refreshes)) == 0 && MinorNumber(g.Version) >= 0
}

// strays reports whether a kubelet has another minor version than the spec of its node group.
func (g NodeGroup) strays(kubelet string) bool {
	return MinorNumber(kubelet) >= 0 && !SameMinor(kubelet, g.Version) && g.followsSpec()
}

// writtenKubelets returns the kubelet versions of a node group. A kubelet from a wrong image counts with the version in the spec.
func (g NodeGroup) writtenKubelets() []string {
	all := slices.Clone(g.Kubelets)
	for i, kubelet := range all {
		if g.strays(kubelet) {
			all[i] = g.Version
		}
	}
	return all
}

// VersionsFor returns the versions by which a plan judges the control plane and the workers.
func (w *Workload) VersionsFor(t plan.Target) (controlPlane, workers []string) {
	groups := w.Groups
	if t.Traits().WritesVersion && slices.ContainsFunc(groups, NodeGroup.hasStrays) {
		groups = slices.Clone(groups)
		for i, g := range groups {
			groups[i].Kubelets = w.plannedKubelets(g, t.Version)
		}
	}
	planned := Workload{Groups: groups}
	return Versions(planned.Included(policy.ControlPlaneOnly), t), Versions(planned.Included(policy.WorkersOnly), t)
}

func (g NodeGroup) hasStrays() bool { return slices.ContainsFunc(g.Kubelets, g.strays) }

// plannedKubelets returns the versions by which the planner judges a node group: those that were written to it, and those of a wrong image
// that the upgrade to want cannot correct. A newer one in the control plane would determine the step of its cluster, so wrongImageRefusal
// reports that instead.
func (w *Workload) plannedKubelets(g NodeGroup, want string) []string {
	all := g.writtenKubelets()
	for _, kubelet := range g.Kubelets {
		refused := g.ControlPlane && version.LaterMinor(kubelet, g.Version)
		if g.strays(kubelet) && !refused && !w.corrects(g, kubelet, want) {
			all = append(all, kubelet)
		}
	}
	return all
}

// corrects reports whether an upgrade to a version may replace a machine whose kubelet strays (invariant "Version safety").
func (w *Workload) corrects(g NodeGroup, kubelet, want string) bool {
	switch behind := MinorNumber(g.Version) - MinorNumber(kubelet); {
	case !SameMinor(g.Version, want):
		return false
	case g.ControlPlane:
		return behind == 1
	case behind > 0:
		return behind <= version.MaxWorkerLag
	}
	// A worker that is ahead of its control plane is not supported. It gets the version that its spec already has.
	ahead := MinorNumber(kubelet) > newestMinor(w.controlPlane().Kubelets)
	return ahead && g.Kind != "MachinePool" && version.Same(g.Version, want)
}

// wrongImageRefusal has a reason if only the owner of a cluster can correct the image of its control plane.
func (w *Workload) wrongImageRefusal(t Target, order policy.Order) policy.Waiting {
	g := w.controlPlane()
	if !t.writesVersion() || order == policy.WorkersOnly {
		return policy.Waiting{}
	}
	const message = "%s/%s has version %s but runs kubelet %s, and the hub %s: give all node groups of the cluster an image of %[3]s yourself"
	for _, kubelet := range g.Kubelets {
		switch {
		case !g.strays(kubelet):
		case version.LaterMinor(kubelet, g.Version) && version.Newer(kubelet, t.Version):
			return refusal(policy.ReasonDowngrade, message+", or set their version to %[4]s",
				g.Kind, g.Name, g.Version, kubelet, "downgrades no control plane")
		case MinorNumber(g.Version)-MinorNumber(kubelet) > 1:
			return refusal(policy.ReasonSkewTooWide, message, g.Kind, g.Name, g.Version, kubelet, "skips no minor version")
		}
	}
	return policy.Waiting{}
}
