// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
)

// ReadCheckout is Branch.Read for a working tree in a local directory.
func ReadCheckout(dir, at string) ([]File, error) {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, fmt.Errorf("opening the checkout: %w", err)
	}
	defer func() { _ = root.Close() }()
	return read(diskNode{root: root, path: ".", mode: fs.ModeDir}, at)
}

type diskNode struct {
	root *os.Root
	path string
	mode fs.FileMode
}

func (n diskNode) name() string { return path.Base(n.path) }

func (n diskNode) kind() nodeKind {
	if n.mode.IsRegular() {
		return regular
	}
	if !n.mode.IsDir() {
		return link
	}
	if _, err := n.root.Lstat(path.Join(n.path, ".git")); err == nil && n.path != "." {
		return link
	}
	return directory
}

func (n diskNode) children() ([]node, error) {
	if n.kind() != directory {
		return nil, nil
	}
	entries, err := fs.ReadDir(n.root.FS(), n.path)
	children := make([]node, len(entries))
	for i, e := range entries {
		children[i] = diskNode{root: n.root, path: path.Join(n.path, e.Name()), mode: e.Type()}
	}
	return children, err
}

// child does not list the directory, which may have an entry for each cluster of the fleet.
func (n diskNode) child(name string) (node, error) {
	if n.kind() != directory {
		return nil, fs.ErrNotExist
	}
	info, err := n.root.Lstat(path.Join(n.path, name))
	if err != nil {
		return nil, err
	}
	return diskNode{root: n.root, path: path.Join(n.path, name), mode: info.Mode().Type()}, nil
}

func (n diskNode) content() ([]byte, error) {
	f, err := n.root.Open(n.path)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }()
	return io.ReadAll(io.LimitReader(f, maxPathBytes+1))
}
