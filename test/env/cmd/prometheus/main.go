// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Command prometheus prints the path of the Prometheus server or of promtool, downloading or building it if there is none.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"github.com/windlass-dev/windlass/test/env"
)

func main() {
	promtool := flag.Bool("promtool", false, "provide promtool instead of the server")
	flag.Parse()
	path, err := provide(*promtool)
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	fmt.Println(path)
}

func provide(promtool bool) (string, error) {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	root, err := env.RepositoryRoot()
	if err != nil {
		return "", err
	}
	if promtool {
		return env.Promtool(ctx, root, os.Stderr)
	}
	return env.Prometheus(ctx, root, os.Stderr)
}
