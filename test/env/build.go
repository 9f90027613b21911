// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// progressInterval is the minimum time between two progress messages of a build.
const progressInterval = 5 * time.Second

// Recipe describes how to build a binary from a nested module of the repository.
type Recipe struct {
	// Name is the file name of the binary.
	Name string
	// Package is the main package, as an import path or relative to the module.
	Package string
	// Flags are additional flags for go build.
	Flags []string
	// Usual is the typical build time with an empty build cache.
	Usual string
}

// kubernetesRecipe builds a Kubernetes component. It sets the version, which Cluster API reads and which defaults to v0.0.0-master.
func kubernetesRecipe(name, usual string) Recipe {
	const version = "-X k8s.io/component-base/version.git"
	minor := strings.Split(strings.TrimPrefix(KubernetesVersion, "v"), ".")
	return Recipe{
		Name: name, Package: "k8s.io/kubernetes/cmd/" + name, Usual: usual,
		Flags: []string{"-ldflags", fmt.Sprintf("-s -w %[1]sVersion=%[2]s %[1]sMajor=%[3]s %[1]sMinor=%[4]s",
			version, KubernetesVersion, minor[0], minor[1])},
	}
}

// setupEnvtest is controller-runtime's tool for downloading prebuilt test binaries.
const setupEnvtest = "sigs.k8s.io/controller-runtime/tools/setup-envtest@v0.25.3"

// fetchTimeout allows for compiling setup-envtest and for a download over a slow line.
// Without a network, the connection fails and nothing waits for this timeout.
const fetchTimeout = 15 * time.Minute

// fetchBinaries downloads the newest patch release of a minor version into setup-envtest's store.
func fetchBinaries(ctx context.Context, minor string) error {
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	var stderr bytes.Buffer
	cmd := goCommand(ctx, "", "run", setupEnvtest, "use", minor+".x", "-p", "path")
	cmd.Stderr = &stderr
	if err := cmd.Run(); err != nil {
		lines := strings.Split(strings.TrimSpace(stderr.String()), "\n")
		return fmt.Errorf("%w: %s", err, lines[max(0, len(lines)-2)]) // the last line repeats the exit code
	}
	return nil
}

func buildBinaries(ctx context.Context, root, dir string, log io.Writer) error {
	etcd := Recipe{Name: "etcd", Package: "./etcd", Flags: []string{"-ldflags", "-s -w"}, Usual: "1 minute"}
	return Build(ctx, filepath.Join(root, "test", "binaries"), dir, log, etcd, kubernetesRecipe("kube-apiserver", "5 minutes"))
}

// Build compiles the binaries that are missing from dir, using the Go module in the directory module. Only one process
// builds into dir at a time; the others wait and reuse the result. Progress is written to log.
func Build(ctx context.Context, module, dir string, log io.Writer, programs ...Recipe) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	unlock, err := lockFile(ctx, filepath.Join(dir, ".lock"), func() {
		logf(log, "another process is building %s; waiting for it", dir)
	})
	if err != nil {
		return err
	}
	defer unlock()
	for _, r := range programs {
		target := filepath.Join(dir, r.Name)
		if _, err := os.Stat(target); err == nil {
			continue
		}
		if err := r.build(ctx, module, target, log); err != nil {
			return fmt.Errorf("building %s: %w", r.Name, err)
		}
	}
	return nil
}

// build compiles to a temporary file and renames it, so that target is never partially written.
func (r Recipe) build(ctx context.Context, module, target string, log io.Writer) error {
	start := time.Now()
	logf(log, "building %s into %s, once: usually %s on two cores", r.Name, filepath.Dir(target), r.Usual)
	p := &progress{name: r.Name, log: log, start: start, lastReport: start}
	list := goCommand(ctx, module, slices.Concat([]string{"list", "-deps"}, r.Flags, []string{r.Package})...)
	packages, err := p.run(list)
	if err != nil {
		return err
	}
	p.total = bytes.Count(packages, []byte("\n"))
	partial := fmt.Sprintf("%s.%d.partial", target, os.Getpid())
	defer func() { _ = os.Remove(partial) }() // After a successful build the file no longer exists.
	args := append([]string{"build", "-v", "-o", partial}, r.Flags...)
	if _, err := p.run(goCommand(ctx, module, append(args, r.Package)...)); err != nil {
		return err
	}
	if err := os.Rename(partial, target); err != nil {
		return err
	}
	logf(log, "built %s in %s: %d of %d packages compiled, the others were cached",
		r.Name, time.Since(start).Round(time.Second), p.compiled, p.total)
	return nil
}

func goCommand(ctx context.Context, dir string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "GOWORK=off", "GOFLAGS=-trimpath") // This shares the build cache of make.
	return cmd
}

// progress parses the output of the go command, which prints a line for each downloaded module and each compiled package.
type progress struct {
	name              string
	log               io.Writer
	start, lastReport time.Time

	total      int
	downloaded int
	compiled   int
	rest       []string // All other lines are kept to explain a failure.
}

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
	lines := bufio.NewScanner(stderr)
	for lines.Scan() {
		p.line(lines.Text(), time.Now())
	}
	if err := cmd.Wait(); err != nil {
		return nil, fmt.Errorf("%s: %w\n%s", strings.Join(cmd.Args[:2], " "), err, strings.Join(p.rest, "\n"))
	}
	return out.Bytes(), nil
}

func (p *progress) line(line string, now time.Time) {
	switch {
	case strings.HasPrefix(line, "go: downloading "):
		p.downloaded++
	case strings.ContainsAny(line, " :"):
		p.rest = append(p.rest, line)
	default:
		p.compiled++
	}
	if now.Sub(p.lastReport) < progressInterval {
		return
	}
	p.lastReport = now
	elapsed := now.Sub(p.start).Round(time.Second)
	if p.compiled == 0 {
		logf(p.log, "  %s: %d modules downloaded, %s", p.name, p.downloaded, elapsed)
		return
	}
	logf(p.log, "  %s: %d of at most %d packages compiled, %s", p.name, p.compiled, p.total, elapsed)
}

func logf(w io.Writer, format string, args ...any) {
	_, _ = fmt.Fprintf(w, format+"\n", args...) // A logging error must not fail the build.
}
