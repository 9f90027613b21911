// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package protocol_test

import (
	"strings"
	"testing"

	"github.com/windlass-dev/windlass/engine/protocol"
)

func TestAFileIsInstalledOnlyFromAFolderThatIsAllowed(t *testing.T) {
	for name, c := range map[string]struct {
		folders []string
		target  string
		because string // empty: it may be installed
	}{
		"a channel":                        {nil, "channel=1.34-classic/stable", ""},
		"a revision":                       {nil, "revision=640", ""},
		"a file, and no folder is allowed": {nil, "localPath=/var/snaps/k8s.snap", "start the hub and its engines with --snap-folders=/var/snaps"},
		"a file in the folder":             {[]string{"/opt", "/var/snaps"}, "localPath=/var/snaps/k8s.snap", ""},
		"a file below it":                  {[]string{"/var/snaps"}, "localPath=/var/snaps/1.34/k8s.snap", ""},
		"a file in another folder":         {[]string{"/opt", "/var/snaps"}, "localPath=/tmp/k8s.snap", "that --snap-folders allows (/opt, /var/snaps)"},
		"a folder with the same prefix":    {[]string{"/var/snaps"}, "localPath=/var/snaps-of-mine/k8s.snap", "must be in one of the directories"},
		"a way out of the folder":          {[]string{"/var/snaps"}, "localPath=/var/snaps/../tmp/k8s.snap", `without ".."`},
		"a relative path":                  {[]string{"/var/snaps"}, "localPath=k8s.snap", "must be in one of the directories"},
		"no target":                        {[]string{"/var/snaps"}, "localPath=", "the value is empty"},
	} {
		t.Run(name, func(t *testing.T) {
			folders, err := protocol.ParseSnapFolders(c.folders)
			if err != nil {
				t.Fatal(err)
			}
			_, err = folders.ParseTarget(c.target)
			if (err == nil) != (c.because == "") || err != nil && !strings.Contains(err.Error(), c.because) {
				t.Errorf("said %v, want %q in it", err, c.because)
			}
		})
	}
}

func TestParseSnapFoldersRefuses(t *testing.T) {
	for _, folder := range []string{"", "/", "snaps", "/var/snaps/", "/var/../tmp"} {
		if _, err := protocol.ParseSnapFolders([]string{folder}); err == nil || !strings.Contains(err.Error(), "for example /var/snaps") {
			t.Errorf("%q: %v", folder, err)
		}
	}
}
