// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/cmd/tools/release"
)

// packed makes the archive of a program in a new folder, and returns its bytes. mode and at are those of the files there.
func packed(t *testing.T, program string, mode os.FileMode, at time.Time) []byte {
	t.Helper()
	r := release.Release{Version: "v0.1.0", Time: time.Unix(1_700_000_000, 0).UTC(), Root: t.TempDir(), Dist: t.TempDir()}
	program = filepath.Join(r.Root, program)
	for _, file := range []string{program, filepath.Join(r.Root, "LICENSE")} {
		if err := errors.Join(os.WriteFile(file, []byte("text"), mode), os.Chtimes(file, at, at)); err != nil {
			t.Fatal(err)
		}
	}
	archive, err := r.Archive(program)
	if err != nil {
		t.Fatal(err)
	}
	data, err := os.ReadFile(archive)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

func TestTheSameFilesGiveTheSameArchiveOnEveryMachine(t *testing.T) {
	for _, program := range []string{"windlass", "windlass.exe"} {
		t.Run(program, func(t *testing.T) {
			here := packed(t, program, 0o755, time.Unix(1_700_000_000, 0))
			there := packed(t, program, 0o700, time.Unix(1_800_000_000, 0))
			if !bytes.Equal(here, there) {
				t.Errorf("two archives of the same files differ, in %d and %d bytes", len(here), len(there))
			}
		})
	}
}
