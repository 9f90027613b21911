// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Command demo shows the main job on real API servers: a policy from windlass policy new --follow takes a good release through its
// canary to the fleet, and stops a bad one. In five clusters the machines are upgraded in place. With -clusterapi there are four, whose
// machines Cluster API replaces. It fails if an invariant is violated.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/go-logr/logr"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/windlass-dev/windlass/cmd/windlass/format"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fleet"
)

const (
	outputDir = ".demo"
	width     = 100
	// namespace contains the workload clusters.
	namespace = "shop"
)

func main() {
	ctrl.SetLogger(logr.Discard())
	clusterAPI := flag.Bool("clusterapi", false, "upgrade clusters whose machines Cluster API replaces")
	flag.Parse()
	name, scenario := "in-place", inPlace
	if *clusterAPI {
		name, scenario = "clusterapi", replacing
	}
	if err := run(ctrl.SetupSignalHandler(), name, scenario); err != nil {
		_, _ = fmt.Fprintln(format.Escaped{Writer: os.Stderr}, "\ndemo failed:", err)
		os.Exit(1)
	}
}

// demo is a running hub and the output about it.
type demo struct {
	// out is the terminal and the log. log is only the log.
	out, log io.Writer
	// path is that of the demo's files, without an extension.
	path  string
	begin time.Time

	fleet   *fleet.Fleet
	witness *fleet.Witness
	// closers stop the environment, in reverse order.
	closers []io.Closer
	// catalog and canary are those of the draft.
	catalog, canary string
	// printed has the keys of the milestones that have been printed.
	printed map[string]bool
}

func run(ctx context.Context, name string, scenario func(context.Context, *demo) error) error {
	if err := os.MkdirAll(outputDir, 0o755); err != nil {
		return err
	}
	path := filepath.Join(outputDir, name)
	log, err := os.Create(path + ".log")
	if err != nil {
		return err
	}
	d := &demo{
		out: io.MultiWriter(os.Stdout, log), log: log, path: path, begin: time.Now(), closers: []io.Closer{log}, printed: map[string]bool{},
	}
	defer d.close()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	if err := errors.Join(scenario(ctx, d), d.saveHubLog()); err != nil {
		return fmt.Errorf("%w\nThe full log is in %s", err, log.Name())
	}
	d.printf("The demo took %s. The full log is in %s.", time.Since(d.begin).Round(time.Second), log.Name())
	waitForInterrupt(ctx, d.out)
	return nil
}

func (d *demo) close() {
	for i := range d.closers {
		_ = d.closers[len(d.closers)-1-i].Close() // The process ends anyway.
	}
}

// start starts the API servers of a hub and of its management clusters.
func (d *demo) start(ctx context.Context, members ...fleet.Member) (err error) {
	if d.fleet, err = fleet.Start(ctx, d.log, members...); err != nil {
		return err
	}
	d.closers = append(d.closers, d.fleet)
	return os.WriteFile(d.kubeconfig(), d.fleet.Server.Kubeconfig(), 0o600)
}

func (d *demo) kubeconfig() string { return filepath.Join(d.fleet.World.Dir(), "operator.kubeconfig") }

// saveHubLog appends the log of the hub, if that has started, to the log of the demo.
func (d *demo) saveHubLog() error {
	if d.fleet == nil || d.fleet.RunningHub() == nil {
		return nil
	}
	text, err := os.ReadFile(filepath.Join(d.fleet.World.Dir(), "windlass-hub.log"))
	if err != nil {
		return err
	}
	printLine(d.log, "\nThe log of the hub:\n%s", text)
	return nil
}

// printf prints a paragraph.
func (d *demo) printf(text string, args ...any) {
	_, _ = io.WriteString(d.out, format.Wrap(width, "", "", fmt.Sprintf(text, args...)))
}

// chapter prints a paragraph after an empty line.
func (d *demo) chapter(text string, args ...any) {
	printLine(d.out, "")
	d.printf(text, args...)
}

func printLine(out io.Writer, text string, args ...any) {
	_, _ = fmt.Fprintf(out, text+"\n", args...)
}

// windlass prints a command, and writes its output to stdout.
func (d *demo) windlass(ctx context.Context, stdout io.Writer, args ...string) error {
	printLine(d.out, "$ windlass %s", strings.Join(args, " "))
	return d.runWindlass(ctx, stdout, d.out, args...)
}

func (d *demo) runWindlass(ctx context.Context, stdout, stderr io.Writer, args ...string) error {
	program, err := d.fleet.World.Build(ctx, "windlass")
	if err != nil {
		return err
	}
	command := exec.CommandContext(ctx, program, append(args, "--namespace="+env.HubNamespace)...)
	command.Env = append(os.Environ(), "KUBECONFIG="+d.kubeconfig())
	command.Stdout, command.Stderr = stdout, stderr
	return command.Run()
}
