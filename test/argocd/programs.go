// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package argocd

import (
	"context"

	"github.com/windlass-dev/windlass/test/env"
)

// Programs has the paths of the programs that tests with Argo CD run.
type Programs struct {
	// ArgoCD is the CLI, which also holds the servers.
	ArgoCD, Redis, Kubectl string
}

// FindPrograms takes each program from the PATH, or else from conda-forge. The error is exec.ErrNotFound if one is missing and
// micromamba is too.
func FindPrograms(ctx context.Context) (Programs, error) {
	var p Programs
	var err error
	if p.ArgoCD, err = env.CondaProgram(ctx, "argocd", "argocd-cli", "3.4.3"); err != nil {
		return p, err
	}
	if p.Redis, err = env.CondaProgram(ctx, "redis-server", "redis-server", "8.8.0"); err != nil {
		return p, err
	}
	p.Kubectl, err = env.CondaProgram(ctx, "kubectl", "kubernetes-client", "1.34.3")
	return p, err
}
