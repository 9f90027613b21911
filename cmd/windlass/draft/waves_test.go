// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/draft"
	"github.com/windlass-dev/windlass/cmd/windlass/files"
	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/golden"
)

// fleetOf has clusters of v1.33, and then of each earlier minor version.
func fleetOf(sizes ...int) *files.Objects {
	objects := hub()
	for i, size := range sizes {
		for n := range size {
			objects.Clusters = append(objects.Clusters, cluster(fmt.Sprintf("c%d-%04d", i, n), fmt.Sprintf("v1.%d.4", 33-i), "unknown", nil))
		}
	}
	return objects
}

func draftFor(t *testing.T, r draft.Request, objects *files.Objects) string {
	t.Helper()
	r.Namespace = "fleet"
	text, err := r.Draft(objects, now, func([]*fleetv1.WorkloadCluster) error { return nil })
	if err != nil {
		t.Fatal(err)
	}
	golden.Fits(t, 80, text)
	return text
}

func read(t *testing.T, text string) *files.Objects {
	t.Helper()
	objects, err := files.Read(strings.NewReader(text), files.Stdin)
	if err != nil {
		t.Fatal(err)
	}
	return objects
}

func TestWavesGrowWithTheFleet(t *testing.T) {
	for name, tc := range map[string]struct {
		drafted, planned int
		want             []string
	}{
		"4 clusters":         {4, 4, []string{"canaries: 1, 1 at once", "rest: 3, 2 at once"}},
		"16 clusters":        {16, 16, []string{"canaries: 1, 1 at once", "rest: 15, 2 at once"}},
		"17 clusters":        {17, 17, []string{"canaries: 1, 1 at once", "early: 1, 1 at once", "rest: 15, 3 at once"}},
		"22 clusters":        {22, 22, []string{"canaries: 1, 1 at once", "early: 2, 1 at once", "rest: 19, 3 at once"}},
		"200 clusters":       {200, 200, []string{"canaries: 1, 1 at once", "early: 10, 2 at once", "rest: 189, 18 at once"}},
		"1000 clusters":      {1000, 1000, []string{"canaries: 1, 1 at once", "early: 50, 10 at once", "rest: 949, 94 at once"}},
		"22 that become 200": {22, 200, []string{"canaries: 1, 1 at once", "early: 10, 2 at once", "rest: 189, 30 at once"}},
	} {
		t.Run(name, func(t *testing.T) {
			objects := read(t, draftFor(t, draft.Request{Target: "v1.33.9"}, fleetOf(tc.drafted)))
			objects.Merge(fleetOf(tc.planned))
			r, err := forecast.New(objects, "", "windlass-system", now)
			if err != nil {
				t.Fatal(err)
			}
			var got []string
			for _, w := range r.Plan.Waves {
				got = append(got, fmt.Sprintf("%s: %d, %d at once", w.Name, w.Planned, w.MaxConcurrency))
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestAFollowingDraftHasPercentagesOnlyIfTheyAreFaster(t *testing.T) {
	for name, tc := range map[string]struct {
		sizes []int
		want  []string
	}{
		"one minor version":            {[]int{200}, []string{"early 20%", "rest 10%"}},
		"one cluster of an older one":  {[]int{200, 1}, []string{"early 20%", "rest 10%"}},
		"several small minor versions": {[]int{17, 9, 9}, []string{"rest 2"}},
	} {
		t.Run(name, func(t *testing.T) {
			var got []string
			for _, w := range read(t, draftFor(t, draft.Request{Follow: true}, fleetOf(tc.sizes...))).Policies[0].Spec.Waves {
				got = append(got, w.Name+" "+w.MaxConcurrency.String())
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
