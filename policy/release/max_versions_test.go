// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"testing"

	"github.com/windlass-dev/windlass/policy/release"
)

func TestWhichVersionsExceedALimit(t *testing.T) {
	limits := release.MaxVersions{{Version: "v1.35.9"}, {Version: "v1.33.2+rke2r2"}}
	for v, want := range map[string]bool{
		"v1.35.8": false, "v1.35.9": false, "v1.35.10": true, "v1.35.10-rc.0": true, "v1.35.9+rke2r3": false,
		"v1.33.2+rke2r2": false, "v1.33.2+rke2r10": true, "v1.34.20": false, "v1.36.0": false,
	} {
		if got := limits.Exceeded(v); (got.Reason != "") != want {
			t.Errorf("%s: got %+v", v, got)
		}
	}
}
