// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"syscall"
	"time"
)

// Program is a running binary. On Linux it is killed when this process exits.
type Program struct {
	process *process
}

// built has the paths that this process has built. Even a build that has nothing to do takes over a second.
var built sync.Map

// Build compiles cmd/<name> into the repository's bin directory and returns the path of the binary.
// Targets that depend on make build set WINDLASS_BUILT, which skips the build.
func (w *World) Build(ctx context.Context, name string) (string, error) {
	if err := DependOnSources(w.root); err != nil {
		return "", err
	}
	path := filepath.Join(w.root, "bin", name)
	if _, done := built.Load(path); done || os.Getenv("WINDLASS_BUILT") != "" {
		return path, nil
	}
	cmd := exec.CommandContext(ctx, "go", "build", "-o", path, "./cmd/"+name)
	cmd.Dir = w.root
	begin := time.Now()
	if out, err := cmd.CombinedOutput(); err != nil {
		return "", fmt.Errorf("building %s: %w\n%s", name, err, out)
	}
	built.Store(path, true)
	_, _ = fmt.Fprintf(w.opts.Log, "built %s in %s\n", name, time.Since(begin).Round(100*time.Millisecond))
	return path, nil
}

// Root returns the repository's directory.
func (w *World) Root() string { return w.root }

// Run starts a binary that is killed on Close, and appends its output to <name>.log in World.Dir.
func (w *World) Run(name, path string, args ...string) (*Program, error) {
	p, err := Run(w.dir, name, path, args...)
	if err == nil {
		w.onClose(func() error { p.Kill(); return nil })
	}
	return p, err
}

// Run starts a binary, and appends its output to <name>.log in the directory logs.
func Run(logs, name, path string, args ...string) (*Program, error) {
	p, err := start(name, filepath.Join(logs, name+".log"), append([]string{path}, args...)...)
	if err != nil {
		return nil, err
	}
	return &Program{process: p}, nil
}

// Kill sends SIGKILL to simulate a crash, and waits for the process to exit.
func (p *Program) Kill() { p.process.kill() }

// Stop sends SIGTERM and waits until the process exits or ctx is done.
func (p *Program) Stop(ctx context.Context) error {
	if err := p.process.signal(syscall.SIGTERM); err != nil {
		return err
	}
	select {
	case <-p.process.done:
		return nil
	case <-ctx.Done():
		return fmt.Errorf("%s does not end: %w", p.process.name, ctx.Err())
	}
}

// Ended returns why the process exited, or nil while it is running.
func (p *Program) Ended() error {
	select {
	case <-p.process.done:
		return p.process.exitError()
	default:
		return nil
	}
}

// WaitFor polls a health endpoint until it responds with 200, and fails early if the process exits.
func (p *Program) WaitFor(ctx context.Context, url string) error {
	return p.process.waitFor(ctx, http.DefaultClient, url)
}

// PID returns the ID of the process.
func (p *Program) PID() int { return p.process.cmd.Process.Pid }
