// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"strconv"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestAFullListLosesTheOldestEpisodesThatHaveEnded(t *testing.T) {
	for name, c := range map[string]struct {
		surplus int
		ended   []int
		deleted []int
		lost    []string
	}{
		"it is just full":       {0, []int{0, 1}, []int{2}, nil},
		"enough have ended":     {2, []int{5, 7, 9}, nil, []string{"5", "7"}},
		"too few have ended":    {2, []int{5}, nil, []string{"5", "201"}},
		"clusters were deleted": {2, []int{5, 7}, []int{9}, []string{"9", "5"}},
	} {
		t.Run(name, func(t *testing.T) {
			all, lost := make([]fleetv1.Episode, fleetv1.MaxEpisodes+c.surplus), sets.New[string]()
			for i := range all {
				all[i].Cluster = strconv.Itoa(i)
				lost.Insert(all[i].Cluster)
			}
			for _, i := range c.ended {
				all[i].Until = &metav1.Time{}
			}
			for _, i := range c.deleted {
				all[i].Kind = fleetv1.EpisodeBehind
			}
			for _, e := range bounded(all) {
				lost.Delete(e.Cluster)
			}
			if diff := cmp.Diff(sets.New(c.lost...), lost); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
