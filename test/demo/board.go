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
)

// withBoard reports whether the demo should serve the dashboard (make demo BOARD=1).
func withBoard() bool { return os.Getenv("BOARD") != "" }

// openBoard runs `windlass board` for the hub of a demo.
func (d *demo) openBoard(ctx context.Context) error {
	if !withBoard() {
		return nil
	}
	program, err := d.fleet.World.Build(ctx, "windlass")
	if err != nil {
		return err
	}
	if _, err := d.fleet.World.Run("board", program, "board", "--kubeconfig="+d.kubeconfig(), "--namespace="+env.HubNamespace); err != nil {
		return err
	}
	return wait.PollUntilContextTimeout(ctx, 100*time.Millisecond, time.Minute, true, func(context.Context) (bool, error) {
		printed, err := os.ReadFile(filepath.Join(d.fleet.World.Dir(), "board.log"))
		address := boardURL.Find(printed)
		if address != nil {
			printLine(d.out, "Open %s to follow it in a browser.", address)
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
