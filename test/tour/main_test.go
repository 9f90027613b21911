// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/test/tour/inventory"
)

func TestTheSampleShowsEachRuleThatTheTourIsAbout(t *testing.T) {
	t.Chdir("../..")
	path := filepath.Join(t.TempDir(), "inventory.yaml")
	if err := inventory.Write(path, inventory.Fleet()); err != nil {
		t.Fatal(err)
	}
	s := forecast.SimulateCommand{
		Files: []string{sampleDir, path}, From: from, Zone: "UTC", Events: eventsFile,
	}
	var out bytes.Buffer
	if err := s.Run(&out, time.Time{}); err != nil {
		t.Fatal(err)
	}
	text := strings.Join(strings.Fields(out.String()), " ")
	for rule, want := range map[string]string{
		"the fleet":                         "500 clusters in 12 management clusters: 484 to upgrade",
		"a canary's soak":                   "wave early: wave canaries soaks until 15:41 UTC",
		"approval by two users":             "wave europe has 1 of 2 approvals",
		"a calendar for banks alone":        "clusters of wave early: calendar bank-days is closed for them",
		"a failure within budget":           "1 cluster of wave europe: mgmt-eu-3/prod/eu-3-15-bank: the store is unreachable",
		"a window that closes":              "clusters of wave europe: partially upgraded; no further machine starts for now",
		"a deferral by the cluster owner":   "mgmt-in-1/prod/in-1-20-edge: the cluster owner deferred it",
		"an unreachable management cluster": "35 clusters of wave world: management cluster mgmt-au-2 is unreachable",
		"no start that would not end":       "mgmt-us-1/prod/us-1-19-shop: its 9 machines would not finish in its maintenance windows before Freeze",
		"the freeze":                        "wave world: frozen by Freeze",
		"catch-up and its start":            "catch-up 35 35 0 0 3 Thu 7 Jan 14:00 UTC",
		"the end, in the next year":         "Completed with failures on Tue 12 Jan 2027 19:38 UTC",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("%s: %q is missing in:\n%s", rule, want, out.String())
		}
	}
	if err := inventory.Write(path, inventory.Staged()); err != nil {
		t.Fatal(err)
	}
	if err := following(path).Run(&out, time.Time{}); err != nil {
		t.Fatal(err)
	}
	text = strings.Join(strings.Fields(out.String()), " ")
	if !strings.Contains(text, "Clusters by version at the end: v1.36.9 (476), v1.36.10 (24).") {
		t.Errorf("production must get the good release, and only staging the bad one:\n%s", out.String())
	}
	for line := range strings.Lines(out.String()) {
		if len([]rune(line)) > 121 {
			t.Errorf("wider than 120 columns: %s", line)
		}
	}
}
