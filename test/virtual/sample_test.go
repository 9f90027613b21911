// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// sweeps selects the tests that make test-sweeps runs.
const sweeps = "Crash|Commit|Push|Git|EachForm|AnyStage|OneSource|EachProvider"

// runsVariant reports whether this run includes a variant of a test. make test runs those in the sample, make test-sweeps the others,
// and go test all.
func runsVariant(t *testing.T, inSample bool) bool {
	t.Helper()
	if !regexp.MustCompile(`^\w*(` + sweeps + `)`).MatchString(t.Name()) {
		t.Fatalf("make test-sweeps runs the other variants only for a test whose name matches %s", sweeps)
	}
	share := os.Getenv("WINDLASS_SAMPLE")
	return share == "" || inSample != (share == "rest")
}

// sample returns the points of this run, for tests that finish a rollout from each. make test gets every thirteenth.
// Do not call it in a variant that runsVariant has selected: no run would try the remaining combinations.
func sample(t *testing.T, all []crashPoint) (points []crashPoint) {
	t.Helper()
	for i, point := range all {
		if runsVariant(t, i%13 == 0) {
			points = append(points, point)
		}
	}
	return points
}

func TestEachCrashPointRunsInOneTarget(t *testing.T) {
	var all []crashPoint
	for _, name := range "abcdefghijklmno" {
		all = append(all, crashPoint{text: string(name)})
	}
	want, got := map[string]string{"": "abcdefghijklmno", "true": "an", "rest": "bcdefghijklmo"}, map[string]string{}
	for share := range want {
		t.Setenv("WINDLASS_SAMPLE", share)
		for _, point := range sample(t, all) {
			got[share] += point.text
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("points by WINDLASS_SAMPLE (-want +got):\n%s", diff)
	}
	makefile, err := os.ReadFile("../../Makefile")
	if err != nil {
		t.Fatal(err)
	}
	if run := "-run '" + sweeps + "' ./test/virtual"; !strings.Contains(string(makefile), run) {
		t.Errorf("make test-sweeps lacks %s", run)
	}
}
