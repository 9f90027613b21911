// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Command record runs the hub and the agent of a release on real API servers, and records what they have stored in the middle of their
// rollouts. Package released has the steps.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"time"

	"github.com/go-logr/logr"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/windlass-dev/windlass/test/released"
)

func main() {
	ctrl.SetLogger(logr.Discard())
	dir := flag.String("dir", "", "directory with install.yaml, member.yaml and scenario.yaml; stored.yaml and backup.json are written to it")
	bin := flag.String("bin", "", "directory with the binaries of the release; further arguments are flags for its hub and agent")
	flag.Parse()
	if err := run(*dir, *bin, flag.Args()); err != nil {
		fmt.Fprintln(os.Stderr, "record:", err)
		os.Exit(1)
	}
}

func run(dir, bin string, args []string) error {
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Minute)
	defer cancel()
	scratch, err := os.MkdirTemp("", "windlass-record-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(scratch) }()
	f, err := released.Start(ctx, process{log.Default(), scratch}, dir, os.Stderr)
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }()
	if err := f.Create(ctx, f.Hub, "install.yaml"); err != nil {
		return err
	}
	if _, err := f.Run(ctx, f.Members[released.Agent].Server, filepath.Join(bin, "windlass-engine"), args...); err != nil {
		return err
	}
	if _, err := f.Run(ctx, f.Hub, filepath.Join(bin, "windlass-hub"), append(args, "--hub-id="+released.HubID, "--probe-interval=1s")...); err != nil {
		return err
	}
	f.CLI = filepath.Join(bin, "windlass")
	if err := f.Play(ctx); err != nil {
		return err
	}
	return errors.Join(f.Record(ctx), f.Backup(ctx))
}

// process runs the Git server in place of a test. Its listeners end with the process.
type process struct {
	*log.Logger
	dir string
}

func (process) Helper()           {}
func (process) Cleanup(func())    {}
func (p process) TempDir() string { return p.dir }
func (p process) Skip(why ...any) { p.Fatal(why...) }
