// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"context"
	"io"
	"path/filepath"

	"github.com/windlass-dev/windlass/test/env/cache"
)

// Prometheus returns the path of the Prometheus server: the one on the PATH, or one in the user's cache. Otherwise it is downloaded
// from conda-forge, and only as a last resort compiled from the repository at root.
func Prometheus(ctx context.Context, root string, log io.Writer) (string, error) {
	const name = "prometheus"
	return cache.Program(ctx, name, log, cache.Conda(name+"-conda", []string{"prometheus>=2.34"}, name), builtPrometheus(root, name))
}

// Promtool returns the path of promtool: the one on the PATH, or else one that is built once, since conda-forge's package lacks it.
func Promtool(ctx context.Context, root string, log io.Writer) (string, error) {
	return cache.Program(ctx, "promtool", log, builtPrometheus(root, "promtool"))
}

// builtPrometheus builds a command of Prometheus without the service discovery of cloud providers, whose SDKs are most of its code.
func builtPrometheus(root, name string) cache.Entry {
	return cache.Built(name, filepath.Join(root, "test", "binaries", "prometheus"), cache.Recipe{
		Name: name, Package: "github.com/prometheus/prometheus/cmd/" + name, Tags: "remove_all_sd", Usual: "2 to 5 minutes",
	})
}
