// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestDecisionsAreReadFromOutputWithoutItsMessages(t *testing.T) {
	for name, tc := range map[string]struct {
		subcommand, out string
		want            []string
	}{
		"a draft": {
			"policy", "# A note.\n---\nkind: RolloutPolicy\nmetadata: {name: k8s}\n---\nkind: Check\nmetadata: {name: workloads}\n",
			[]string{"drafts RolloutPolicy k8s", "drafts Check workloads"},
		},
		"a plan": {
			"plan", `{"policy": "p", "version": "v1.33.9", "warnings": ["text"], "notSuited": [{"path": "c", "reason": "Downgrade"}],
				"waves": [{"name": "w", "clusters": [{"path": "a", "start": "2027-01-04T22:00:00Z"}, {"path": "b", "reason": "Frozen"}]}]}`,
			[]string{"p v1.33.9 c is not upgraded: Downgrade", "p v1.33.9 a in wave w starts on 2027-01-04", "p v1.33.9 b in wave w waits with Frozen"},
		},
		"several rollouts": {
			"simulate", `{"policy": "p", "versions": {"v1.33.9": 2}, "steps": [{"policy": "p", "version": "v1.33.9", "phase": "Halted", "message": "text"}]}`,
			[]string{"#1 p v1.33.9 ends as Halted", "p leaves 2 at v1.33.9"},
		},
		"an error": {"plan", "", nil},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := outputFacts(tc.subcommand, []byte(tc.out))
			if diff := cmp.Diff(tc.want, got); diff != "" || err != nil {
				t.Errorf("%v; facts (-want +got):\n%s", err, diff)
			}
		})
	}
}
