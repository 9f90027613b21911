// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Command windlass plans, monitors and controls the upgrades of a fleet. It uses the hub's API and files; only inventory,
// versions, preflight, register, unregister and cleanup can connect to a management cluster. Installed as kubectl-windlass, it is a
// kubectl plugin.
package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"

	_ "golang.org/x/crypto/x509roots/fallback" // the images have no CA certificates

	"github.com/windlass-dev/windlass/cmd/windlass/cli"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	term.UseScreen(term.ScreenOf(os.Stdout))
	code := cli.Run(ctx, os.Args, os.Stdout, os.Stderr)
	stop()
	os.Exit(code)
}
