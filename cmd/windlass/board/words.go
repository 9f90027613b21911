// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"strings"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// runbook lists each reason that can require action, with its section.
const runbook = "https://github.com/windlass-dev/windlass/blob/main/docs/on-call.md#index-of-reasons"

// phraseOf returns the phrase of a reason for the start of a line, where it has no subject: "Frozen" for "is frozen".
func phraseOf(reason string) string {
	return text.Capitalize(strings.TrimPrefix(policy.Phrase(reason), "is "))
}

// otherLabels has the names from the API that need other words than their own.
var otherLabels = map[string]string{
	"CompletedWithFailures": "Partly upgraded",
	"Progressing":           "In progress",
	"Holding":               "Paused",
	"Suspended":             "Halted",
}

// labelOf spells a phase or a role for a tag or a cell: "Awaiting approval" for AwaitingApproval.
func labelOf(name string) string {
	if label, found := otherLabels[name]; found {
		return label
	}
	return text.Words(name)
}
