// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"fmt"
	"path"
	"slices"

	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

// A control plane fails with a bad image, so its pools stay on hold. That is one problem, and releasing the holds would spread it. This
// file therefore makes each such hold the last step of the action for that failure, with a warning.

type causedHolds struct{ advisor }

// movedIn moves each hold to the item of the failure that has left it. A pool that lacks machines is a problem of its own.
func (a causedHolds) movedIn(listed []Item) []Item {
	moved := map[*Hold]bool{}
	for _, held := range listed {
		if held.Hold == nil {
			continue
		}
		i, objection := a.failureBehind(held, listed)
		if i < 0 {
			continue
		}
		listed[i].addHolds([]Item{held})
		step := &listed[i].Steps[len(listed[i].Steps)-1]
		step.When = fmt.Sprintf("In %s, %s meanwhile, and may not be remediated. %s%s:", path.Base(held.Name), held.Hold.Describe(), held.Hold.Effect(), objection)
		moved[held.Hold] = true
	}
	return slices.DeleteFunc(listed, func(item Item) bool { return moved[item.Hold] })
}

// failureBehind returns the index of the failure that has left a hold, or -1, and what speaks against releasing the hold.
func (a causedHolds) failureBehind(held Item, listed []Item) (i int, objection string) {
	wc := a.Cluster(held.Namespace, held.Name)
	if len(a.shortPools(wc)) > 0 {
		return -1, ""
	}
	if a.keepsFailedArtifact(wc) { // No ClusterUpgrade tells of that failure.
		if hasWarning := held.Hold.BlockedBy != "" || held.Hold.PendingCommit; !hasWarning {
			objection = ", which has failed there"
		}
		return slices.IndexFunc(listed, func(item Item) bool { return item.standsFor(wc) }), objection
	}
	cu := hubstate.ClusterHistory(a.UpgradesOf(held.Namespace, held.Name)).LastChange()
	if cu == nil || !isFailed(cu) || a.ClusterOf(cu) == nil {
		return -1, ""
	}
	commitHasArrived := cu.Status.Commit != nil && !held.Hold.PendingCommit
	if !model.MayBlameArtifact(cu) && !commitHasArrived {
		return -1, ""
	}
	i = slices.IndexFunc(listed, func(item Item) bool { return a.reportsFailure(item, cu) })
	if i < 0 {
		return -1, ""
	}
	return i, a.rolloutSubject(a.rolloutOf(cu)).with(cu).objectionTo(held.Steps[len(held.Steps)-1])
}
