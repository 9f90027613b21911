// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package sandbox

import (
	"context"
	"io"
	"os"
	"path/filepath"

	"github.com/windlass-dev/windlass/test/capistack"
	"github.com/windlass-dev/windlass/test/env"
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

// Download fills bin/e2e and bin/capi. It runs outside the sandbox, which has no network.
func Download(ctx context.Context, log io.Writer) error {
	root, err := env.RepositoryRoot()
	if err != nil {
		return err
	}
	bin := filepath.Join(root, "bin", "e2e")
	install := func(dir string, packages []string, binaries ...string) error {
		if _, err := os.Stat(filepath.Join(bin, dir, binaries[len(binaries)-1])); err == nil {
			return nil
		}
		return env.InstallFromConda(ctx, filepath.Join(bin, dir), packages, binaries...)
	}
	for _, v := range versions {
		packages := []string{"kubernetes-server==" + v[1:], "kubernetes-node==" + v[1:]}
		if err := install(v, packages, append([]string{"kubeadm", "kubelet"}, components...)...); err != nil {
			return err
		}
	}
	if err := install("clients", []string{"kubernetes-client==" + NextPatch[1:], "kubernetes-helm==4.2.0"}, "kubectl", "helm"); err != nil {
		return err
	}
	// The etcd of conda-forge is too old for the probes of these versions of kubeadm, and etcd 3.7 lacks their flags. The module of
	// Cluster API has etcd 3.6.
	etcd := env.Recipe{Name: "etcd", Package: "go.etcd.io/etcd/server/v3", Flags: []string{"-ldflags", "-s -w"}, Usual: "1 minute"}
	if err := env.Build(ctx, filepath.Join(root, "test", "capistack", "binaries"), bin, log, etcd); err != nil {
		return err
	}
	_, err = capistack.Binaries(ctx, log)
	return err
}
