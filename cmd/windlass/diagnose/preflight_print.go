// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package diagnose

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// PreflightReport is the results of one command.
type PreflightReport struct {
	// To is the target version, if one was given.
	To      string      `json:"to,omitempty"`
	Passed  int         `json:"passed"`
	Failed  int         `json:"failed"`
	Unknown int         `json:"unknown"`
	Runs    []*CheckRun `json:"results"`
	// AddOns describes what a minor upgrade leaves as it is.
	AddOns string `json:"addOns,omitempty"`
}

// NewPreflightReport counts the results.
func NewPreflightReport(to string, runs []*CheckRun) PreflightReport {
	counts := map[fleetv1.CheckResult]int{}
	for _, r := range runs {
		counts[r.Result]++
	}
	slices.SortStableFunc(runs, func(a, b *CheckRun) int { return strings.Compare(a.Cluster, b.Cluster) })
	return PreflightReport{To: to, Passed: counts[fleetv1.CheckPassed], Failed: counts[fleetv1.CheckFailed], Unknown: counts[fleetv1.CheckUnknown], Runs: runs}
}

// Text writes the results by cluster, with the fix for each finding.
func (r PreflightReport) Text(out io.Writer) error {
	var b strings.Builder
	line := func(indent, text string) {
		b.WriteString(term.Wrap(term.Width(), indent, indent+"  ", term.Line(text)))
	}
	for i, run := range r.Runs {
		if i == 0 || r.Runs[i-1].Cluster != run.Cluster {
			line("", run.Cluster)
		}
		summary := fmt.Sprintf("%s: %s", run.Check, run.Result)
		if run.Message != "" && (run.Result != fleetv1.CheckFailed || len(run.Findings) == 0) {
			summary += ": " + run.Message
		}
		line("  ", summary)
		for _, f := range run.Findings {
			label := ""
			if slices.Contains(run.notes, f) || slices.Contains(run.unread, f) {
				label = "Note: "
			} else if f.Warning {
				label = "Warning: "
			}
			line("    ", label+f.Object+" "+f.Problem)
			if f.Fix != "" {
				line("      ", "Fix: "+f.Fix)
			}
		}
		if len(run.Findings) == fleetv1.MaxFindings {
			line("    ", fmt.Sprintf("Only the first %d findings are listed.", fleetv1.MaxFindings))
		}
	}
	if r.AddOns != "" {
		line("", "Note: "+r.AddOns+".")
	}
	if len(r.Runs) > 1 {
		fmt.Fprintf(&b, "\n%d passed, %d failed, %d unknown.\n", r.Passed, r.Failed, r.Unknown)
	}
	_, err := io.WriteString(out, b.String())
	return err
}
