// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"slices"
	"strings"
	"testing"
)

func TestCommandsOnPagesSelectTheHub(t *testing.T) {
	b := sampleBoard(t)
	b.HubFlags = "--context='<eu>'"
	got := visit(t, b, "/").texts("code")
	if len(got) == 0 || slices.ContainsFunc(got, func(command string) bool { return !strings.Contains(command, b.HubFlags) }) {
		t.Errorf("got %q, want %s in each", got, b.HubFlags)
	}
}
