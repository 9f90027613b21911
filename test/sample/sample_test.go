// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package sample

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestTheSampleHasEveryFifthNumber(t *testing.T) {
	want, got := map[string][]int{"": {0, 1, 2, 3, 4, 5, 6}, "true": {0, 5}}, map[string][]int{}
	for value := range want {
		t.Setenv(Variable, value)
		got[value] = Below(t, 7)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("numbers by %s (-want +got):\n%s", Variable, diff)
	}
}

// namedTest records a skip instead of ending the test.
type namedTest struct {
	testing.TB

	name    string
	skipped bool
}

func (n *namedTest) Name() string { return n.name }
func (n *namedTest) Skip(...any)  { n.skipped = true }

func TestATestIsSkippedInTheSampleAndLongOutsideIt(t *testing.T) {
	type result struct{ Skipped, ParentIsLong, OtherIsLong bool }
	want, got := map[string]result{"": {ParentIsLong: true}, "true": {Skipped: true}}, map[string]result{}
	for value := range want {
		t.Setenv(Variable, value)
		parent := "TestWith" + value
		subtest := &namedTest{TB: t, name: parent + "/variant"}
		Long(subtest)
		got[value] = result{subtest.skipped, IsLong(&namedTest{TB: t, name: parent}), IsLong(&namedTest{TB: t, name: "TestOther"})}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("by %s (-want +got):\n%s", Variable, diff)
	}
}
