// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/test/demo/sandbox"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fleet"
)

const (
	outputDir = ".demo"
	width     = 100
)

// demo is a running hub and the output about it.
type demo struct {
	// out is the terminal, the transcript and the log. log is only the log.
	out, log   io.Writer
	transcript strings.Builder
	// dir has the demo's files.
	dir   string
	begin time.Time

	sandbox *sandbox.Sandbox
	witness *fleet.Witness
	// dashboard is its address, if it runs.
	dashboard string
	// closers stop the environment, in reverse order.
	closers []io.Closer
	// catalog, canary and the concurrency of each wave are those of the policy.
	catalog, canary string
	limits          map[string]int
	// times are the current settings of the policy that upgrades in place.
	times sandbox.Times
	// printed has the keys of the milestones that have been printed.
	printed map[string]bool
}

func run(ctx context.Context, name, sandboxCommand string, scenario func(context.Context, *demo) error) error {
	dir := filepath.Join(outputDir, name)
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	log, err := os.Create(dir + ".log")
	if err != nil {
		return err
	}
	d := &demo{log: log, dir: dir, begin: time.Now(), closers: []io.Closer{log}, printed: map[string]bool{}}
	d.out = io.MultiWriter(os.Stdout, &d.transcript, log)
	defer d.close()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	if err := errors.Join(scenario(ctx, d), d.saveHubLog()); err != nil {
		return fmt.Errorf("%w\nThe full log is in %s", err, log.Name())
	}
	d.printf("The demo took %s. The full log is in %s. To try it yourself: %s", time.Since(d.begin).Round(time.Second), log.Name(), sandboxCommand)
	if d.dashboard != "" {
		printLine(d.out, "\nThe dashboard is served at %s until you press Ctrl-C.", d.dashboard)
		<-ctx.Done()
	}
	return nil
}

func (d *demo) close() {
	for _, c := range slices.Backward(d.closers) {
		_ = c.Close() // The process ends anyway.
	}
}

// observe starts the witness, writes the output of windlass watch to the log, and with BOARD=1 serves the dashboard.
func (d *demo) observe(ctx context.Context, limits map[string]int) (err error) {
	d.limits = limits
	if d.witness, err = d.sandbox.Watch(ctx, fleet.Rules{Limits: limits}); err != nil {
		return err
	}
	go func() {
		if err := show.Watch(ctx, d.sandbox.Hub, show.WatchOptions{Out: d.log, Namespace: env.HubNamespace}); err != nil {
			printLine(d.log, "windlass watch failed: %v", err)
		}
	}()
	if os.Getenv("BOARD") == "" {
		return nil
	}
	if d.dashboard, err = d.sandbox.RunDashboard(ctx); err != nil {
		return err
	}
	printLine(d.out, "Open %s to follow it in a browser.", d.dashboard)
	return nil
}

// saveHubLog appends the log of the hub, if that has started, to the log of the demo.
func (d *demo) saveHubLog() error {
	if d.sandbox == nil || d.sandbox.RunningHub() == nil {
		return nil
	}
	text, err := os.ReadFile(d.sandbox.HubLog())
	if err != nil {
		return err
	}
	printLine(d.log, "\nThe log of the hub:\n%s", text)
	return nil
}

// printf prints a paragraph.
func (d *demo) printf(text string, args ...any) {
	_, _ = io.WriteString(d.out, term.Wrap(width, "", "", fmt.Sprintf(text, args...)))
}

// chapter prints a paragraph after an empty line.
func (d *demo) chapter(text string, args ...any) {
	printLine(d.out, "")
	d.printf(text, args...)
}

func printLine(out io.Writer, text string, args ...any) {
	_, _ = fmt.Fprintf(out, text+"\n", args...)
}

// command prints a command line and runs it. Its warnings go to the log.
func (d *demo) command(ctx context.Context, stdout io.Writer, line string) error {
	printLine(d.out, "$ %s", line)
	command := d.sandbox.Shell(ctx, line)
	command.Stdout = stdout
	command.Stderr = d.log
	if err := command.Run(); err != nil {
		return fmt.Errorf("%s: %w", line, err)
	}
	return nil
}
