// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package version_test

import (
	"testing"

	"github.com/windlass-dev/windlass/policy/version"
)

func TestWorkersAreLiftedOnlyToTheMinorVersionOfTheirControlPlane(t *testing.T) {
	for name, c := range map[string]struct {
		controlPlane []string
		want         version.Refusal
	}{
		"it has that minor version": {[]string{"v1.34.1"}, version.Allowed},
		"it has the previous one":   {[]string{"v1.33.9"}, version.MinorNotAllowed},
		"it has both":               {[]string{"v1.34.1", "v1.33.9"}, version.MinorNotAllowed},
		"it is unknown":             {nil, version.MinorNotAllowed},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := version.Move{Target: "v1.34.2", ControlPlane: c.controlPlane, Workers: []string{"v1.33.9"}, LiftWorkers: true}.Check()
			if err != nil || got.Refusal != c.want {
				t.Errorf("got %+v and error %v, want refusal %q", got, err, c.want)
			}
		})
	}
}
