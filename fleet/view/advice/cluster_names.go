// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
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
	what := "policy " + s.label() + " has a cluster name that has never matched"
	if unmatched.Blocks {
		what = "policy " + s.label() + " plans no further rollout, because a cluster name has never matched"
	}
	return s.itemsFor(action(policy.ReasonClusterNotFound, strings.Join(unmatched.Never, "; "), nil), what)
}
