// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy/release"
)

// hourly returns publications of which the last is from noon. Each letter is an entry.
func hourly(entries ...string) (all []release.Publication) {
	for i, letters := range entries {
		since := noon.Add(time.Duration(i+1-len(entries)) * time.Hour)
		all = append(all, release.Publication{Entries: strings.Split(letters, ""), Since: since, ReplacedAt: since.Add(time.Hour)})
	}
	return all
}

func TestReplacedValuesAreRetainedUntilTheyExpireOrAreRecalled(t *testing.T) {
	for name, tc := range map[string]struct {
		history []release.Publication
		want    []int
	}{
		"the current ones":   {hourly("a"), []int{0}},
		"the oldest expire":  {hourly("a", "b", "c", "d", "e"), []int{1, 2, 3, 4}},
		"a return":           {hourly("a", "b", "c", "a"), []int{0, 3}},
		"one region changes": {hourly("ax", "bx", "by"), []int{0, 1, 2}},
		"one region returns": {hourly("ax", "bx", "by", "ay"), []int{0, 3}},
	} {
		if diff := cmp.Diff(tc.want, release.Retained(tc.history, 3*time.Hour, noon)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestAFullHistoryDropsItsBriefestPublication(t *testing.T) {
	history := hourly(slices.Repeat([]string{"a"}, 101)...)
	history[50].ReplacedAt = history[50].Since.Add(time.Second)
	if kept := release.Retained(history, 999*time.Hour, noon); len(kept) != 100 || slices.Contains(kept, 50) {
		t.Errorf("got %v, want all but 50", kept)
	}
}
