// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/policy"
)

// HasWork reports whether a candidate is neither at the target nor ineligible.
func (in Input) HasWork() bool {
	ec := eligibilityChecker{Input: in, byVersions: map[string]eligibility{}}
	return slices.ContainsFunc(in.Candidates, func(c Candidate) bool { return !c.AtTarget && ec.check(&c).reason == "" })
}

// MissingValues returns the sorted names of the values that eligible candidates lack, and the wait that names those clusters.
func (in Input) MissingValues() (names []string, why policy.Waiting) {
	ec, lacking := eligibilityChecker{Input: in, byVersions: map[string]eligibility{}}, map[string][]string{}
	for i := range in.Candidates {
		if c := &in.Candidates[i]; len(c.MissingValues) > 0 && ec.check(c).reason == "" {
			for _, name := range c.MissingValues {
				lacking[name] = append(lacking[name], c.Path)
			}
		}
	}
	if len(lacking) == 0 {
		return nil, why
	}
	names = slices.Sorted(maps.Keys(lacking))
	parts := make([]string, 0, len(names))
	for _, name := range names {
		slices.Sort(lacking[name])
		parts = append(parts, fmt.Sprintf("no value %q for %s", name, policy.JoinNames(lacking[name])))
	}
	return names, policy.Waiting{Reason: policy.ReasonValueMissing, Message: in.Target.Version + " has " + strings.Join(parts, ", and ")}
}
