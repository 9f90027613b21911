// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/fleet/remote/git"
)

func TestRestoreUndoesAnEditByteForByte(t *testing.T) {
	first := func(t *testing.T, files []git.File) commit.Marker {
		t.Helper()
		markers, err := scan("values.yaml", files)
		if err != nil {
			t.Fatal(err)
		}
		return markers[0]
	}
	for name, tc := range map[string]struct{ before, value string }{
		"a plain value":            {`old`, "new"},
		"quotes that were added":   {`old`, "1.30"},
		"a number that was quoted": {`1.30`, "two words"},
		"single quotes":            {`'old'`, "new"},
		"an empty value":           {`""`, "new"},
		"a value that Set refuses": {`"Ubuntu (old)"`, "new"},
	} {
		t.Run(name, func(t *testing.T) {
			want := []git.File{{Path: "values.yaml", Data: []byte("image:  " + tc.before + "  # windlass: ${values.image}\r\nversion: v1.33.4 # windlass: ${version}\r\n")}}
			edit, err := first(t, want).Set(tc.value)
			if err != nil {
				t.Fatal(err)
			}
			edited := commit.ApplyEdits(want, []commit.Edit{edit})
			m := first(t, edited)
			if diff := cmp.Diff(m.Literal(), edit.NewLiteral()); diff != "" {
				t.Errorf("new literal (-want +got):\n%s", diff)
			}
			undo, err := m.Restore(edit.Literal())
			if diff := cmp.Diff(want, commit.ApplyEdits(edited, []commit.Edit{undo})); err != nil || diff != "" {
				t.Errorf("error %v, files (-want +got):\n%s", err, diff)
			}
			if _, err := m.Restore("\"a\nb: c\""); err == nil {
				t.Error("two lines were accepted as a value")
			}
		})
	}
}
