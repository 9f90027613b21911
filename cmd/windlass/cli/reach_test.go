// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestCommandsReportWhichClustersAValueReaches(t *testing.T) {
	const none = "image=101 applies to no cluster: "
	for name, tc := range map[string]struct {
		before, add, want string
		// mistake means that plan and doctor report it too.
		mistake bool
	}{
		"all clusters of the policy": {add: "v1.33.4 --value image=101", want: "image=101 applies to 3 clusters"},
		"a region of a newer patch":  {add: "v1.33.9 --value image=101 -l region=eu", want: "image=101 applies to 2 clusters"},
		"a dry run":                  {add: "v1.33.4 --value image=101 -l region=us --dry-run=server", want: "applies to 1 cluster Dry run"},
		"the remaining clusters":     {before: "v1.33.4 --value image=102 -l region=eu", add: "v1.33.4 --value image=101", want: "applies to 1 cluster"},
		"a past release":             {add: "v1.33.1 --value image=101", want: none + "no policy currently installs v1.33.1"},
		"a later minor version":      {add: "v1.34.1 --value image=101", want: none + "no policy currently installs v1.34.1"},
		"a typo in a past release":   {add: "v1.32.9 --value image=101 -l region=ue", want: none + "none matches"},
		"not an integer":             {add: "v1.33.4 --value image=null", want: `variable templateID is an integer, and would be "null"`},
		"a mistyped label value": {
			add: "v1.33.4 --value image=101 -l region=ue", want: none + "none matches region=ue; the clusters have region=eu, ", mistake: true,
		},
		"a mistyped label": {
			add: "v1.33.4 --value image=101 -l zone=eu", want: none + "none matches zone=eu; no cluster has the label zone", mistake: true,
		},
		"a mistyped name": {
			add: "v1.33.4 --value templateID=101", want: "no policy uses templateID; those of this catalog use image", mistake: true,
		},
		"clusters without a policy": {
			add: "v1.33.4 --value image=101 -l region=za", want: none + "no policy that uses image selects its clusters", mistake: true,
		},
		"a forgotten selector": {
			before: "v1.33.4 --value image=100 -l region", add: "v1.33.4 --value image=101", want: none + "each of its clusters matches an earlier entry", mistake: true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := templateSession(t)
			if tc.before != "" {
				s.windlass("catalog add images " + tc.before)
			}
			added := s.windlass("catalog add images " + tc.add)
			warning := "applies to no cluster"
			if tc.mistake {
				warning = tc.want
			}
			want := map[string]bool{"add": true, "plan": tc.mistake, "doctor": tc.mistake}
			got := map[string]bool{
				"add": mentions(added, tc.want), "plan": mentions(s.windlass("plan prod"), warning), "doctor": mentions(s.windlass("doctor"), warning),
			}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("%q (-want +got):\n%s\n%s", tc.want, diff, &s.transcript)
			}
		})
	}
}
