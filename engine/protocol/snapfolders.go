// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package protocol

import (
	"fmt"
	"path"
	"strings"
)

// SnapFolders are the node directories from which a snap file may be installed. snapd does not check the signature of such
// a file, and its content runs as root. The list prevents the permission to request upgrades from granting root access to
// machines.
type SnapFolders []string

// ParseSnapFolders validates the directories given in a flag.
func ParseSnapFolders(folders []string) (SnapFolders, error) {
	for _, f := range folders {
		if !path.IsAbs(f) || path.Clean(f) != f || f == "/" {
			return nil, fmt.Errorf("%q must be the absolute path of a directory, for example /var/snaps", f)
		}
	}
	return folders, nil
}

// ParseTarget reads a target, and refuses a file that is in none of the folders.
func (f SnapFolders) ParseTarget(text string) (Target, error) {
	t, err := ParseTarget(text)
	if err != nil {
		return t, err
	}
	return t, f.Check(t)
}

// Check returns an error if the target is a file outside the allowed directories.
func (f SnapFolders) Check(t Target) error {
	if t.Option != LocalPath {
		return nil
	}
	for _, folder := range f {
		if path.Clean(t.Value) == t.Value && strings.HasPrefix(t.Value, folder+"/") {
			return nil
		}
	}
	if len(f) == 0 {
		return fmt.Errorf("target %q: files may not be installed here, since snapd does not check their signature; use a channel or a "+
			"revision, or start the hub and its engines with --snap-folders=%s", t, path.Dir(path.Clean("/"+t.Value)))
	}
	return fmt.Errorf("target %q: the file must be in one of the directories that --snap-folders allows (%s), without \"..\"", t,
		strings.Join(f, ", "))
}
