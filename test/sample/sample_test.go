// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package sample

import (
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestEachCrashPointRunsInOneTarget(t *testing.T) {
	want, got := map[string][]int{"": {0, 1, 2, 3, 4, 5, 6}, "true": {0, 5}, "rest": {1, 2, 3, 4, 6}}, map[string][]int{}
	for share := range want {
		t.Setenv("WINDLASS_SAMPLE", share)
		got[share] = Below(t, 7)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("points by WINDLASS_SAMPLE (-want +got):\n%s", diff)
	}
}

func TestTheSweepsSelectEachSampledTest(t *testing.T) {
	makefile, err := os.ReadFile("../../Makefile")
	if err != nil {
		t.Fatal(err)
	}
	if run := "-run '" + sweeps + "' $(SAMPLED)"; !strings.Contains(string(makefile), run) {
		t.Errorf("make test-sweeps lacks %s", run)
	}
}
