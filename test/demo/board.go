// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fleet"
)

// withBoard reports whether the demo should serve the dashboard (make demo BOARD=1).
func withBoard() bool { return os.Getenv("BOARD") != "" }

// openBoard runs `windlass board` for the hub of a demo.
func openBoard(ctx context.Context, out io.Writer, f *fleet.Fleet) error {
	if !withBoard() {
		return nil
	}
	program, err := f.World.Build(ctx, "windlass")
	if err != nil {
		return err
	}
	kubeconfig := filepath.Join(f.World.Dir(), "person")
	if err := os.WriteFile(kubeconfig, f.Server.Kubeconfig(), 0o600); err != nil {
		return err
	}
	if _, err := f.World.Run("board", program, "board", "--kubeconfig="+kubeconfig, "--namespace="+env.HubNamespace); err != nil {
		return err
	}
	return wait.PollUntilContextTimeout(ctx, 100*time.Millisecond, time.Minute, true, func(context.Context) (bool, error) {
		printed, err := os.ReadFile(filepath.Join(f.World.Dir(), "board.log"))
		address := boardURL.Find(printed)
		if address != nil {
			printLine(out, "Open %s to follow it in a browser.\n", address)
		}
		return address != nil, err
	})
}

var boardURL = regexp.MustCompile(`http://localhost:\S+`)

// waitForInterrupt keeps the environment running for the dashboard until the user presses Ctrl-C.
func waitForInterrupt(ctx context.Context, out io.Writer) {
	if withBoard() {
		printLine(out, "\nThe dashboard is served at http://localhost:8765 until you press Ctrl-C.")
		<-ctx.Done()
	}
}
