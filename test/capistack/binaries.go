// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capistack

import (
	"context"
	"fmt"
	"io"
	"path/filepath"

	"github.com/windlass-dev/windlass/test/env"
)

// Version is the Cluster API release that is built. It must match go.mod and binaries/go.mod.
const Version = "v1.14.2"

// Names of the binaries.
const (
	core         = "core"
	bootstrap    = "kubeadm-bootstrap"
	controlPlane = "kubeadm-control-plane"
	infra        = "inmemory"
)

func recipes() []env.Recipe {
	flags := []string{"-ldflags", "-s -w"}
	const library = "sigs.k8s.io/cluster-api/"
	return []env.Recipe{
		{Name: core, Package: library + "core", Flags: flags, Usual: "4 minutes"},
		{Name: bootstrap, Package: library + "bootstrap/kubeadm", Flags: flags, Usual: "15 seconds"},
		{Name: controlPlane, Package: library + "controlplane/kubeadm", Flags: flags, Usual: "15 seconds"},
		{Name: infra, Package: "./inmemory", Flags: flags, Usual: "30 seconds"},
	}
}

// Binaries returns the directory of Cluster API's controllers under bin/. Missing binaries are built from the Go module
// proxy, with progress written to log.
func Binaries(ctx context.Context, log io.Writer) (string, error) {
	root, err := env.RepositoryRoot()
	if err != nil {
		return "", err
	}
	dir := filepath.Join(root, "bin", "capi", Version)
	err = env.Build(ctx, filepath.Join(root, "test", "capistack", "binaries"), dir, log, recipes()...)
	if err != nil {
		return "", fmt.Errorf("building Cluster API %s: %w", Version, err)
	}
	return dir, nil
}
