// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package suite runs a Ginkgo suite as the targets of the Makefile need it. A plain go test runs all specs.
//
// Create the clusters of a spec with the label Slow only if RunsSlowSpecs.
package suite

import (
	"cmp"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/onsi/ginkgo/v2"

	"github.com/windlass-dev/windlass/test/sample"
)

const slowLabel = "slow"

// Slow labels a spec or a container that only make test-all runs. The only test of a safety gate must not have it.
func Slow() ginkgo.Labels { return ginkgo.Label(slowLabel) }

// RunsSlowSpecs reports whether a running suite includes the specs with the label Slow, and so needs their fixtures.
func RunsSlowSpecs() bool { return Slow().MatchesLabelFilter(ginkgo.GinkgoLabelFilter()) }

// Run runs the specs of a package. It then prints the duration of each, or for test/skips that it has omitted it.
func Run(t *testing.T, description string) {
	t.Helper()
	config, _ := ginkgo.GinkgoConfiguration()
	if deadline, found := t.Deadline(); found { // Ginkgo has a timeout of its own, of one hour.
		config.Timeout = time.Until(deadline) * 19 / 20
	}
	omitsSlow := !sample.Runs(t, false)
	if omitsSlow {
		config.LabelFilter = "!" + slowLabel
	}
	ginkgo.ReportAfterSuite("durations", func(report ginkgo.Report) {
		fmt.Println()
		for _, spec := range report.SpecReports {
			name := cmp.Or(spec.FullText(), spec.LeafNodeType.String())
			switch {
			case omitsSlow && slices.Contains(spec.Labels(), slowLabel):
				fmt.Printf("%s: %s\n", name, sample.Omitted)
			case spec.RunTime.Seconds() >= 1:
				fmt.Printf("spec took %.0fs: %s\n", spec.RunTime.Seconds(), name)
			}
		}
	})
	ginkgo.RunSpecs(t, description, config)
}
