// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// A cluster may have the new version in its specs while a machine is still joining, so "does it have the release?" has four answers. A
// new plan omits only a healthy cluster that Has it. A finished rollout counts a cluster as behind if it Lacks the release; if it is
// Changing, after an unfinished upgrade or while machines are outdated; and if it is Unknown, only after an unfinished upgrade in place.

// Standing is the answer to "does this cluster have the release?". Health is no part of it.
type Standing string

// These are the standings, in order of precedence.
const (
	// Lacks means that a spec, a value, a kubelet or a snap is known to differ from the release.
	Lacks Standing = "Lacks"
	// Changing means that a machine has no Node yet, or that Cluster API may still replace one.
	Changing Standing = "Changing"
	// Unknown means that the inventory cannot confirm the release for some machines, such as those of an unknown snap revision.
	Unknown Standing = "Unknown"
	// Has means that every machine is known to run the release, or a later patch.
	Has Standing = "Has"
)

// StandingOf compares the node groups of a cluster with a target. hasValues reports whether their specs have its images. That is
// costly, so it is called only if the versions fit.
func StandingOf(groups []NodeGroup, t Target, hasValues func() bool) Standing {
	switch {
	case slices.ContainsFunc(groups, t.lacksVersion), t.installsSnap() && t.lacksSnap(groups), !hasValues():
		return Lacks
	case slices.ContainsFunc(groups, t.isChanging):
		return Changing
	case !t.isConfirmed(groups):
		return Unknown
	}
	return Has
}

// standing reports whether a cluster has a release, in the node groups that the policy upgrades.
func (s *State) standing(w *Workload, t Target) Standing {
	return StandingOf(w.Included(s.Settings.Order), t, func() bool { return t.Resolver.Installed(w) })
}

// IsMetBy reports whether a kubelet has the version of the target, or a later patch.
func (t Target) IsMetBy(kubelet string) bool { return version.Fits(kubelet, t.Version) }

// RaisesMinorOf reports whether the target is a minor upgrade for some kubelets. A patch is none, even for a new worker that has joined
// with an earlier minor version.
func (t Target) RaisesMinorOf(kubelets []string) bool {
	return t.Plan.MinorUpgrade && slices.ContainsFunc(kubelets, func(kubelet string) bool { return version.LaterMinor(t.Version, kubelet) })
}

func (t Target) lacksVersion(g NodeGroup) bool {
	kubelets := withoutUnreported(g.Kubelets)
	if !policy.Every(kubelets, t.IsMetBy) {
		return true
	}
	if !t.writesVersion() {
		return false
	}
	// A release channel of the provider may have upgraded a hosted control plane.
	ahead := g.Hosted && policy.Every(kubelets, func(kubelet string) bool { return version.Newer(kubelet, t.Version) })
	hasSpec := ahead || version.SpecFits(g.Version, t.Version)
	return g.Versionless || !hasSpec
}

func (t Target) isChanging(g NodeGroup) bool {
	replacing := t.writesVersion() && g.Outdated > 0
	return replacing || slices.Contains(g.Kubelets, Unreported)
}

// isConfirmed is false with refreshedAfter, since the inventory does not record when a machine was refreshed.
func (t Target) isConfirmed(groups []NodeGroup) bool {
	for _, g := range groups {
		hasBuild := policy.Every(g.Kubelets, func(kubelet string) bool { return version.KubeletFits(kubelet, t.Version) })
		hasSnap := !t.installsSnap() || t.runsSnap(g)
		if !hasBuild || !hasSnap {
			return false
		}
	}
	return t.Plan.RefreshedAfter.IsZero() && t.Revisions.Unverified(t.Version, groups) == 0
}
