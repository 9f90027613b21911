// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package dryrun

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestAPlanNamesTheRecommendedSettingsThatAPolicyLacks(t *testing.T) {
	const follows = "target: {follow: {catalog: images}}"
	for fields, want := range map[string]string{
		"target: {version: v1.36.9}":                      "recovery: Automatic",
		"target: {version: v1.36.9}, recovery: Automatic": "",
		follows: "recovery: Automatic, catchUp: {behind: Upgrade}, rollback: Patches",
		follows + ", recovery: Automatic, catchUp: {until: 24h}, rollback: Images":          "catchUp: {behind: Upgrade}",
		follows + ", recovery: Manual, catchUp: {behind: Report}":                           "",
		follows + ", recovery: Automatic, catchUp: {behind: Upgrade}, patchedBy: [staging]": "",
	} {
		var spec fleetv1.RolloutPolicySpec
		if err := yaml.Unmarshal([]byte("{"+fields+"}"), &spec); err != nil {
			t.Fatal(err)
		}
		if want != "" {
			want = "\nTo run unattended, the policy lacks " + want + ".\n"
		}
		if diff := cmp.Diff(want, lacksRecommended(&spec)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", fields, diff)
		}
	}
}
