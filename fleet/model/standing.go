// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// This file asks policy/release about one cluster or one catalog, for reports.

// Reached reports whether the inventory has all machines of an upgrade at its target, or at a newer version.
func Reached(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) bool {
	return assignmentOf(cu).IsReachedBy(machinesOf(wc).Groups)
}

// Completed reports whether a cluster runs all that an upgrade was to install, including the build and the images of the target of its
// Rollout.
func Completed(t fleetv1.Target, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) bool {
	w := machinesOf(wc)
	hasValues := func() bool {
		setsImages := len(t.Values)+len(t.ClusterAPI.VariableList())+len(t.ClusterAPI.ImageList()) > 0
		return !setsImages || HasImages(t, wc, cu.Spec.Repository != nil)
	}
	return assignmentOf(cu).IsCompleteIn(w, w.Included(policy.Order(cu.Spec.Upgrade.Order)), t.Version, hasValues)
}

func assignmentOf(cu *fleetv1.ClusterUpgrade) release.Assignment {
	a := release.Assignment{Revisions: revisionsOf(cu.Spec.Snap), WritesVersion: Traits(cu).WritesVersion, From: cu.Spec.From}
	for _, o := range cu.Spec.Owners {
		a.Groups = append(a.Groups, release.AssignedGroup{Kind: o.Kind, Name: o.Name, Version: o.Version, Source: o.Target})
	}
	for _, m := range cu.Status.Machines {
		a.Machines = append(a.Machines, m.Kubelet)
	}
	return a
}

// ImageStanding compares a cluster with a result of ClusterTarget or DeclaredTarget. shown is about its variables, its ClusterClass and
// its machine templates. committed is about the values that only Git has, and is Unknown if no upgrade has verified any of them.
func ImageStanding(filled fleetv1.Target, wc *fleetv1.WorkloadCluster) (shown, committed release.Standing) {
	groups := machinesOf(wc).Groups
	hasShown := hasTemplates(wc, Target(filled)) && hasVariables(wc, filled.ClusterAPI) && hasTemplateImages(wc, filled.ClusterAPI)
	verified, wanted := CommittedValues(wc), valuesByName(filled)
	known := slices.DeleteFunc(slices.Clone(filled.ClusterAPI.MarkedValues()), func(name string) bool { return verified[name] == "" })
	committed = release.Unknown
	if len(known) > 0 {
		differs := slices.ContainsFunc(known, func(name string) bool { return verified[name] != wanted[name] })
		committed = release.ImageStandingOf(groups, !differs)
	}
	return release.ImageStandingOf(groups, hasShown), committed
}

// CommittedValues returns the values in Git with which a cluster was last verified, by name.
func CommittedValues(wc *fleetv1.WorkloadCluster) map[string]string {
	all := map[string]string{}
	for entry := range strings.SplitSeq(wc.Annotations[fleetv1.CommittedValuesAnnotation], ",") {
		if name, value, isValue := strings.Cut(entry, "="); isValue {
			all[name] = value
		}
	}
	return all
}

// NextRelease is a step of a policy whose next release concerns a cluster.
type NextRelease struct {
	fleetv1.PolicyStep

	Gain release.Gain
}

// NextReleases returns the steps in the status of a policy that have a next release for machines with some kubelets.
func NextReleases(p *fleetv1.RolloutPolicy, kubelets ...string) (all []NextRelease) {
	for _, step := range p.Status.Steps {
		if gain := release.GainOf(step.Next, kubelets, p.Spec.Target.MinorUpgrade == fleetv1.MinorUpgradeAllow); gain != release.GainsNothing {
			all = append(all, NextRelease{step, gain})
		}
	}
	return all
}

// ReleasesOf converts a catalog, which may be nil.
func ReleasesOf(c *fleetv1.VersionCatalog) *release.Catalog { return new(catalogOf(c)) }
