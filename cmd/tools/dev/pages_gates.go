// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"strings"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// writeGates writes the start conditions of a rollout, and those of a cluster.
func writeGates(file string) error {
	const header = "| Condition | Reasons | Bypassed by |\n|---|---|---|\n"
	ofRollout, ofCluster := header, header
	for _, g := range policy.Gates() {
		ofRollout += gateRow(g.Name, g.Reasons, string(g.BypassedBy))
	}
	for _, g := range cluster.Gates() {
		ofCluster += gateRow(g.Name, g.Reasons, string(g.BypassedBy))
	}
	return errors.Join(writeSection(file, "gates", "rollouts", ofRollout), writeSection(file, "gates", "clusters", ofCluster))
}

func gateRow(name string, reasons []string, bypass string) string {
	names := make([]string, 0, len(reasons))
	for _, reason := range reasons {
		if policy.ReasonIs(reason, policy.ReleasesSlot) {
			names = append(names, "**`"+reason+"`**")
		} else {
			names = append(names, "`"+reason+"`")
		}
	}
	if len(names) == 0 {
		names = append(names, "those of the next table")
	}
	if bypass != "" {
		bypass = "`" + bypass + "` "
	}
	return "| " + name + " | " + strings.Join(names, ", ") + " | " + bypass + "|\n"
}
