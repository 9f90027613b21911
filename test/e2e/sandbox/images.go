// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package sandbox

import (
	"archive/tar"
	"bytes"
	"context"
	"errors"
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
		Config: v1.Config{Env: append([]string{"PATH=/bin:/usr/local/bin"}, goRuntimeEnv...), Cmd: []string{"sleep", "1d"}},
	})
	if err != nil {
		return err
	}
	if base, err = appendBaseLayer(ctx, base); err != nil {
		return err
	}
	directories := map[string]string{"tools:1": "", "pause:3.10": "", "pause:3.10.1": "", "etcd:3.6.0-0": ""}
	for _, version := range versions {
		for _, component := range components {
			directories[component+":"+version] = version
		}
	}
	for tag, directory := range directories {
		if err := push(ctx, tag, base, directory); err != nil {
			return err
		}
	}
	return nil
}

// push uploads an image whose /usr/local/bin is a link to a directory of the binaries that runc.sh mounts. With the binaries in
// the layers, each node would copy and hash hundreds of megabytes.
func push(ctx context.Context, tag string, base v1.Image, directory string) error {
	reference, err := name.NewTag(Registry + "/" + tag)
	if err != nil {
		return err
	}
	var archive bytes.Buffer
	w := tar.NewWriter(&archive)
	link := &tar.Header{Typeflag: tar.TypeSymlink, Name: "usr/local/bin", Linkname: filepath.Join("/sandbox", directory)}
	if err := errors.Join(w.WriteHeader(link), w.Close()); err != nil {
		return err
	}
	image, err := mutate.AppendLayers(base, static.NewLayer(archive.Bytes(), types.OCIUncompressedLayer))
	if err != nil {
		return err
	}
	return remote.Write(reference, image, remote.WithContext(ctx))
}

// appendBaseLayer adds the tools of all images. Compressing them would only cost CPU time.
func appendBaseLayer(ctx context.Context, image v1.Image) (v1.Image, error) {
	cmd := exec.CommandContext(ctx, filepath.Join(scriptDir, "base-layer.sh"))
	cmd.Stderr = os.Stderr
	archive, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("running %s: %w", cmd, err)
	}
	return mutate.AppendLayers(image, static.NewLayer(archive, types.OCIUncompressedLayer))
}
