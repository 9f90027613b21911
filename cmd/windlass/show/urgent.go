// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// Expedited returns a paragraph about each expedited release.
func (r Report) Expedited() (lines []string) {
	policies := map[string][]string{}
	for _, p := range r.Policies {
		for _, e := range p.Expedited {
			line := model.DescribeExpedited(e) + ": " + e.Reason
			policies[line] = append(policies[line], (&page{Report: r}).name(p.Namespace, p.Name))
		}
	}
	for _, line := range slices.Sorted(maps.Keys(policies)) {
		lines = append(lines, term.Line("In policy "+strings.Join(slices.Compact(policies[line]), " and policy ")+", "+line))
	}
	return lines
}

// unmatchedAcceptances warns of the entries of accept-unverified that have no effect, while a release waits that they may have meant.
func (x *index) unmatchedAcceptances() (warnings []string) {
	for _, p := range x.Policies {
		for entry := range strings.FieldsSeq(p.Annotations[fleetv1.AcceptUnverifiedAnnotation]) {
			if meant := meantBy(entry, x.Series(p)); x.chosen(p.Name) && len(meant) > 0 {
				warnings = append(warnings, fmt.Sprintf("Policy %s: %q in the annotation %s matches no release. For the one that waits, write %s",
					x.Qualify(p.Namespace, p.Name), entry, fleetv1.AcceptUnverifiedAnnotation, strings.Join(meant, " or ")))
			}
		}
	}
	return warnings
}

func meantBy(entry string, s model.Series) (releases []string) {
	v, _, _ := strings.Cut(entry, "@")
	hasApplied := func(ro *fleetv1.Rollout) bool { return model.ReleaseID(ro.Spec.Target) == entry }
	if slices.Contains(s.ReleaseIDs(v), entry) || slices.ContainsFunc(s.OwnRollouts, hasApplied) {
		return nil
	}
	for _, step := range s.Policy.Status.Steps {
		// An entry of an older version is only a leftover.
		mayBeMeant := release.MinorNumber(v) < 0 || version.Fits(v, step.Next) || version.OnlyMinor(v)
		if step.Next != "" && mayBeMeant {
			releases = append(releases, model.ReleaseID(s.Target(step.Next)))
		}
	}
	return releases
}
