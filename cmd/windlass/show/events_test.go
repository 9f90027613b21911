// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
)

func TestOnlyWorkInProgressHasNoNamedEvent(t *testing.T) {
	var got []string
	for _, r := range policy.Reasons() {
		if r.Ends == policy.ByEvent && eventOf(r.Name) == "" {
			got = append(got, r.Name)
		}
	}
	want := []string{policy.ReasonProgressing, policy.ReasonCatchingUp, policy.ReasonRetrying, policy.ReasonStarting, policy.ReasonUpgrading}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("reasons that declare no event (-want +got):\n%s", diff)
	}
}
