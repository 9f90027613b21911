// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"context"
	"io"
	"os/exec"
	"path/filepath"
)

// prometheusVersion is the release that the module test/binaries/prometheus builds.
const prometheusVersion = "v3.16.0"

// Prometheus returns the path of the Prometheus server: the one on the PATH, or one that an earlier run has left in the repository
// at root. Otherwise it is downloaded from conda-forge, and compiled only as a last resort.
func Prometheus(ctx context.Context, root string, log io.Writer) (string, error) {
	const name = "prometheus"
	conda := filepath.Join(root, "bin", "prometheus", "conda", name)
	for _, candidate := range []string{name, filepath.Join(builtPrometheusDir(root), name), conda} {
		if path, err := exec.LookPath(candidate); err == nil {
			return path, nil
		}
	}
	if err := InstallFromConda(ctx, filepath.Dir(conda), []string{"prometheus>=2.34"}, name); err != nil {
		logf(log, "conda-forge provides no Prometheus: %v", err)
		return buildPrometheus(ctx, root, name, log)
	}
	logf(log, "using the Prometheus of conda-forge in %s", filepath.Dir(conda))
	return conda, nil
}

// Promtool returns the path of promtool: the one on the PATH, or else one that is built once, since conda-forge's package lacks it.
func Promtool(ctx context.Context, root string, log io.Writer) (string, error) {
	if path, err := exec.LookPath("promtool"); err == nil {
		return path, nil
	}
	return buildPrometheus(ctx, root, "promtool", log)
}

func builtPrometheusDir(root string) string {
	return filepath.Join(root, "bin", "prometheus", prometheusVersion)
}

// buildPrometheus builds a command of Prometheus without the service discovery of cloud providers, whose SDKs are most of its code.
func buildPrometheus(ctx context.Context, root, name string, log io.Writer) (string, error) {
	dir := builtPrometheusDir(root)
	return filepath.Join(dir, name), Build(ctx, filepath.Join(root, "test", "binaries", "prometheus"), dir, log, Recipe{
		Name: name, Package: "github.com/prometheus/prometheus/cmd/" + name, Usual: "2 to 5 minutes",
		Flags: []string{"-tags", "remove_all_sd", "-ldflags", "-s -w"},
	})
}
