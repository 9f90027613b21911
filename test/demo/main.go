// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Command demo shows the main job on real API servers: a policy takes a good release through its canary and its waves, and stops a bad
// one. The machines are upgraded in place, or with -clusterapi replaced by Cluster API. It fails if an invariant is violated. With
// -sandbox, it leaves the commands to the user.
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
)

func main() {
	ctrl.SetLogger(logr.Discard())
	clusterAPI := flag.Bool("clusterapi", false, "upgrade clusters whose machines Cluster API replaces")
	byHand := flag.Bool("sandbox", false, "start the fleet, and keep it running until Ctrl-C")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	var err error
	switch {
	case *byHand && *clusterAPI:
		err = tryClusterAPI(ctx)
	case *byHand:
		err = try(ctx)
	case *clusterAPI:
		err = run(ctx, "clusterapi", "make sandbox-clusterapi", replacing)
	default:
		err = run(ctx, "in-place", "make sandbox", inPlace)
	}
	interrupted := ctx.Err() != nil
	stop()
	if interrupted {
		fmt.Println("\nStopped.")
	} else if err != nil {
		_, _ = fmt.Fprintln(term.Escaped{Writer: os.Stderr}, "\nError:", err)
		os.Exit(1)
	}
}
