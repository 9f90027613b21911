// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package sample

import (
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

// skipRecorder records a skip instead of ending the test.
type skipRecorder struct {
	testing.TB
	skipped bool
}

func (r *skipRecorder) Skip(...any) { r.skipped = true }

func TestALongTestRunsInOneTarget(t *testing.T) {
	type skipped struct{ SkipInSweeps, OnlyInSweeps bool }
	want, got := map[string]skipped{"": {}, "true": {OnlyInSweeps: true}, "rest": {SkipInSweeps: true}}, map[string]skipped{}
	for share := range want {
		t.Setenv("WINDLASS_SAMPLE", share)
		inTest, inSweeps := &skipRecorder{TB: t}, &skipRecorder{TB: t}
		SkipInSweeps(inTest)
		OnlyInSweeps(inSweeps)
		got[share] = skipped{inTest.skipped, inSweeps.skipped}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("skips by WINDLASS_SAMPLE (-want +got):\n%s", diff)
	}
}
