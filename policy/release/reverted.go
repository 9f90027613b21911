// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// omitReverted keeps an automatic rollout from fighting another client over an artifact. Each round would replace all machines twice.
func (s *State) omitReverted(in *plan.Input, t Target) {
	for _, w := range s.Fleet.Selected() {
		if w.LeftAlone == "" || w.LeftAlone != t.artifact(w) {
			continue
		}
		if i := slices.IndexFunc(in.Candidates, func(c plan.Candidate) bool { return c.ID == w.ID && !c.AtTarget }); i >= 0 {
			in.Candidates[i].Refusal = refusal(policy.ReasonFailedBefore, "another client has undone its upgrade to %s; a restart includes it", w.LeftAlone)
		}
	}
}

// wasRevertedAfter reports whether the cluster no longer has the artifact of a successful upgrade, and so says nothing about it.
// w may be nil.
func (w *Workload) wasRevertedAfter(u *Upgrade) bool {
	return w != nil && u.succeeded() && !w.RevertedAt.IsZero() && !w.RevertedAt.Before(u.EndedAt)
}
