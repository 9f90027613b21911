// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package sandbox

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"

	"github.com/windlass-dev/windlass/test/capistack"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/env/cache"
)

// The Kubernetes versions that nodes can run.
const (
	Initial   = "v1.33.4"
	NextMinor = "v1.34.0"
	NextPatch = "v1.34.3"
)

var (
	versions   = []string{Initial, NextMinor, NextPatch}
	components = []string{"kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy"}
)

// Download provides Cluster API and the programs of the nodes in the user's cache, and links bin/e2e/programs to the latter for
// isolate.sh. It runs outside the sandbox, which has no network.
func Download(ctx context.Context, log io.Writer) error {
	root, err := env.RepositoryRoot()
	if err != nil {
		return err
	}
	dir, err := cache.Provide(ctx, log, programs(root))
	if err != nil {
		return err
	}
	link := filepath.Join(root, "bin", "e2e", "programs")
	if err := errors.Join(os.MkdirAll(filepath.Dir(link), 0o755), os.RemoveAll(link), os.Symlink(dir, link)); err != nil {
		return err
	}
	_, err = capistack.Binaries(ctx, log)
	return err
}

// programs is the content of binDir.
func programs(root string) cache.Entry {
	// The etcd of conda-forge is too old for the probes of these versions of kubeadm, and etcd 3.7 lacks their flags. The module of
	// Cluster API has etcd 3.6.
	etcd := cache.Recipe{Name: "etcd", Package: "go.etcd.io/etcd/server/v3", Usual: "1 minute"}
	parts := map[string]cache.Entry{
		".":       cache.Built("etcd", filepath.Join(root, "test", "capistack", "binaries"), etcd),
		"clients": cache.Conda("clients", []string{"kubernetes-client==" + NextPatch[1:], "kubernetes-helm==4.2.0"}, "kubectl", "helm"),
	}
	for _, v := range versions {
		packages := []string{"kubernetes-server==" + v[1:], "kubernetes-node==" + v[1:]}
		parts[v] = cache.Conda(v, packages, append([]string{"kubeadm", "kubelet"}, components...)...)
	}
	return cache.Combined("e2e", parts)
}
