// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"os"
	"strings"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// writeGates writes the start conditions of a rollout, and those of a cluster.
func writeGates(file string) error {
	content, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	const header = "| Condition | Reasons | Bypassed by |\n|---|---|---|\n"
	ofRollout, ofCluster := header, header
	for _, g := range policy.Gates() {
		ofRollout += gateRow(g.Name, g.Reasons, string(g.BypassedBy))
	}
	for _, g := range cluster.Gates() {
		ofCluster += gateRow(g.Name, g.Reasons, string(g.BypassedBy))
	}
	page, err := replaceSection(string(content), "gates", "rollouts", ofRollout)
	if err == nil {
		page, err = replaceSection(page, "gates", "clusters", ofCluster)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	return os.WriteFile(file, []byte(page), 0o644)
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
