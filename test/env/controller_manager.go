// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/windlass-dev/windlass/test/env/cache"
)

const controllerManager = "kube-controller-manager"

// ControllerManager returns the path of kube-controller-manager: the one beside the API server in dir, or else one that is built
// once, since setup-envtest has none.
func ControllerManager(ctx context.Context, dir string, log io.Writer) (string, error) {
	if _, err := os.Stat(filepath.Join(dir, controllerManager)); err == nil {
		return filepath.Join(dir, controllerManager), nil
	}
	root, err := RepositoryRoot()
	if err != nil {
		return "", err
	}
	recipe := kubernetesRecipe(controllerManager, "2 minutes after kube-apiserver")
	dir, err = cache.Provide(ctx, log, builtKubernetes(root, controllerManager, recipe))
	return filepath.Join(dir, controllerManager), err
}

// RunControllerManager starts the controllers of Kubernetes that delete namespaces, collect garbage and type-check admission
// policies, or else the given ones. Each uses its own ServiceAccount, as in a cluster of kubeadm.
func (w *World) RunControllerManager(ctx context.Context, s *Server, controllers ...string) (*Program, error) {
	if len(controllers) == 0 {
		controllers = []string{"namespace-controller", "garbage-collector-controller", "validatingadmissionpolicy-status-controller"}
	}
	path, err := ControllerManager(ctx, w.binaries, w.opts.Log)
	if err != nil {
		return nil, fmt.Errorf("finding %s: %w", controllerManager, err)
	}
	kubeconfig := filepath.Join(w.dir, s.Name, "kubeconfig")
	if err := os.WriteFile(kubeconfig, s.Kubeconfig(), 0o600); err != nil {
		return nil, err
	}
	return w.Run(s.Name+"-controller-manager", path, "--kubeconfig="+kubeconfig, "--leader-elect=false", "--secure-port=0",
		"--use-service-account-credentials", "--kube-api-qps=200", "--kube-api-burst=200",
		"--controllers="+strings.Join(controllers, ","))
}
