// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"runtime"
	"syscall"
	"time"
)

// process is a child process. On Linux it is killed when its parent exits.
type process struct {
	name string
	log  string // path of the log file
	cmd  *exec.Cmd
	done chan struct{} // closed when the process has exited
}

// start starts a child process and appends its output to the file log.
func start(name, log string, command ...string) (*process, error) {
	f, err := os.OpenFile(log, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o644)
	if err != nil {
		return nil, err
	}
	p := &process{name: name, log: log, cmd: exec.Command(command[0], command[1:]...), done: make(chan struct{})}
	p.cmd.Stdout, p.cmd.Stderr = f, f
	p.cmd.SysProcAttr = childAttributes()
	started := make(chan error)
	go func() {
		// The parent's death signal is bound to the thread that started the child.
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		defer close(p.done)
		defer func() { _ = f.Close() }()
		err := p.cmd.Start()
		started <- err
		if err == nil {
			_ = p.cmd.Wait() // exitError reports the cause.
		}
	}()
	if err := <-started; err != nil {
		return nil, fmt.Errorf("starting %s: %w", name, err)
	}
	return p, nil
}

// kill sends SIGKILL and waits for the process to exit.
func (p *process) kill() {
	_ = p.cmd.Process.Kill() // The process may have exited already.
	<-p.done
}

func (p *process) signal(s syscall.Signal) error {
	if err := p.cmd.Process.Signal(s); err != nil {
		return fmt.Errorf("sending %s to %s: %w", s, p.name, err)
	}
	if s == syscall.SIGSTOP {
		return p.waitStopped()
	}
	return nil
}

// waitStopped waits until SIGSTOP has stopped every thread. Until then the process may still respond to requests.
func (p *process) waitStopped() error {
	var status syscall.WaitStatus
	for {
		_, err := syscall.Wait4(p.cmd.Process.Pid, &status, syscall.WUNTRACED, nil)
		if !errors.Is(err, syscall.EINTR) {
			return err
		}
	}
}

// waitFor polls a health endpoint until it responds with 200, and fails early if the process exits.
func (p *process) waitFor(ctx context.Context, c *http.Client, url string) error {
	ticker := time.NewTicker(250 * time.Millisecond)
	defer ticker.Stop()
	for {
		err := probe(ctx, c, url)
		if err == nil {
			return nil
		}
		select {
		case <-ticker.C:
		case <-p.done:
			return p.exitError()
		case <-ctx.Done():
			return fmt.Errorf("%s is not ready (%w); its log is %s; last answer: %w", p.name, ctx.Err(), p.log, err)
		}
	}
}

// probe returns an error unless url responds with 200 within 5 seconds.
func probe(ctx context.Context, c *http.Client, url string) error {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	resp, err := c.Do(req)
	if err != nil {
		return err
	}
	defer func() { _ = resp.Body.Close() }()
	if resp.StatusCode != http.StatusOK {
		return fmt.Errorf("%s answers %s", url, resp.Status)
	}
	return nil
}

// exitError describes why the process exited, using the end of its log.
func (p *process) exitError() error {
	output, err := os.ReadFile(p.log)
	if err != nil {
		return err
	}
	if bytes.Contains(output, []byte("address already in use")) {
		return fmt.Errorf("%s: %w", p.name, errPortTaken)
	}
	const most = 2000
	if len(output) > most {
		output = output[len(output)-most:]
	}
	return fmt.Errorf("%s ended: %s; the end of its log %s:\n%s", p.name, p.cmd.ProcessState, p.log, output)
}
