// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"context"
	"io"
	"os/exec"
	"path/filepath"
)

// Kubectl returns the path of kubectl: the one on the PATH, or else one that is built once.
func Kubectl(ctx context.Context, log io.Writer) (string, error) {
	if path, err := exec.LookPath("kubectl"); err == nil {
		return path, nil
	}
	root, err := RepositoryRoot()
	if err != nil {
		return "", err
	}
	dir := builtDir(root)
	return filepath.Join(dir, "kubectl"), Build(ctx, filepath.Join(root, "test", "binaries"), dir, log, kubernetesRecipe("kubectl", "1 minute"))
}
