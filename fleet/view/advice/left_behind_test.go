// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy/release"
)

func TestAMachineWithoutANodeRunsNoVersion(t *testing.T) {
	for want, kubelets := range map[string][]string{
		"it runs v1.35.5 and v1.35.6":                       {"v1.35.5", "v1.35.6"},
		"it runs v1.35.5, and a machine reports no version": {release.Unreported, "v1.35.5"},
		"its machines report no version":                    {release.Unreported},
	} {
		if diff := cmp.Diff(want, runs(kubelets)); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
	}
}
