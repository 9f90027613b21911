// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/virtual"
)

// recordingTest keeps the errors and the cleanups of a test.
type recordingTest struct {
	*testing.T

	name, errors string
	cleanups     []func()
}

func (r *recordingTest) Name() string                      { return r.name }
func (r *recordingTest) Errorf(format string, args ...any) { r.errors += fmt.Sprintf(format, args...) }
func (r *recordingTest) Cleanup(do func())                 { r.cleanups = append(r.cleanups, do) }

func TestTheSubtestsOfATestShareItsBudget(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		subtests []string
		want     []bool
	}{
		"TestOne":      {[]string{"a"}, []bool{false}},
		"TestTwo":      {[]string{"a", "b"}, []bool{false, true}},
		"TestRunTwice": {[]string{"a", "a"}, []bool{false, false}},
	} {
		var exceeded []bool
		for _, subtest := range c.subtests {
			test := &recordingTest{T: t, name: name + "/" + subtest}
			virtual.RaiseBudget(test, 100)
			e := virtual.NewFleet(test, fakeapi.Start, mgmt, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", ControlPlane: 1})
			e.EveryPoll = true
			e.Run(60 * 15 * time.Minute) // The inventory polls every 15 minutes.
			for _, do := range test.cleanups {
				do()
			}
			exceeded = append(exceeded, strings.Contains(test.errors, "its budget is 100"))
		}
		if diff := cmp.Diff(c.want, exceeded); diff != "" {
			t.Errorf("%s: whether each subtest exceeds the budget (-want +got):\n%s", name, diff)
		}
	}
}
