// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"context"
	"io"

	"github.com/windlass-dev/windlass/test/env/cache"
)

// Kubectl returns the path of kubectl: the one on the PATH, or else one that is downloaded from conda-forge or built, once.
func Kubectl(ctx context.Context, log io.Writer) (string, error) {
	const name = "kubectl"
	root, err := RepositoryRoot()
	if err != nil {
		return "", err
	}
	return cache.Program(ctx, name, log, cache.Conda(name+"-conda", []string{"kubernetes-client>=" + OldestKubernetes}, name),
		builtKubernetes(root, name, kubernetesRecipe(name, "1 minute")))
}
