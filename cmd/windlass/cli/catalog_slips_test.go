// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

func TestCatalogAddWarnsOfAVersionThatItsSourceLacks(t *testing.T) {
	for arguments, want := range map[string]string{
		"add up v1.33.9+rke2r1":    "",
		"add up v1.33.8+rke2r3":    "",
		"add up v1.32.20+rke2r1":   "",
		"add up v1.33.9+acme1":     "",
		"block up v1.33.10+rke2r1": "",
		"add up v1.33.9+rke2r2":    "v1.33.9+rke2r1",
		"add up v1.33.90+rke2r1":   "v1.33.9+rke2r1",
		"add up v1.43.2+rke2r1":    "v1.34.2+rke2r1",
	} {
		t.Run(arguments, func(t *testing.T) {
			newHub(t)
			h := catalogHub{fakeapi.Hub(t, &fleetv1.VersionCatalog{
				Namespace: "fleet", Name: "up", Spec: fleetv1.VersionCatalogSpec{Source: fleetv1.SourceRKE2},
				Status: fleetv1.VersionCatalogStatus{Versions: []fleetv1.SeenVersion{
					{Version: "v1.34.2+rke2r1", Published: true},
					{Version: "v1.33.90+rke2r1"},
					{Version: "v1.33.9+rke2r1", Published: true},
					{Version: "v1.33.8+rke2r1", Published: true},
				}},
			}).Build()}
			code, _, warnings := h.streams(t.Context(), arguments)
			_, rest, _ := strings.Cut(warnings, " is newer than ")
			got, _, _ := strings.Cut(rest, ",")
			if diff := cmp.Diff(want, got); diff != "" || code != exitOK {
				t.Errorf("exit %d: %s(-want +got):\n%s", code, warnings, diff)
			}
		})
	}
}

func TestCatalogAddWarnsThatTheSameNameStartsNothing(t *testing.T) {
	for second, want := range map[string]bool{
		addImage + "a": true, addImage + "b": false, addImage + "a --value checksum=b": false, "add up v1.34.2": false, blockRelease + " --value image=a": false,
	} {
		t.Run(second, func(t *testing.T) {
			h := newCatalogHub(t)
			h.run(t.Context(), addImage+"a")
			code, _, warnings := h.streams(t.Context(), second)
			if got := strings.Contains(warnings, "v1.34.2 already has image=a, so this starts no rollout"); got != want || code != exitOK {
				t.Errorf("exit %d, want the warning: %t, got %s", code, want, warnings)
			}
		})
	}
}
