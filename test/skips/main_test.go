// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"encoding/json"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/test/sample"
)

func TestOnlyAnUnexplainedSkipFails(t *testing.T) {
	const slow = "a spec: " + sample.Omitted + "\n"
	for name, tc := range map[string]struct {
		test, output, action string
		wantFailure          bool
	}{
		"a test passes":               {test: "TestA", action: "pass"},
		"a package has no tests":      {action: "skip"},
		"a test is skipped":           {test: "TestA", output: "no Git\n", action: "skip", wantFailure: true},
		"make test-all runs it":       {test: "TestA", output: sample.Omitted + "\n", action: "skip"},
		"all specs pass":              {test: "TestA", output: "9 Passed | 0 Failed | 0 Pending | 0 Skipped\n", action: "pass"},
		"a spec is pending":           {test: "TestA", output: "9 Passed | 0 Failed | 1 Pending | 0 Skipped\n", action: "pass", wantFailure: true},
		"make test-all runs the spec": {test: "TestA", output: slow + "9 Passed | 0 Failed | 0 Pending | 1 Skipped\n", action: "pass"},
		"another spec is skipped too": {test: "TestA", output: slow + "9 Passed | 0 Failed | 0 Pending | 2 Skipped\n", action: "pass", wantFailure: true},
	} {
		t.Run(name, func(t *testing.T) {
			var events bytes.Buffer
			for _, e := range []event{{Action: "output", Test: tc.test, Output: tc.output}, {Action: tc.action, Test: tc.test}} {
				if err := json.NewEncoder(&events).Encode(e); err != nil {
					t.Fatal(err)
				}
			}
			err := checkSkips(&events)
			if diff := cmp.Diff(tc.wantFailure, err != nil); diff != "" {
				t.Errorf("fails (-want +got):\n%s\nerror: %v", diff, err)
			}
		})
	}
}
