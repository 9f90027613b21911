// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"fmt"
	"io/fs"
	"path/filepath"
)

// DependOnSources makes go test discard its cached result when a source file of the programs changes.
// go test tracks the packages that a test imports and the directories that the test reads, but not what a subprocess compiles.
func DependOnSources(root string) error {
	for _, name := range []string{"cmd", "config", "engine", "fleet", "policy", "go.mod", "Makefile"} {
		if err := filepath.WalkDir(filepath.Join(root, name), func(_ string, _ fs.DirEntry, err error) error { return err }); err != nil {
			return fmt.Errorf("listing the source files: %w", err)
		}
	}
	return nil
}
