// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
)

func TestMinApprovalsIsKeptUntilItIsGivenAgain(t *testing.T) {
	w := newFixture(t)
	for i, step := range []struct {
		given *int32
		want  int32
		err   string
	}{
		{given: new(int32(2)), want: 2},
		{want: 2},
		{given: new(int32(11)), want: 2, err: "--min-approvals 11 must be 0 to 10, for example 1"},
		{given: new(int32(-1)), want: 2, err: "--min-approvals -1 must be 0 to 10, for example 1"},
		{given: new(int32(0))},
	} {
		out, err := w.register(setup.Options{MinApprovals: step.given})
		if _, mc, _ := w.person(); mc.Spec.MinApprovals != step.want {
			t.Errorf("step %d: minApprovals is %d, want %d", i, mc.Spec.MinApprovals, step.want)
		}
		if err != nil || step.err != "" {
			if fmt.Sprint(err) != step.err {
				t.Errorf("step %d: got the error %v, want %q", i, err, step.err)
			}
			continue
		}
		if isShown := strings.Contains(strings.Join(strings.Fields(out), " "), "needs at least 2 approvals"); isShown != (step.want == 2) {
			t.Errorf("step %d: with minApprovals %d, it printed %s", i, step.want, out)
		}
	}
}
