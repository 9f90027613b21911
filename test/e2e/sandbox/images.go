// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package sandbox

import (
	"context"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/registry"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/static"
	"github.com/google/go-containerregistry/pkg/v1/types"
	"golang.org/x/sync/errgroup"
)

// serveImages starts the registry with the images of kubeadm, and the image tools:1 with busybox and socat.
func serveImages(ctx context.Context) error {
	listener, err := net.Listen("tcp", Registry)
	if err != nil {
		return err
	}
	handler := registry.New(registry.Logger(log.New(io.Discard, "", 0)), registry.WithBlobHandler(registry.NewDiskBlobHandler(os.TempDir())))
	go func() { _ = http.Serve(listener, handler) }() // until the sandbox ends

	base, err := mutate.ConfigFile(mutate.MediaType(empty.Image, types.OCIManifestSchema1), &v1.ConfigFile{
		OS: "linux", Architecture: runtime.GOARCH, RootFS: v1.RootFS{Type: "layers"},
		Config: v1.Config{Env: []string{"PATH=/bin:/usr/local/bin"}, Cmd: []string{"sleep", "1d"}},
	})
	if err != nil {
		return err
	}
	if base, err = appendLayer(ctx, base, filepath.Join(scriptDir, "base-layer.sh")); err != nil {
		return err
	}
	binaries := map[string]string{"tools:1": "", "pause:3.10": "", "pause:3.10.1": "", "etcd:3.6.0-0": "etcd"}
	for _, version := range versions {
		for _, component := range components {
			binaries[component+":"+version] = filepath.Join(version, component)
		}
	}
	var pushes errgroup.Group
	pushes.SetLimit(2)
	for tag, binary := range binaries {
		pushes.Go(func() error { return push(ctx, tag, base, binary) })
	}
	return pushes.Wait()
}

// push uploads an image, after adding a binary unless its name is empty.
func push(ctx context.Context, tag string, image v1.Image, binary string) error {
	reference, err := name.NewTag(Registry + "/" + tag)
	if err == nil && binary != "" {
		image, err = appendLayer(ctx, image, "tar", "-cC", binDir, "--transform=s,^\\(.*/\\)*,usr/local/bin/,", binary)
	}
	if err != nil {
		return err
	}
	return remote.Write(reference, image, remote.WithContext(ctx))
}

// appendLayer adds the archive that a command prints. Compressing it would only cost CPU time.
func appendLayer(ctx context.Context, image v1.Image, command string, args ...string) (v1.Image, error) {
	cmd := exec.CommandContext(ctx, command, args...)
	cmd.Stderr = os.Stderr
	archive, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("running %s: %w", cmd, err)
	}
	return mutate.AppendLayers(image, static.NewLayer(archive, types.OCIUncompressedLayer))
}
