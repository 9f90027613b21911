// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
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
	create := []string{"create", "--yes", "--quiet", "--no-deps", "--prefix", prefix, "--override-channels", "--channel", "conda-forge"}
	out, err := exec.CommandContext(ctx, micromamba, append(create, packages...)...).CombinedOutput()
	if err != nil {
		_ = os.RemoveAll(scratch)
		_ = os.Remove(dir) // This removes only an empty directory.
		return fmt.Errorf("installing %s: %w: %s", packages[0], err, strings.Join(strings.Fields(string(out)), " "))
	}
	for _, name := range binaries {
		if err := os.Rename(filepath.Join(prefix, "bin", name), filepath.Join(dir, name)); err != nil {
			return err
		}
	}
	return nil
}
