// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/fleet/remote/commit"
)

func TestRestoreOverwritesOnlyTheFailedValue(t *testing.T) {
	image := func(path string, line int, value string) []commit.Marker {
		return []commit.Marker{{Path: path, Line: line, Template: "${values.image}", Value: value}}
	}
	failed := image("eu.yaml", 7, "ami-bad")
	changes := markerChanges(failed, []commit.Edit{{Marker: failed[0], To: "ami-good"}})
	type result struct {
		Writes []string
		Error  string
	}
	for name, tc := range map[string]struct {
		markers []commit.Marker
		want    result
	}{
		"the failed value": {failed, result{Writes: []string{"ami-good"}}},
		"another line":     {image("eu.yaml", 9, "ami-bad"), result{Writes: []string{"ami-good"}}},
		"already restored": {image("eu.yaml", 7, "ami-good"), result{}},
		"a user's correction": {
			image("eu.yaml", 7, "ami-fixed"),
			result{Error: `eu.yaml:7 has "ami-fixed" instead of the failed value "ami-bad"; cancel the rollback to keep it`},
		},
		"another file": {
			image("us.yaml", 7, "ami-bad"),
			result{Error: "the marker of ami-bad was edited or moved to another file; restore it, or cancel the rollback"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			var got result
			edits, err := restore(tc.markers, changes)
			if err != nil {
				got.Error = err.Error()
			}
			for _, e := range edits {
				got.Writes = append(got.Writes, e.To)
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("restore (-want +got):\n%s", diff)
			}
		})
	}
}
