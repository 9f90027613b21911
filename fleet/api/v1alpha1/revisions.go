// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"regexp"
	"slices"
	"strings"
)

// The revisions of a snap are the values of its release, such as revisionAmd64=4200.

var (
	// snapArchitectures are the CPU architectures for which snaps are built, as a Node reports them.
	snapArchitectures = []string{"amd64", "arm", "arm64", "ppc64le", "riscv64", "s390x"}
	revisionNumber    = regexp.MustCompile(`^[1-9][0-9]{0,9}$`)
)

// RevisionValue returns the revision for an architecture as a value of a release.
func RevisionValue(architecture, revision string) ReleaseValue {
	initial := min(1, len(architecture))
	return ReleaseValue{Name: "revision" + strings.ToUpper(architecture[:initial]) + architecture[initial:], Value: revision}
}

// RevisionsIn returns the first revision of each architecture among some values, sorted by architecture.
func RevisionsIn(values []ReleaseValue) (all []SnapRevision) {
	if len(values) == 0 {
		return nil
	}
	for _, architecture := range snapArchitectures {
		name := RevisionValue(architecture, "").Name
		if i := slices.IndexFunc(values, func(v ReleaseValue) bool { return v.Name == name && revisionNumber.MatchString(v.Value) }); i >= 0 {
			all = append(all, SnapRevision{Architecture: architecture, Revision: values[i].Value})
		}
	}
	return all
}

// Snap returns the revisions in the target of a Rollout, or nil if it has none.
func (t Target) Snap() *SnapTarget {
	if t.Channel == nil || len(t.Values) == 0 {
		return nil
	}
	return &SnapTarget{Revisions: RevisionsIn(t.Values)}
}

// RevisionsOf returns the current snap revisions of a version.
func (c *VersionCatalog) RevisionsOf(version string) []ReleaseValue {
	for _, v := range c.Status.Versions {
		if v.Version == version && len(v.Revisions) > 0 {
			return v.Revisions[len(v.Revisions)-1].ReleaseValues()
		}
	}
	return nil
}
