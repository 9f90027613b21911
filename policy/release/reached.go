// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// The upgrade of eu-1 to v1.35.6 fails, and the cluster owner finishes it by hand. The ClusterUpgrade stays Failed, so a report that read
// only its phase would keep asking for a repair that is done. The reverse happens too: an upgrade has succeeded, and the cluster has
// since got a machine with the old version.
//
// This file therefore compares what an upgrade was to install (Assignment) with what the inventory shows now. It also has two smaller
// answers that reports need: whether node groups have their images (ImageStandingOf), and what a release would change in a cluster
// (GainOf).

// Assignment is what an upgrade installs in a cluster.
type Assignment struct {
	Groups []AssignedGroup
	// Revisions is nil unless its values are snap revisions.
	Revisions Revisions
	// WritesVersion means that Cluster API replaces the machines.
	WritesVersion bool
	// From are the kubelet versions at planning, and Machines those of the machines that it has started.
	From, Machines []string
}

// AssignedGroup is a node group in an Assignment. Source is the target of its in-place upgrade.
type AssignedGroup struct{ Kind, Name, Version, Source string }

// IsReachedBy reports whether all machines of the assigned node groups run its version, or a newer one.
func (a Assignment) IsReachedBy(groups []NodeGroup) bool {
	for _, want := range a.Groups {
		lags := func(g NodeGroup) bool { return g.Kind == want.Kind && g.Name == want.Name && !a.isReachedIn(g, want) }
		if slices.ContainsFunc(groups, lags) {
			return false
		}
	}
	// An upgrade without node groups has no target that could be reached.
	return len(a.Groups) > 0
}

// isReachedIn accepts a kubelet version without its source where that is conclusive, because a manual refresh records no source.
func (a Assignment) isReachedIn(g NodeGroup, want AssignedGroup) bool {
	// Two revisions of the snap can have the same kubelet, so the version alone does not tell them apart.
	if a.Revisions.Unverified(want.Version, []NodeGroup{g}) > 0 {
		return false
	}
	refreshed := policy.Every(g.Refreshes, func(last string) bool { return last == want.Source })
	conclusive := refreshed || a.Revisions != nil || a.versionIsConclusive(want.Version)
	return policy.Every(g.Kubelets, func(kubelet string) bool {
		atTarget := conclusive && version.KubeletFits(kubelet, want.Version)
		return atTarget || version.LaterMinor(kubelet, want.Version)
	})
}

// versionIsConclusive reports whether having a version shows that a machine was upgraded. In place, it may have had that one before.
func (a Assignment) versionIsConclusive(v string) bool {
	older := func(kubelet string) bool { return !version.Fits(kubelet, v) }
	switch {
	case a.WritesVersion:
		return true
	case len(a.Machines) == 0:
		// No machine was started. A target such as v1.35 fits every patch, including the one that the cluster already had.
		return !version.OnlyMinor(v)
	}
	// If a machine lacked the version before, only an upgrade explains that all have it now.
	return slices.ContainsFunc(a.From, older) || slices.ContainsFunc(a.Machines, older)
}

// IsCompleteIn adds to IsReachedBy what kubelets do not show after a replacement: the build and the images. included are the node
// groups of its order. A cluster that has moved on from the version v of the rollout needs none of its images.
func (a Assignment) IsCompleteIn(w *Workload, included []NodeGroup, v string, hasValues func() bool) bool {
	reached := a.IsReachedBy(w.Groups)
	if !reached || !a.WritesVersion {
		return reached
	}
	want := a.Groups[0].Version
	lacksBuild := func(g NodeGroup) bool { return ChangesOnlyBuild(g.Version, want) }
	movedOn := version.CompareReleases(w.controlPlane().Version, v) > 0
	return !slices.ContainsFunc(included, lacksBuild) && ImageStandingOf(included, movedOn || hasValues()) == Has
}

// ImageStandingOf reports whether the machines of node groups run their node images, whatever their version. hasValues means that the
// specs of the node groups have those images.
func ImageStandingOf(groups []NodeGroup, hasValues bool) Standing {
	// The inventory counts one outdated machine in any group that is not ready.
	ambiguous := func(g NodeGroup) bool { return g.Outdated == 1 && g.Unready }
	switch {
	case !hasValues:
		return Lacks
	case slices.ContainsFunc(groups, func(g NodeGroup) bool { return g.Outdated > 0 && !ambiguous(g) }):
		return Changing
	case slices.ContainsFunc(groups, ambiguous):
		return Unknown
	}
	return Has
}

// Gain is the most that a release can change in a cluster.
type Gain int

// These are the gains, in ascending order.
const (
	GainsNothing Gain = iota
	GainsValues
	GainsPatch
	GainsMinor
)

// GainOf returns what a version brings to the machines with some kubelets.
func GainOf(v string, kubelets []string, minorUpgrades bool) (gain Gain) {
	for _, kubelet := range kubelets {
		switch {
		case version.LaterMinor(v, kubelet):
			if minorUpgrades {
				return GainsMinor
			}
		case version.Newer(v, kubelet):
			gain = GainsPatch
		case version.Fits(v, kubelet):
			gain = max(gain, GainsValues)
		}
	}
	return gain
}
