// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package protocol

import (
	"fmt"
	"path"
	"strings"
)

// SnapFolders are the folders of a node from which a snap may be installed. snapd does not check the signature of such a
// file, and what is in it runs as root: without a folder here, whoever may ask for an upgrade owns no machine by it.
type SnapFolders []string

// ParseSnapFolders reads the folders that a flag names.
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

// Check returns why a target may not be carried out.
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
