// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy/release"
)

func TestAdviceNamesAReleaseAsItsCatalogDoes(t *testing.T) {
	known := []release.Seen{{Version: "v1.33.9"}, {Version: "v1.33.9+rke2r1"}}
	for spec, want := range map[string]string{
		"v1.33.9":        "v1.33.9",
		"v1.33.9+k0s.0":  "v1.33.9",
		"v1.33.9+rke2r1": "v1.33.9+rke2r1",
		"v1.33.8+rke2r1": "v1.33.8+rke2r1",
	} {
		if diff := cmp.Diff(want, releaseOf(spec, known)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", spec, diff)
		}
	}
}
