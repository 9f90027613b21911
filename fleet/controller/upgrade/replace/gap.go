// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import "github.com/windlass-dev/windlass/policy/cluster"

// gap counts the machines of a pool that deletes before it creates. In a paused Cluster they may be missing for other reasons.
func (g group) gap() cluster.Gap {
	if g.DeletesFirst == 0 || g.upgrade.State.Cluster.IsPaused() {
		return cluster.Gap{}
	}
	gap := cluster.Gap{MaxUnavailable: int(g.DeletesFirst), Missing: g.observed.Replicas - len(g.machines)}
	for _, m := range g.machines {
		if m.Deleting {
			gap.Draining++
		} else if m.NodeName == "" {
			gap.Starting++
		}
	}
	return gap
}
