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
	prefix, versions := filepath.Join(scratch, "prefix"), fmt.Sprintf(">=%s,<%s", oldest, semver.MustParse(newest).IncMinor())
	out, err := exec.CommandContext(ctx, micromamba, "create", "--yes", "--quiet", "--no-deps", "--prefix", prefix,
		"--override-channels", "--channel", "conda-forge", "kubernetes-server"+versions, "etcd").CombinedOutput()
	if err != nil {
		_ = os.RemoveAll(scratch)
		_ = os.Remove(dir) // only if it is empty
		return fmt.Errorf("installing kubernetes-server%s: %w: %s", versions, err, strings.Join(strings.Fields(string(out)), " "))
	}
	for _, name := range []string{controllerManager, "etcd", "kube-apiserver"} { // the folder is complete with the last one
		if err := os.Rename(filepath.Join(prefix, "bin", name), filepath.Join(dir, name)); err != nil {
			return err
		}
	}
	return nil
}
