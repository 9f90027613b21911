// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"archive/tar"
	"archive/zip"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing/fstest"

	"github.com/klauspost/compress/gzip"

	"github.com/windlass-dev/windlass/config"
)

// The manifest with which krew installs the CLI as plugin of kubectl.
const (
	krewPlugin = `apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: windlass
spec:
  version: %s
  shortDescription: Upgrade a fleet of Cluster API clusters, and see why it waits
  platforms:
`
	krewPlatform = `  - selector:
      matchLabels: {os: %s, arch: %s}
    uri: %s/%s
    sha256: %s
    bin: %s
`
)

// path returns the location of a program's file, for example windlass_v0.1.0_linux_amd64.tar.gz.
func (r Release) path(program, ending string) string {
	name, platform := strings.TrimSuffix(filepath.Base(program), ".exe"), filepath.Base(filepath.Dir(program))
	return filepath.Join(r.Dist, name+"_"+r.Version+"_"+platform+ending)
}

// Archive packs a program with the license, for Windows as zip, and returns the path of the archive.
func (r Release) Archive(program string) (string, error) {
	path := r.path(program, ".tar.gz")
	if filepath.Ext(program) == ".exe" {
		path = r.path(program, ".zip")
	}
	files := fstest.MapFS{}
	for file, mode := range map[string]fs.FileMode{program: 0o755, filepath.Join(r.Root, "LICENSE"): 0o644} {
		data, err := os.ReadFile(file)
		if err != nil {
			return "", err
		}
		files[filepath.Base(file)] = &fstest.MapFile{Data: data, Mode: mode, ModTime: r.Time}
	}
	return path, pack(path, files)
}

// pack writes an archive. Its files are sorted and have no owner.
func pack(path string, files fstest.MapFS) error {
	out, err := os.Create(path)
	if err != nil {
		return err
	}
	if filepath.Ext(path) == ".zip" {
		archive := zip.NewWriter(out)
		return errors.Join(archive.AddFS(files), archive.Close(), out.Close())
	}
	compressed := gzip.NewWriter(out)
	archive := tar.NewWriter(compressed)
	return errors.Join(archive.AddFS(files), archive.Close(), compressed.Close(), out.Close())
}

// chart packs the Helm chart that installs a hub with these images, and writes the objects that it makes by default.
func (r Release) chart(images References) error {
	chart, err := config.Chart(r.Version, images.Hub, images.Dashboard)
	if err != nil {
		return err
	}
	objects, err := config.Manifests(chart, nil)
	if err != nil {
		return err
	}
	files := fstest.MapFS{}
	for _, file := range chart.Raw {
		name := chart.Name() + "/" + file.Name
		files[name] = &fstest.MapFile{Data: file.Data, Mode: 0o644, ModTime: r.Time}
		for folder := filepath.Dir(name); folder != "."; folder = filepath.Dir(folder) {
			files[folder] = &fstest.MapFile{Mode: fs.ModeDir | 0o755, ModTime: r.Time}
		}
	}
	return errors.Join(pack(filepath.Join(r.Dist, chart.Name()+"-"+chart.Metadata.Version+".tgz"), files),
		os.WriteFile(filepath.Join(r.Dist, "install.yaml"), objects, 0o644))
}

// SBOMs lists the modules of each program in a file beside its archive. tool is the path of cyclonedx-gomod.
func (r Release) SBOMs(ctx context.Context, tool string) error {
	programs, err := filepath.Glob(filepath.Join(r.Dist, "bin", "*", "*"))
	if err != nil {
		return err
	}
	for _, program := range programs {
		cmd := exec.CommandContext(ctx, tool, "bin", "-json", "-std", "-noserial", "-notimestamp", "-version", r.Version,
			"-output", r.path(program, ".cdx.json"), program)
		if out, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("listing the modules of %s: %w\n%s", program, err, out)
		}
	}
	return nil
}

// Checksums writes the SHA-256 of every file that is to be downloaded, in the form that sha256sum -c reads.
func (r Release) Checksums() error {
	files, err := filepath.Glob(filepath.Join(r.Dist, "*.*"))
	if err != nil {
		return err
	}
	lines := strings.Builder{}
	for _, file := range files {
		sum, err := checksum(file)
		if err != nil {
			return err
		}
		fmt.Fprintf(&lines, "%s  %s\n", sum, filepath.Base(file))
	}
	return os.WriteFile(filepath.Join(r.Dist, "checksums.txt"), []byte(lines.String()), 0o644)
}

func checksum(path string) (string, error) {
	data, err := os.ReadFile(path)
	return fmt.Sprintf("%x", sha256.Sum256(data)), err
}
