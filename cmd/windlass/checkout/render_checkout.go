// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

const (
	maxFileSize = 16 << 20
	maxLinks    = 40
)

// Checkout is the work tree of a repository. It reads each file once, so open it again after a change of the files.
// It is not safe for concurrent use.
type Checkout struct {
	// URL is the checkout's remote. With it, a source in another repository is not mistaken for a directory of this one.
	URL string

	root    *os.Root
	entries map[string][]fs.DirEntry
	files   map[string][]byte
	parsed  map[string]parsedFile
	builds  map[string][]*build
	// kustomizations are cached because the one at the root can list each cluster of the fleet.
	kustomizations map[string]parsedKustomization
	// declared is nil until Infer has searched the checkout.
	declared []declaration
}

// Open opens the work tree whose root is dir.
func Open(dir string) (*Checkout, error) {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, err
	}
	return &Checkout{
		root: root, entries: map[string][]fs.DirEntry{}, files: map[string][]byte{},
		parsed: map[string]parsedFile{}, builds: map[string][]*build{}, kustomizations: map[string]parsedKustomization{},
	}, nil
}

// Close releases the directory.
func (c *Checkout) Close() error { return c.root.Close() }

// ReadFile returns a file of the checkout. The result must not be modified.
func (c *Checkout) ReadFile(name string) ([]byte, error) { return c.view(nil).read(name) }

// list returns the entries of a directory whose path has no links.
func (c *Checkout) list(dir string) []fs.DirEntry {
	entries, cached := c.entries[dir]
	if !cached {
		entries, _ = fs.ReadDir(c.root.FS(), dir) // what cannot be listed is reported as missing
		entries = slices.DeleteFunc(entries, func(entry fs.DirEntry) bool { return entry.Name() == ".git" })
		c.entries[dir] = entries
	}
	return entries
}

// entry returns nil if nothing exists at a path whose directory has no links.
func (c *Checkout) entry(name string) fs.DirEntry {
	entries := c.list(path.Dir(name))
	i, found := slices.BinarySearchFunc(entries, path.Base(name), func(entry fs.DirEntry, base string) int {
		return strings.Compare(entry.Name(), base)
	})
	if !found {
		return nil
	}
	return entries[i]
}

// resolve follows symbolic links, so that a file has one name however it is reached.
func (c *Checkout) resolve(name string) (string, error) {
	resolved, rest := ".", strings.Split(name, "/")
	for links := 0; len(rest) > 0; {
		resolved = path.Join(resolved, rest[0])
		rest = rest[1:]
		if resolved == ".." {
			return "", unsupported("%s is outside the checkout", name)
		}
		if entry := c.entry(resolved); entry == nil || entry.Type()&fs.ModeSymlink == 0 {
			continue
		}
		links++
		target, err := c.root.Readlink(resolved)
		if err != nil || links > maxLinks || filepath.IsAbs(target) {
			return "", unsupported("the link %s does not lead to a file in the checkout", resolved)
		}
		resolved = path.Dir(resolved)
		rest = append(strings.Split(filepath.ToSlash(target), "/"), rest...)
	}
	return resolved, nil
}

func (c *Checkout) content(name string) ([]byte, error) {
	if data, cached := c.files[name]; cached {
		return data, nil
	}
	entry := c.entry(name)
	if entry == nil {
		return nil, fmt.Errorf("%s: %w", name, fs.ErrNotExist)
	}
	if !entry.Type().IsRegular() {
		return nil, fmt.Errorf("%s is not a file", name)
	}
	if info, err := c.root.Stat(name); err == nil && info.Size() > maxFileSize {
		return nil, unsupported("%s is larger than %d MiB", name, maxFileSize>>20)
	}
	data, err := c.root.ReadFile(name)
	if err != nil {
		return nil, unsupported("a file is unreadable: %v", err)
	}
	c.files[name] = data
	return data, nil
}

// view is the checkout with some files replaced, as one build sees it.
type view struct {
	*Checkout
	replaced map[string][]byte
	focus    focus
	// added lists the replaced files that are not in the checkout, sorted.
	added []string
	// seen has the content of each file that was read.
	seen map[string][]byte
	// refusal is the first thing that the view would not read. kustomize does not pass such an error on.
	refusal *RenderError
}

func (c *Checkout) view(replaced map[string][]byte) *view {
	v := &view{Checkout: c, replaced: map[string][]byte{}, seen: map[string][]byte{}}
	for _, name := range slices.Sorted(maps.Keys(replaced)) {
		resolved, err := c.resolve(name)
		if err != nil {
			continue // nothing can read it
		}
		v.replaced[resolved] = replaced[name]
		if c.entry(resolved) == nil {
			v.added = append(v.added, resolved)
		}
	}
	return v
}

// fresh returns the same files for another build.
func (v *view) fresh() *view {
	return &view{Checkout: v.Checkout, replaced: v.replaced, focus: v.focus, added: v.added, seen: map[string][]byte{}}
}

func (v *view) note(err error) error {
	if refusal, is := errors.AsType[*RenderError](err); is && v.refusal == nil {
		v.refusal = refusal
	}
	return err
}

func (v *view) read(name string) ([]byte, error) {
	name, err := v.resolve(name)
	if err != nil {
		return nil, v.note(err)
	}
	data, replaced := v.replaced[name]
	if !replaced {
		if data, err = v.content(name); err != nil {
			return nil, v.note(err)
		}
	}
	v.seen[name] = data
	return data, nil
}

func (v *view) stat(name string) (exists, isDir bool) {
	name, err := v.resolve(name)
	if v.note(err) != nil {
		return false, false
	}
	if entry := v.entry(name); entry != nil {
		return true, entry.IsDir()
	}
	if name == "." || slices.ContainsFunc(v.added, func(file string) bool { return within(file, name) && file != name }) {
		return true, true
	}
	return slices.Contains(v.added, name), false
}

func (v *view) isFile(name string) bool {
	exists, isDir := v.stat(name)
	return exists && !isDir
}

// walk calls visit for each file and directory below dir in order, and enters a directory if visit returns true.
// Like Flux and Argo CD, it does not follow a link to a directory.
func (v *view) walk(dir string, visit func(name string, isDir bool) bool) {
	resolved, err := v.resolve(dir)
	if v.note(err) != nil {
		return
	}
	children := map[string]bool{}
	for _, entry := range v.list(resolved) {
		if !v.focus.hides(entry.Name()) {
			children[entry.Name()] = entry.IsDir()
		}
	}
	for _, file := range v.added {
		if within(file, resolved) {
			child, _, isDir := strings.Cut(relative(file, resolved), "/")
			children[child] = isDir
		}
	}
	for _, child := range slices.Sorted(maps.Keys(children)) {
		name := path.Join(dir, child)
		if visit(name, children[child]) && children[child] {
			v.walk(name, visit)
		}
	}
}

// within reports whether name is dir or is below it.
func within(name, dir string) bool {
	rest, hasPrefix := strings.CutPrefix(name, dir)
	return dir == "." || hasPrefix && (rest == "" || rest[0] == '/')
}

func relative(name, dir string) string { return strings.TrimPrefix(name, dir+"/") }

// clean makes a path of a tool's object, such as ./clusters/ or /clusters, one of the checkout.
func clean(name string) string { return path.Join(".", name) }

// exists reports whether a file or a directory is in the checkout.
func (c *Checkout) exists(name string) bool {
	exists, _ := c.view(nil).stat(name)
	return exists
}
