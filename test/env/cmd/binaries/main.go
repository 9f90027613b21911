// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Command binaries prints the directory of etcd and kube-apiserver, downloading or building them if necessary.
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
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	controllerManager := flag.Bool("controller-manager", false, "also provide kube-controller-manager")
	flag.Parse()
	dir, err := env.Binaries(ctx)
	if err == nil && *controllerManager {
		_, err = env.ControllerManager(ctx, dir, os.Stderr)
	}
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	fmt.Println(dir)
}
