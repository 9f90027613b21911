// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"
)

// installFromConda puts etcd, kube-apiserver and kube-controller-manager of conda-forge into dir.
func installFromConda(ctx context.Context, oldest, newest, dir string) error {
	servers := fmt.Sprintf("kubernetes-server>=%s,<%s", oldest, semver.MustParse(newest).IncMinor())
	return InstallFromConda(ctx, dir, []string{servers, "etcd"}, controllerManager, "etcd", "kube-apiserver")
}

// InstallFromConda puts binaries of conda-forge packages into dir, in order: the directory is complete once it has the last one.
func InstallFromConda(ctx context.Context, dir string, packages []string, binaries ...string) error {
	return withCondaPrefix(ctx, dir, packages, []string{"--no-deps"}, func(prefix string) error {
		for _, name := range binaries {
			if err := os.Rename(filepath.Join(prefix, "bin", name), filepath.Join(dir, name)); err != nil {
				return err
			}
		}
		return nil
	})
}

// CondaProgram returns the path of a program: the one on the PATH, or else that of a conda-forge package, which it installs once in
// bin/conda with the libraries that it needs. The error is exec.ErrNotFound if that takes micromamba, and there is none.
func CondaProgram(ctx context.Context, name, pkg, version string) (string, error) {
	root, err := RepositoryRoot()
	if err != nil {
		return "", err
	}
	dir := filepath.Join(root, "bin", "conda", pkg+"-"+version)
	installed := filepath.Join(dir, "bin", name)
	for _, candidate := range []string{name, installed} {
		if path, err := exec.LookPath(candidate); err == nil {
			return path, nil
		}
	}
	return installed, withCondaPrefix(ctx, filepath.Dir(dir), []string{pkg + "==" + version}, nil, func(prefix string) error {
		if err := os.Rename(prefix, dir); !errors.Is(err, fs.ErrExist) { // Another suite may have been faster.
			return err
		}
		return nil
	})
}

// withCondaPrefix installs packages into a temporary prefix below dir, from which take moves what it needs.
func withCondaPrefix(ctx context.Context, dir string, packages, flags []string, take func(prefix string) error) error {
	micromamba, err := exec.LookPath("micromamba")
	if err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	scratch, err := os.MkdirTemp(dir, ".download-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(scratch) }()
	prefix := filepath.Join(scratch, "prefix")
	create := []string{"create", "--yes", "--quiet", "--prefix", prefix, "--override-channels", "--channel", "conda-forge"}
	out, err := exec.CommandContext(ctx, micromamba, slices.Concat(create, flags, packages)...).CombinedOutput()
	if err != nil {
		_ = os.RemoveAll(scratch)
		_ = os.Remove(dir) // This removes only an empty directory.
		return fmt.Errorf("installing %s: %w: %s", packages[0], err, strings.Join(strings.Fields(string(out)), " "))
	}
	return take(prefix)
}
