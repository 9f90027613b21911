// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"
	"strconv"
	"strings"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/version"
)

// A policy has clusters on v1.34 and v1.35. If its rollouts formed one sequence, that of v1.35.6 would supersede that of v1.34.11. It
// therefore has a step for each minor version. Rollouts follow each other within a step, and only the last one of a step counts.
//
// This file finds the steps of a policy, and the step of a cluster. With maxMinorsBehind: 1 and v1.37 in the catalog, a cluster on v1.34
// needs those of v1.34, v1.35 and v1.36.

// MinorNumber returns 34 for v1.34.2, and -1 for a string that is not a version.
func MinorNumber(text string) int {
	const digits = "0123456789"
	major, rest, _ := strings.Cut(strings.TrimPrefix(text, "v"), ".")
	minor, err := strconv.Atoi(rest[:len(rest)-len(strings.TrimLeft(rest, digits))])
	if err != nil || major == "" || strings.Trim(major, digits) != "" {
		return -1
	}
	return minor
}

// MinorName returns v1.34 for 34.
func MinorName(minor int) string { return "v1." + strconv.Itoa(minor) }

// SameMinor reports whether two versions belong to one step.
func SameMinor(a, b string) bool { return MinorNumber(a) == MinorNumber(b) }

// newestMinor returns -1 without a version.
func newestMinor(versions []string) int {
	minor := -1
	for _, v := range versions {
		minor = max(minor, MinorNumber(v))
	}
	return minor
}

// minorOf returns the newest minor version in the control plane of a cluster, or -1 if that is not known.
func minorOf(c *plan.Candidate) int { return newestMinor(c.ControlPlaneVersions) }

// StepMinor returns the minor version, such as v1.34, of the step that patches the cluster. That is the newest one in its control
// plane, even if workers have an older one. It is empty if no machine reports a version.
func (w *Workload) StepMinor() string {
	if minor := newestMinor(w.controlPlane().writtenKubelets()); minor >= 0 {
		return MinorName(minor)
	}
	return version.MinorOf(OldestKubelet(w.Included(policy.ControlPlaneFirst)))
}

// ReleaseMinor returns the minor version whose releases the policy gives a cluster. In place, new workers may join with an earlier one.
func (s Settings) ReleaseMinor(w *Workload) string {
	if s.InstallsSnap {
		return w.StepMinor()
	}
	groups := slices.Clone(w.Included(s.Order))
	for i, g := range groups {
		groups[i].Kubelets = g.writtenKubelets()
	}
	return version.MinorOf(OldestKubelet(groups))
}

// MayClimbTo reports whether follow.upTo allows a minor upgrade to a version. follow.maxMinorsBehind also depends on the catalog.
func (s Settings) MayClimbTo(v string) bool {
	if s.UpTo == "" {
		return s.MaxMinorsBehind != nil
	}
	return MinorNumber(v) <= MinorNumber(s.UpTo)
}

// highestMinor returns the minor version up to which the clusters of a following policy climb; negative if they do not.
func (s *State) highestMinor() int {
	limit := MinorNumber(s.Settings.UpTo)
	if s.Settings.MaxMinorsBehind == nil || !s.Catalog.Exists {
		return limit
	}
	newest := slices.IndexFunc(s.Catalog.Seen, s.Catalog.isInstallable)
	if newest < 0 {
		return -1
	}
	highest := MinorNumber(s.Catalog.Seen[newest].Version) - *s.Settings.MaxMinorsBehind
	if s.Settings.UpTo != "" {
		return min(highest, limit)
	}
	return highest
}

func (s *State) allowsMinorUpgradeTo(minor int) bool {
	return s.Policy.Sequential && (!s.follows() || minor <= s.highestMinor())
}

// minors returns the minor versions of the policy's steps in ascending order.
func (s *State) minors(clusters []Cluster) (all []int) {
	if s.Policy.OnlyMinorUpgrade {
		return []int{MinorPolicy{s}.minor()}
	}
	for _, v := range s.Settings.Versions {
		all = append(all, MinorNumber(v))
	}
	highest := s.highestMinor()
	for _, c := range clusters {
		if !s.follows() || c.Minor < 0 {
			continue
		}
		for minor := c.Minor; minor <= max(c.Minor, highest) && !slices.Contains(all, minor); minor++ {
			all = append(all, minor)
		}
	}
	for _, r := range s.Rollouts {
		if r.Running && r.Wanted {
			all = append(all, MinorNumber(r.Version))
		}
	}
	return policy.Distinct(all)
}

// lastOfStep returns the last of some rollouts for a minor version, or nil.
func lastOfStep(rollouts []*Record, minor int) *Record {
	ofStep := policy.Filter(rollouts, func(r *Record) bool { return r.Step && MinorNumber(r.Version) == minor })
	return policy.Greatest(ofStep, (*Record).Supersedes)
}

// NewestFirst orders versions for lists.
func NewestFirst(a, b string) int { return version.CompareReleases(b, a) }

// LaterMinors keeps the versions that have a later minor version than after.
func LaterMinors(versions []string, after string) []string {
	return slices.DeleteFunc(slices.Clone(versions), func(v string) bool { return !version.LaterMinor(v, after) })
}
