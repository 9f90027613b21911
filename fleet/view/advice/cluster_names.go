// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"cmp"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
)

// unmatchedNames finds the cluster names in a policy that have never matched, unless a listed rollout already waits for them.
func (a advisor) unmatchedNames(p *fleetv1.RolloutPolicy, listed []Item) []Item {
	waits := func(item Item) bool {
		return item.Namespace == p.Namespace && item.Policy == p.Name && item.Reason == policy.ReasonClusterNotFound
	}
	unmatched := outcome.UnmatchedNames(a.Series(p))
	if len(unmatched.Never) == 0 || slices.ContainsFunc(listed, waits) {
		return nil
	}
	s := a.subjectOf(p)
	s.policyName = p.Name
	what := "policy " + s.label() + " has a cluster name that has never matched"
	if unmatched.Blocks {
		what = "policy " + s.label() + " plans no further rollout, because a cluster name has never matched"
	}
	return s.itemsFor(action(policy.ReasonClusterNotFound, strings.Join(unmatched.Never, "; "), nil), what)
}

// DoubtfulNames warns of cluster names and excepted labels that may be misspelled, in one policy or in all. They require no action,
// because their clusters may have been deleted before the hub recorded names, or may get the label later.
func DoubtfulNames(s *hubstate.State, policyName string) (warnings []string) {
	for _, p := range s.Policies {
		if cmp.Or(policyName, p.Name) != p.Name {
			continue
		}
		series := s.Series(p)
		for _, warning := range doubts(series, outcome.UnmatchedNames(series)) {
			warnings = append(warnings, "Policy "+s.Qualify(p.Namespace, p.Name)+": "+warning)
		}
	}
	slices.Sort(warnings)
	return warnings
}

func doubts(s model.Series, unmatched outcome.Unmatched) (warnings []string) {
	if len(unmatched.Unknown) > 0 {
		warnings = append(warnings, strings.Join(unmatched.Unknown, "; ")+". Correct the name, or remove it if the cluster was deleted")
	}
	if selectors := outcome.UnmatchedSelectors(s); len(selectors) > 0 {
		warnings = append(warnings, strings.Join(selectors, "; ")+". If that is a mistake, the clusters that were meant are upgraded")
	}
	return warnings
}

// NameWarnings describes the cluster names and excepted labels in a policy that are not known to have matched, for a plan or an
// approval. The policy may come from a file, which lacks the history that a hub has.
func NameWarnings(s model.Series) (warnings []string) {
	unmatched := outcome.UnmatchedNames(s)
	if len(unmatched.Never) > 0 {
		effect := "requires action"
		switch {
		case !unmatched.Blocks:
		case slices.ContainsFunc(s.OwnRollouts, isPlannedAndOpen):
			effect = "continues the current rollout, but plans no other"
		default:
			effect = "plans no rollout"
		}
		warnings = append(warnings, strings.Join(unmatched.Never, "; ")+". If the name has never matched, the hub "+effect+" until you correct or remove it")
	}
	return append(warnings, doubts(s, unmatched)...)
}

func isPlannedAndOpen(ro *fleetv1.Rollout) bool {
	return ro.Status.Digest != "" && ro.Status.EndedAt == nil
}
