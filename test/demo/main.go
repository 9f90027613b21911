// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Command demo shows the main job on real API servers: a policy takes a good release through its canary and its waves, and stops a bad
// one. The machines are upgraded in place, or with -clusterapi replaced by Cluster API. It fails if an invariant is violated, or
// if the README misquotes it. With -sandbox, it leaves the commands to the user.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"github.com/go-logr/logr"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/test/capistack"
	"github.com/windlass-dev/windlass/test/env"
)

func main() {
	ctrl.SetLogger(logr.Discard())
	clusterAPI := flag.Bool("clusterapi", false, "upgrade clusters whose machines Cluster API replaces")
	byHand := flag.Bool("sandbox", false, "start the fleet, and keep it running until Ctrl-C")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	err := start(ctx, *byHand, *clusterAPI)
	interrupted := ctx.Err() != nil
	stop()
	if interrupted {
		fmt.Println("\nStopped.")
	} else if err != nil {
		_, _ = fmt.Fprintln(term.Escaped{Writer: os.Stderr}, "\nError:", err)
		os.Exit(1)
	}
}

func start(ctx context.Context, byHand, clusterAPI bool) error {
	if err := provideServers(ctx, clusterAPI); err != nil {
		return err
	}
	switch {
	case byHand && clusterAPI:
		return tryClusterAPI(ctx)
	case byHand:
		return try(ctx)
	case clusterAPI:
		return run(ctx, "clusterapi", "make sandbox-clusterapi", replacing)
	}
	return run(ctx, "in-place", "make sandbox", inPlace)
}

// provideServers downloads or compiles any missing third-party programs, with progress in the terminal, before the demo's clock starts.
func provideServers(ctx context.Context, clusterAPI bool) error {
	if _, err := env.Binaries(ctx); err != nil {
		return err
	}
	if _, err := env.Kubectl(ctx, os.Stderr); err != nil || !clusterAPI {
		return err
	}
	_, err := capistack.Binaries(ctx, os.Stderr)
	return err
}
