// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
)

func TestRollbackPatches(t *testing.T) {
	type settings = setup.Settings
	type granted struct{ Field, Role, Summary bool }
	const requires = "--rollback-patches requires --cluster-api and --access Upgrade"
	all, on, off := granted{true, true, true}, settings{RollbackPatches: new(true)}, settings{RollbackPatches: new(false)}
	for title, tc := range map[string]struct {
		first, second settings
		upgrading     bool
		want          granted
		wantError     string
	}{
		"on by default":              {want: all},
		"off after a renewal":        {first: off},
		"kept by a renewal":          {first: on, want: all},
		"added in an upgrade":        {first: off, second: on, upgrading: true, want: all},
		"revoked by the flag":        {first: on, second: off},
		"revoked with the access":    {first: on, second: settings{Access: "ReadOnly"}},
		"revoked with --cluster-api": {first: on, second: settings{ClusterAPI: new(false)}},
		"not revoked in an upgrade":  {first: on, second: off, upgrading: true, want: granted{Field: true, Role: true}, wantError: "during an upgrade"},
		"read-only":                  {first: off, second: settings{Access: "ReadOnly", RollbackPatches: new(true)}, wantError: requires},
		"without --cluster-api":      {first: off, second: settings{ClusterAPI: new(false), RollbackPatches: new(true)}, wantError: requires},
	} {
		t.Run(title, func(t *testing.T) {
			w := newFixture(t)
			tc.first.Access = "Upgrade"
			tc.first.ClusterAPI = new(true)
			tc.first.Namespaces = []string{"shop"}
			_, err := w.register(setup.Options{Settings: tc.first})
			if err == nil && tc.upgrading {
				err = startUpgrade(w)
			}
			if err != nil {
				t.Fatal(err)
			}
			output, err := w.register(setup.Options{Settings: tc.second})
			if (err == nil) != (tc.wantError == "") || !strings.Contains(fmt.Sprint(err), tc.wantError) {
				t.Errorf("got the error %v, want %q", err, tc.wantError)
			}
			_, mc, _ := w.person()
			isRole := func(o string) bool { return strings.Contains(o, "windlass-member-rollback-patches") }
			got := granted{mc.Spec.RollbackPatches, slices.ContainsFunc(w.createdObjects(), isRole), strings.Contains(output, "In a rollback")}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("output %q (-want +got):\n%s", output, diff)
			}
		})
	}
}
