// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package cache keeps the third-party programs that tests and demos run in the directory windlass of the user's cache, so that all
// clones share them.
//
// Each entry is a directory whose name has a hash of everything that determines its programs. It appears by one rename, when it is
// complete, and never changes afterwards. The whole cache may be deleted while no test runs.
package cache

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
)

// Entry describes a directory of the cache, and how to fill it.
type Entry struct {
	name string
	// inputs writes everything that determines the content.
	inputs func(hash io.Writer) error
	// fill puts the content into an empty directory.
	fill func(ctx context.Context, dir string, log io.Writer) error
}

// Combined returns an entry with the content of several others. The keys of parts are their relative directories.
func Combined(name string, parts map[string]Entry) Entry {
	dirs := slices.Sorted(maps.Keys(parts))
	inputs := func(hash io.Writer) error {
		for _, sub := range dirs {
			_, _ = fmt.Fprintf(hash, "%s\n", sub)
			if err := parts[sub].inputs(hash); err != nil {
				return err
			}
		}
		return nil
	}
	return Entry{name: name, inputs: inputs, fill: func(ctx context.Context, dir string, log io.Writer) error {
		for _, sub := range dirs {
			if err := os.MkdirAll(filepath.Join(dir, sub), 0o755); err != nil {
				return err
			}
			if err := parts[sub].fill(ctx, filepath.Join(dir, sub), log); err != nil {
				return err
			}
		}
		return nil
	}}
}

// Find returns the directory of the first entry that is in the cache, or "" if none is.
func Find(entries ...Entry) string {
	for _, e := range entries {
		if dir, err := e.dir(); err == nil && exists(dir) {
			return dir
		}
	}
	return ""
}

// WithPrefix returns the directories in the cache whose names have a prefix, in alphabetical order.
func WithPrefix(prefix string) (dirs []string) {
	root, _ := rootDir()
	all, _ := os.ReadDir(root) // There may be no cache yet.
	for _, entry := range all {
		if strings.HasPrefix(entry.Name(), prefix) {
			dirs = append(dirs, filepath.Join(root, entry.Name()))
		}
	}
	return dirs
}

// Provide returns the directory of one of several alternative entries: the first that is in the cache, or else the first that can be
// filled. It reports why an entry could not be filled only if all fail.
func Provide(ctx context.Context, log io.Writer, alternatives ...Entry) (string, error) {
	if dir := Find(alternatives...); dir != "" {
		return dir, nil
	}
	var errs []error
	for _, e := range alternatives {
		dir, err := e.create(ctx, log)
		if err == nil {
			return dir, nil
		}
		errs = append(errs, err)
	}
	return "", errors.Join(errs...)
}

// Program returns the path of the program on the PATH that has a name, or else of the one in an entry that Provide chooses.
func Program(ctx context.Context, name string, log io.Writer, alternatives ...Entry) (string, error) {
	if path, err := exec.LookPath(name); err == nil {
		return path, nil
	}
	dir, err := Provide(ctx, log, alternatives...)
	return filepath.Join(dir, name), err
}

// create fills the entry. Only one process does so at a time; the others wait and use its result.
func (e Entry) create(ctx context.Context, log io.Writer) (string, error) {
	dir, err := e.dir()
	if err != nil {
		return "", err
	}
	work := filepath.Join(filepath.Dir(dir), ".work", filepath.Base(dir))
	if err := os.MkdirAll(filepath.Dir(work), 0o755); err != nil {
		return "", err
	}
	unlock, err := lockFile(ctx, work+".lock", func() { _, _ = fmt.Fprintf(log, "Waiting for another process that prepares %s.\n", dir) })
	if err != nil {
		return "", err
	}
	defer unlock()
	if exists(dir) {
		return dir, nil
	}
	// This also removes what an interrupted run has left. The compiler of a killed process may still write there, so each process has
	// a directory of its own.
	defer func() { _ = os.RemoveAll(work) }()
	partial := filepath.Join(work, rand.Text())
	if err := os.MkdirAll(partial, 0o755); err != nil {
		return "", err
	}
	if err := e.fill(ctx, partial, log); err != nil {
		return "", err
	}
	if err := os.Rename(partial, dir); err != nil {
		return "", err
	}
	_, _ = fmt.Fprintf(log, "Stored in %s for later runs.\n", dir)
	return dir, nil
}

func (e Entry) dir() (string, error) {
	root, err := rootDir()
	if err != nil {
		return "", err
	}
	hash := sha256.New()
	_, _ = fmt.Fprintf(hash, "%s/%s\n", runtime.GOOS, runtime.GOARCH)
	if err := e.inputs(hash); err != nil {
		return "", fmt.Errorf("reading the sources of %s: %w", e.name, err)
	}
	return filepath.Join(root, fmt.Sprintf("%s-%x", e.name, hash.Sum(nil)[:6])), nil
}

func rootDir() (string, error) {
	dir, err := os.UserCacheDir()
	if err != nil {
		return "", fmt.Errorf("finding the user's cache directory: %w", err)
	}
	return filepath.Join(dir, "windlass"), nil
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
