// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"github.com/windlass-dev/windlass/cmd/windlass/show"
)

// proposal is an upgrade that awaits a merge, with the link to its cluster.
type proposal struct {
	show.Proposal
	Link string
}

// proposals returns the first proposals of a rollout, or of all rollouts if it is nil.
func (s *hubView) proposals(ro *show.Rollout, most int) truncatedList[proposal] {
	var all []proposal
	for _, p := range s.report.Proposals {
		c := s.fleet().byKey[clusterKey{p.Namespace, p.Cluster}]
		if c != nil && (ro == nil || ro.Namespace == p.Namespace && ro.Name == p.Rollout) {
			all = append(all, proposal{p, c.Link()})
		}
	}
	return first(all, most)
}
