// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// This file finds the entries of catalogs and policies that match nothing, and so have no effect.

// KnownValues returns the current and the retained values of a release as NAME=VALUE, including its snap revisions.
func KnownValues(c *fleetv1.VersionCatalog, v string) (pairs []string) {
	known := slices.Clone(c.ValuesOf(v))
	for _, seen := range c.Status.Versions {
		if seen.Version != v {
			continue
		}
		for _, published := range slices.Concat(seen.History, seen.Revisions) {
			known = append(known, published.ReleaseValues()...)
		}
	}
	for _, value := range known {
		pairs = append(pairs, value.Pair())
	}
	return pairs
}

// unmatchedBlocks describes the entries in blockedValues of a release that neither the catalog nor a Rollout has.
func (u ImageUsage) unmatchedBlocks(listed fleetv1.ListedVersion, rollouts []*fleetv1.Rollout) (findings []string) {
	revisionsUnread := u.catalog.Spec.Source == fleetv1.SourceSnap && len(u.catalog.Status.Versions) == 0
	if _, getsRelease := u.recipients(u.policies, listed.Version); len(getsRelease) == 0 || revisionsUnread {
		return nil
	}
	known := KnownValues(u.catalog, listed.Version)
	for _, pair := range listed.BlockedValues {
		hasPair := func(ro *fleetv1.Rollout) bool {
			t := ro.Spec.Target
			return t.Version == listed.Version && slices.ContainsFunc(t.Values, func(v fleetv1.ReleaseValue) bool { return v.Pair() == pair })
		}
		if !slices.Contains(known, pair) && !slices.ContainsFunc(rollouts, hasPair) {
			findings = append(findings, fmt.Sprintf("%q in blockedValues blocks nothing, because the release has %s; correct it, or remove it "+
				"if that value was replaced", pair, cmp.Or(listOnce(known), "no values")))
		}
	}
	return findings
}

// unmatchedEntries describes the images and variables of a policy whose pool or kind no cluster of its namespace has. Clusters that it
// does not select count too, because staging and production often have the same entries.
func unmatchedEntries(_ *Input, s model.Series) (warnings []string) {
	if s.Policy.HasPatchPolicies() { // It has the entries of its patch policies.
		return nil
	}
	t := s.Policy.Spec.Target.ClusterAPI
	clusters := filter(s.WorkloadClusters, func(wc *fleetv1.WorkloadCluster) bool { return wc.Status.ControlPlane != nil })
	add := func(list string, index int, why string) {
		if why != "" && len(clusters) > 0 {
			warnings = append(warnings, fmt.Sprintf("target.clusterAPI.%s[%d] has no effect: %s", list, index, why))
		}
	}
	for i, image := range t.ImageList() {
		add("images", i, cmp.Or(whyNoPool(image.Pool, clusters), whyNoKind(image.Kind, clusters)))
	}
	for i, v := range t.VariableList() {
		add("variables", i, whyNoOverride(v.VariableRef, clusters))
	}
	return warnings
}

func whyNoPool(pool string, clusters []*fleetv1.WorkloadCluster) string {
	if pool == "" {
		return ""
	}
	var existing []string
	for _, wc := range clusters {
		if wc.Status.ClusterClass != "" {
			continue
		}
		existing = append(existing, fleetv1.ControlPlanePool)
		for _, group := range wc.Status.Pools {
			if group.Kind == capi.MachinePoolKind {
				continue
			}
			if group.Name == pool {
				return ""
			}
			existing = append(existing, strings.TrimPrefix(group.Name, wc.Spec.Cluster.Name+"-"))
		}
	}
	return whyNotAmong(pool, existing, "no cluster without a ClusterClass has the pool")
}

func whyNoKind(kind string, clusters []*fleetv1.WorkloadCluster) string {
	if kind == "" {
		return ""
	}
	var existing []string
	for _, wc := range clusters {
		for _, group := range model.NodeGroupsOf(wc, policy.ControlPlaneFirst) {
			s := group.KubeletSource
			if s == nil || s.TemplateKind == kind { // Without a source, it may have that kind.
				return ""
			}
			if short, _, _ := strings.Cut(s.TemplateKind, "."); short != "" {
				existing = append(existing, short)
			}
		}
	}
	return whyNotAmong(kind, existing, "no machine template has the kind")
}

// whyNoOverride is empty if the inventory lacks the variable, as it may until that is registered.
func whyNoOverride(ref fleetv1.VariableRef, clusters []*fleetv1.WorkloadCluster) string {
	var existing []string
	listed := false
	for _, wc := range clusters {
		for _, v := range wc.Status.Variables {
			if v.Field() != ref.Field() {
				continue
			}
			listed = true
			if v.Pool != "" {
				existing = append(existing, v.Pool)
			}
		}
	}
	if ref.Pool == "" || !listed {
		return ""
	}
	return whyNotAmong(ref.Pool, existing, "no cluster overrides "+ref.Field()+" for the pool")
}

// whyNotAmong lists the existing names, which reveals a typo. It is empty if the name is one of them.
func whyNotAmong(name string, existing []string, problem string) string {
	switch {
	case slices.Contains(existing, name):
		return ""
	case len(existing) == 0:
		return fmt.Sprintf("%s %q; remove the entry", problem, name)
	}
	return fmt.Sprintf("%s %q, only %s; correct or remove the entry", problem, name, listOnce(existing))
}
