// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy/release"
)

func TestASuspensionLastsUntilItsClusterRecovers(t *testing.T) {
	type cluster = release.Installation
	for name, tc := range map[string]struct {
		stored  release.SuspensionState
		cluster cluster
		want    release.SuspensionState
	}{
		"a late trial":           {"", cluster{Artifact: "a", OnTrial: true}, release.OnTrial},
		"it continues":           {release.OnTrial, cluster{Artifact: "a", OnTrial: true}, release.OnTrial},
		"it fails":               {release.OnTrial, cluster{Artifact: "a", Problem: "failed"}, release.Suspended},
		"a recovery":             {release.Suspended, cluster{Artifact: "a"}, ""},
		"unknown is no recovery": {release.Suspended, cluster{Artifact: "a", Unknown: true}, release.Suspended},
		"nor is another image":   {release.Suspended, cluster{Artifact: "b"}, release.Failed},
		"an earlier success":     {release.Failed, cluster{Artifact: "a", SucceededAt: noon.Add(-2 * time.Hour)}, release.Failed},
		"a later success":        {release.Failed, cluster{Artifact: "a", SucceededAt: noon}, ""},
	} {
		var stored []release.Suspension
		if tc.stored != "" {
			stored = append(stored, release.Suspension{Artifact: "a", State: tc.stored, Since: noon.Add(-time.Hour)})
		}
		var got release.SuspensionState
		for _, s := range release.Review(stored, []cluster{tc.cluster}, noon) {
			got += s.State
		}
		if diff := cmp.Diff(tc.want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
