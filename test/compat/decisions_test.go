// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
)

func TestADecisionChangesOnlyWithACorrection(t *testing.T) {
	const correction = "# It was refused.\n- a: exit code 1\n+ a: exit code 0\n"
	for name, tc := range map[string]struct {
		corrections string
		current     []string
		// want is the end of the error.
		want string
	}{
		"nothing has changed": {"# None.\n", []string{"a: exit code 1", "b: starts"}, ""},
		"a corrected result":  {correction, []string{"a: exit code 0", "b: starts"}, ""},
		"a changed result":    {"# None.\n", []string{"a: exit code 0", "b: starts"}, ":\n- a: exit code 1\n+ a: exit code 0"},
		"a further decision":  {"# None.\n", []string{"a: exit code 1", "b: starts", "b: halts"}, ":\n+ b: halts"},
		"a lost decision":     {"# None.\n", []string{"a: exit code 1"}, ":\n- b: starts"},
		"an undone fix":       {correction, []string{"a: exit code 1", "b: starts"}, ":\n- a: exit code 0\n+ a: exit code 1"},
		"a correction without a reason": {
			"# None.\n\n- b: starts\n", []string{"a: exit code 1"}, "describes the wrong result:\n- b: starts",
		},
		"a correction of an earlier release": {
			"# Old.\n+ b: starts\n", []string{"a: exit code 1", "b: starts"}, `"+ b: starts" must remove a recorded fact with -, or add a new one with +`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			err := checkDecisions(fstest.MapFS{
				recordedFile:    {Data: []byte("# A release.\na: exit code 1\nb: starts\n")},
				correctionsFile: {Data: []byte(tc.corrections)},
			}, tc.current)
			if (err == nil) != (tc.want == "") || err != nil && !strings.HasSuffix(err.Error(), tc.want) {
				t.Errorf("the error is %v, want one that ends with %q", err, tc.want)
			}
		})
	}
}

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
