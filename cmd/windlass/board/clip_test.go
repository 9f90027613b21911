// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestAListCutsOffNoAdvice(t *testing.T) {
	for name, tc := range map[string]struct{ message, want string }{
		"it fits":            {"it has no Node. Fix it", "it has no Node. Fix it"},
		"its advice is long": {"it has no Node. Correct it in the catalog", "it has no Node. …"},
		"its cause is long":  {"it has no Node, and a condition. Fix it", "it has no Node, and a condit…"},
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(tc.want, clipSentences(tc.message, 29)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
