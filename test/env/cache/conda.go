// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cache

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// Conda returns an entry with binaries of conda-forge packages that need no libraries. Filling it fails with exec.ErrNotFound if
// there is no micromamba.
func Conda(name string, packages []string, binaries ...string) Entry {
	return Entry{
		name:   name,
		inputs: func(hash io.Writer) error { _, err := fmt.Fprintln(hash, packages, binaries); return err },
		fill: func(ctx context.Context, dir string, log io.Writer) error {
			prefix := filepath.Join(dir, "prefix")
			if err := install(ctx, prefix, packages, log, "--no-deps"); err != nil {
				return err
			}
			for _, binary := range binaries {
				if err := os.Rename(filepath.Join(prefix, "bin", binary), filepath.Join(dir, binary)); err != nil {
					return err
				}
			}
			return os.RemoveAll(prefix)
		},
	}
}

// CondaPrefix returns an entry with a conda-forge package and the libraries that it needs. Its binaries are in prefix/bin.
func CondaPrefix(pkg, version string) Entry {
	return Entry{
		name:   pkg + "-" + version,
		inputs: func(io.Writer) error { return nil },
		fill: func(ctx context.Context, dir string, log io.Writer) error {
			return install(ctx, filepath.Join(dir, "prefix"), []string{pkg + "==" + version}, log)
		},
	}
}

func install(ctx context.Context, prefix string, packages []string, log io.Writer, flags ...string) error {
	micromamba, err := exec.LookPath("micromamba")
	if err != nil {
		return err
	}
	_, _ = fmt.Fprintf(log, "Looking for %s on conda-forge.\n", strings.Join(packages, " and "))
	create := []string{"create", "--yes", "--quiet", "--prefix", prefix, "--override-channels", "--channel", "conda-forge"}
	out, err := exec.CommandContext(ctx, micromamba, slices.Concat(create, flags, packages)...).CombinedOutput()
	if err != nil {
		return fmt.Errorf("installing %s: %w: %s", packages[0], err, strings.Join(strings.Fields(string(out)), " "))
	}
	return nil
}
