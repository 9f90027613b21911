// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"cmp"
	"errors"
	"io/fs"
	"path"
	"slices"
	"strings"
)

// Limits of one path. A small repository can exceed them, because its trees may refer to an object many times.
const (
	maxPathEntries = 20_000
	maxPathBytes   = 32 << 20
	maxPathLength  = 1024
)

type nodeKind int

const (
	// link is a symbolic link, a submodule or a special file.
	link nodeKind = iota
	regular
	directory
)

// node is an entry of a commit or of a checkout.
type node interface {
	name() string
	kind() nodeKind
	children() ([]node, error)
	// child returns fs.ErrNotExist if there is none of that name.
	child(name string) (node, error)
	// content may stop after more than maxPathBytes.
	content() ([]byte, error)
}

// read returns the regular files at a path. Links below it are skipped.
func read(root node, at string) ([]File, error) {
	found, err := resolve(root, at)
	if err != nil {
		return nil, err
	}
	c := collector{root: path.Clean(at)}
	if err := c.add(found, c.root); err != nil {
		return nil, err
	}
	slices.SortStableFunc(c.files, func(a, b File) int { return cmp.Compare(a.Path, b.Path) })
	return slices.CompactFunc(c.files, func(a, b File) bool { return a.Path == b.Path }), nil // A malformed tree can repeat a name.
}

func resolve(current node, at string) (node, error) {
	names := slices.DeleteFunc(strings.Split(at, "/"), func(name string) bool { return name == "" || name == "." })
	if at == "" || path.IsAbs(at) || slices.ContainsFunc(names, reserved) {
		return nil, refused("the path " + at + " is not inside the repository; use a relative path without .. or .git")
	}
	for depth, name := range names {
		next, err := current.child(name)
		if errors.Is(err, fs.ErrNotExist) {
			return nil, refused("the path " + at + " does not exist in the repository; add it, or correct spec.path")
		}
		if err != nil {
			return nil, err
		}
		if current = next; current.kind() == link {
			return nil, refused(path.Join(names[:depth+1]...) + " is a symbolic link or a submodule, which is not followed; set spec.path to " +
				"the files themselves")
		}
	}
	return current, nil
}

// reserved reports whether Git would refuse to check out an entry with this name.
func reserved(name string) bool {
	return !fs.ValidPath(name) || name == "." || strings.Contains(name, "/") || strings.EqualFold(name, ".git")
}

type collector struct {
	root           string
	files          []File
	entries, bytes int
}

func (c *collector) add(n node, at string) error {
	if len(at) > maxPathLength {
		return c.exceeds(count(maxPathLength, "bytes in a file's path"))
	}
	if n.kind() == regular {
		data, err := n.content()
		if c.bytes += len(data); c.bytes > maxPathBytes {
			return c.exceeds(count(maxPathBytes>>20, "MiB"))
		}
		c.files = append(c.files, File{Path: at, Data: data})
		return err
	}
	children, err := n.children()
	if err != nil {
		return err
	}
	if c.entries += len(children); c.entries > maxPathEntries {
		return c.exceeds(count(maxPathEntries, "files and directories"))
	}
	for _, child := range children {
		if reserved(child.name()) {
			continue
		}
		if err := c.add(child, path.Join(at, child.name())); err != nil {
			return err
		}
	}
	return nil
}

func (c *collector) exceeds(limit string) error {
	return refused("the path " + c.root + " exceeds the limit of " + limit + "; set spec.path to the files of one cluster")
}
