// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cache

import (
	"context"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/test/env/compile"
)

// Recipe describes how to build a binary. It gets no symbol table and no DWARF.
type Recipe struct {
	// Name is the file name of the binary.
	Name string
	// Package is the main package, as an import path or relative to the module.
	Package string
	// Tags and LinkerFlags are passed to go build, as -tags and as further -ldflags.
	Tags, LinkerFlags string
	// Usual is the typical build time on two cores, with an empty build cache.
	Usual string
}

// Built returns an entry with binaries that are compiled from the Go module in the directory module.
func Built(name, module string, recipes ...Recipe) Entry {
	inputs := func(hash io.Writer) error {
		for _, r := range recipes {
			_, _ = fmt.Fprintf(hash, "%q\n", append(r.flags(), r.Name, r.Package))
		}
		return writeSources(hash, module)
	}
	return Entry{name: name, inputs: inputs, fill: func(ctx context.Context, dir string, log io.Writer) error {
		for _, r := range recipes {
			_, _ = fmt.Fprintf(log, "Compiling %s. This happens once, and usually takes %s on two cores.\n", r.Name, r.Usual)
			build := compile.Build{
				Dir: module, Env: Environment(), Flags: r.flags(), Packages: []string{r.Package}, Output: filepath.Join(dir, r.Name),
			}
			if err := build.Run(ctx, log); err != nil {
				return fmt.Errorf("building %s: %w", r.Name, err)
			}
		}
		return nil
	}}
}

func (r Recipe) flags() []string {
	return []string{"-buildvcs=false", "-tags=" + r.Tags, "-ldflags=-s -w " + r.LinkerFlags}
}

// Environment returns the environment of a go command that compiles a third-party program. The binary is static, whoever builds it first.
// Of the caller's GOFLAGS only those of the compiler remain, so that it shares the build cache of make.
func Environment() []string {
	flags := slices.DeleteFunc(strings.Fields(os.Getenv("GOFLAGS")), func(flag string) bool { return !strings.HasPrefix(flag, "-gcflags=") })
	return append(os.Environ(), "GOWORK=off", "CGO_ENABLED=0", "GOFLAGS="+strings.Join(append(flags, "-trimpath"), " "))
}

// writeSources writes the relative names and the contents of a module's go.mod, go.sum and Go files. It omits nested modules.
func writeSources(w io.Writer, module string) error {
	files := os.DirFS(module)
	return fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && name != "." && exists(filepath.Join(module, name, "go.mod")):
			return fs.SkipDir
		case !slices.Contains([]string{".go", ".mod", ".sum"}, filepath.Ext(name)):
			return nil
		}
		content, err := fs.ReadFile(files, name)
		if err != nil {
			return err
		}
		_, err = fmt.Fprintf(w, "%s %d\n%s", name, len(content), content)
		return err
	})
}
