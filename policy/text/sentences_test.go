// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package text_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy/text"
)

func TestFirstSentence(t *testing.T) {
	for message, want := range map[string][2]string{
		"":                                    {"", ""},
		"it runs v1.33.4":                     {"it runs v1.33.4", ""},
		"a flag, e.g. --foo, is unknown":      {"a flag, e.g. --foo, is unknown", ""},
		"it has no Node. Check it. Retry it.": {"it has no Node", "Check it. Retry it."},
	} {
		first, rest := text.FirstSentence(message)
		if diff := cmp.Diff(want, [2]string{first, rest}); diff != "" {
			t.Errorf("%q (-want +got):\n%s", message, diff)
		}
	}
}
