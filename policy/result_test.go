// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestAPartialResultNamesTheClustersThatWereNotUpgraded(t *testing.T) {
	clusters := []Cluster{
		{Path: "a", Phase: Succeeded},
		{Path: "b", Phase: Failed},
		{Path: "c", Phase: Pending, Reason: ReasonFrozen},
		{Path: "d", Phase: Deferred, Reason: ReasonDeferredByOwner},
		{Path: "e", Phase: Deferred, Reason: ReasonClusterUnhealthy},
		{Path: "f", Phase: Skipped},
	}
	want := "1 of 6 upgraded; c was frozen; d, e were deferred; f was skipped; b failed"
	if diff := cmp.Diff(want, partialResult(clusters, counts{clusters: 6, succeeded: 1})); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
