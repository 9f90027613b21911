// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"slices"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// withMissingNode returns the blocker, and the last new machine that had no Node. A MachineHealthCheck may delete that machine at any
// time, so it remains the cause until something else than a routine wait shows. stored is the previous result.
func withMissingNode(b cluster.Blocker, rolling []group, stored string) (blocker cluster.Blocker, machine string) {
	for _, g := range rolling {
		for _, m := range g.machines {
			if m.NodeName == "" && !m.Deleting && !g.Outdated(m) {
				return b, m.Name
			}
		}
	}
	if stored == "" || len(rolling) == 0 || slices.ContainsFunc(rolling, func(g group) bool { return g.isPast(stored) }) {
		return b, ""
	}
	if b.Cause != "" && !b.Routine {
		return b, stored
	}
	return cluster.Blocker{
		Cause: "machine " + stored + " was deleted before it had a Node", Advice: missingNodeAdvice(rolling[0]), Machine: stored, Routine: true,
	}, stored
}

// isPast reports whether the group waits for something else than the Node of a machine: that or its successor has one, or a machine
// with a Node is being removed.
func (g group) isPast(machine string) bool {
	return slices.ContainsFunc(g.machines, func(m capi.Machine) bool {
		isStarting := !g.Outdated(m) && !m.Health().Good()
		return m.NodeName != "" && (m.Name == machine || isStarting || m.Deleting)
	})
}
