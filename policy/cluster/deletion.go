// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"slices"
)

// nothingPlanned reports whether the order excludes every node group. It is false if all pools were deleted after planning.
func (s *clusterSnapshot) nothingPlanned() bool {
	return len(s.planned) == 0 && !slices.ContainsFunc(s.all, func(o NodeGroup) bool { return o.Gone })
}

// releaseDeletedGroup returns the write that removes a hold or an upgrade request from a node group that is being deleted. The hold would block the
// deletion, and the request would keep other node groups waiting.
func (s *clusterSnapshot) releaseDeletedGroup(during Step) (Step, bool) {
	for _, o := range s.all {
		switch {
		case o.HoldBlocksDeletion(s.Deleting):
			during.Action = Settle
			return during, true
		case o.Gone && o.hasOwnRequest():
			during.Action, during.Group = WithdrawOwner, o.ID()
			return during, true
		}
	}
	return Step{}, false
}

// HoldBlocksDeletion reports whether Settle removes the hold of a pool because the pool or its cluster is being deleted.
func (o NodeGroup) HoldBlocksDeletion(clusterDeleting bool) bool {
	return o.Held && !o.Replacement.HoldMustStay && (clusterDeleting || o.Deleting)
}
