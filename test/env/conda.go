// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"context"
	"io"
	"os/exec"
	"path/filepath"

	"github.com/windlass-dev/windlass/test/env/cache"
)

// CondaProgram returns the path of a program: the one on the PATH, or else that of a conda-forge package, which it installs once in
// the user's cache with the libraries that it needs. The error is exec.ErrNotFound if that takes micromamba, and there is none.
func CondaProgram(ctx context.Context, name, pkg, version string) (string, error) {
	if path, err := exec.LookPath(name); err == nil {
		return path, nil
	}
	dir, err := cache.Provide(ctx, io.Discard, cache.CondaPrefix(pkg, version))
	return filepath.Join(dir, "prefix", "bin", name), err
}
