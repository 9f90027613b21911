// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inplace

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
)

func TestOnlyKnownErrorsAreLocal(t *testing.T) {
	for message, want := range map[string]string{
		"drain: not finished after 10m: waiting for kube-controller-manager to taint the cordoned node": "",

		"drain: not finished after 10m: pod shop/web is still terminating":         policy.ReasonDrainBlocked,
		`Post "https://api.snapcraft.io/v2/snaps/refresh": dial tcp: no such host`: policy.ReasonStoreUnreachable,
		"cannot query the store for updates: got unexpected HTTP status code 503":  policy.ReasonStoreUnreachable,
		`Download snap "k8s" (503): unexpected http response code (404)`:           "",
		`Download snap "k8s" (4000): no space left on device`:                      "",
		`run hook "post-refresh": dial tcp: connection refused`:                    "",
		"exit status 1": "",
	} {
		if diff := cmp.Diff(want, localCause(message)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", message, diff)
		}
	}
}
