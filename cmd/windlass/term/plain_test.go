// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package term_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/policy"
)

func TestTextReplacesOnlyReasonsThatIntroduceAMessage(t *testing.T) {
	failed := policy.Phrase(policy.ReasonCanaryFailed)
	for line, want := range map[string]string{
		"CanaryFailed: eu-1":                failed + ": eu-1",
		"prod, v1.35.8: CanaryFailed: eu-1": "prod, v1.35.8: " + failed + ": eu-1",
		"Halted(CanaryFailed): eu-1":        "Halted (" + failed + "): eu-1",
		"MachineDeployment: eu-1-md-0":      "MachineDeployment: eu-1-md-0",
		"frozen: see CanaryFailed":          "frozen: see CanaryFailed",
	} {
		if diff := cmp.Diff(want, term.PlainText(line)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", line, diff)
		}
	}
}
