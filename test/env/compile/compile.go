// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package compile runs go build, and reports its progress in whole lines, which suit both a terminal and a log. It imports only the
// standard library, so it is ready long before the programs that it compiles.
package compile

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"os/exec"
	"slices"
	"strings"
	"time"
)

// Build describes a run of go build.
type Build struct {
	// Dir and Env are the working directory and the environment of the go command. They default to those of this process.
	Dir string
	Env []string
	// Flags, Output and Packages are its arguments.
	Flags    []string
	Output   string
	Packages []string
	// Interval is the time between two progress messages. Defaults to 10 seconds.
	Interval time.Duration
}

// Run compiles the packages. A build that is shorter than the interval prints nothing. The error has the compiler's messages.
func (b Build) Run(ctx context.Context, log io.Writer) error {
	ticker := time.NewTicker(cmp.Or(b.Interval, 10*time.Second))
	defer ticker.Stop()
	p := &progress{log: log, start: time.Now(), ticks: ticker.C}
	// This downloads the modules, and prints a line for each package that is not in the build cache.
	stale, err := p.run(b.command(ctx, "list", "-deps", "-f", "{{if .Stale}}{{.ImportPath}}{{end}}"))
	if err != nil {
		return err
	}
	p.total = bytes.Count(stale, []byte("\n"))
	_, err = p.run(b.command(ctx, "build", "-v", "-o", b.Output))
	return err
}

func (b Build) command(ctx context.Context, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "go", slices.Concat(args, b.Flags, b.Packages)...)
	cmd.Dir = b.Dir
	cmd.Env = b.Env
	return cmd
}

// progress parses the output of the go command, which prints a line for each module that it downloads and each package that it compiles.
type progress struct {
	log   io.Writer
	start time.Time
	ticks <-chan time.Time

	downloaded, compiled, total int
	rest                        []string // All other lines are kept to explain a failure.
}

// run reports at each tick until the command has exited.
func (p *progress) run(cmd *exec.Cmd) (stdout []byte, err error) {
	var out bytes.Buffer
	cmd.Stdout = &out
	stderr, err := cmd.StderrPipe()
	if err != nil {
		return nil, err
	}
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	lines := make(chan string)
	go func() {
		defer close(lines)
		for scanner := bufio.NewScanner(stderr); scanner.Scan(); {
			lines <- scanner.Text()
		}
	}()
	for open := true; open; {
		var line string
		select {
		case line, open = <-lines:
			p.count(line)
		case <-p.ticks:
			p.report()
		}
	}
	if err := cmd.Wait(); err != nil {
		return nil, fmt.Errorf("%s: %w\n%s", strings.Join(cmd.Args[:2], " "), err, strings.Join(p.rest, "\n"))
	}
	return out.Bytes(), nil
}

func (p *progress) count(line string) {
	switch {
	case line == "":
	case strings.HasPrefix(line, "go: downloading "):
		p.downloaded++
	case strings.ContainsAny(line, " :"):
		p.rest = append(p.rest, line)
	default:
		p.compiled++
	}
}

func (p *progress) report() {
	var state string
	switch {
	case p.total > 0 && p.compiled >= p.total:
		state = "linking"
	case p.total > 0:
		state = fmt.Sprintf("%d of %d packages", p.compiled, p.total)
	case p.downloaded > 0:
		state = fmt.Sprintf("downloading modules: %d so far", p.downloaded)
	default:
		state = "reading the sources"
	}
	seconds := int(time.Since(p.start).Seconds())
	_, _ = fmt.Fprintf(p.log, "  %2d:%02d  %s\n", seconds/60, seconds%60, state)
}
