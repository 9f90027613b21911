// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capistack

import (
	"context"
	"fmt"
	"io"
	"path/filepath"

	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/env/cache"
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

func recipes() []cache.Recipe {
	const library = "sigs.k8s.io/cluster-api/"
	return []cache.Recipe{
		{Name: core, Package: library + "core", Usual: "4 minutes"},
		{Name: bootstrap, Package: library + "bootstrap/kubeadm", Usual: "15 seconds"},
		{Name: controlPlane, Package: library + "controlplane/kubeadm", Usual: "15 seconds"},
		{Name: infra, Package: "./inmemory", Usual: "30 seconds"},
	}
}

// Binaries returns the directory of Cluster API's controllers in the user's cache. The first call builds them from the Go module
// proxy, with progress written to log.
func Binaries(ctx context.Context, log io.Writer) (string, error) {
	root, err := env.RepositoryRoot()
	if err != nil {
		return "", err
	}
	dir, err := cache.Provide(ctx, log, cache.Built("cluster-api-"+Version, filepath.Join(root, "test", "capistack", "binaries"), recipes()...))
	if err != nil {
		return "", fmt.Errorf("building Cluster API %s: %w", Version, err)
	}
	return dir, nil
}
