// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"bytes"
	"cmp"
	"errors"
	"io/fs"
	"slices"
	"strconv"
	"strings"

	"github.com/go-git/go-git/v5/plumbing"
)

// limits bound the memory of a copy. During a fetch it holds the previous head as well.
type limits struct{ download, expanded, objects int }

func defaultLimits() limits { return limits{download: 64 << 20, expanded: 128 << 20, objects: 200_000} }

func (l limits) check(objects, size int) error {
	switch {
	case objects > l.objects:
		return tooLarge(count(l.objects, "files and directories"))
	case size > l.expanded:
		return tooLarge(count(l.expanded>>20, "MiB uncompressed"))
	}
	return nil
}

var errMissingObject = errors.New("the server did not send all objects of the commit")

type object struct {
	kind plumbing.ObjectType
	data []byte
}

type objects map[plumbing.Hash]object

func (s objects) add(kind plumbing.ObjectType, data []byte) plumbing.Hash {
	hash := plumbing.ComputeHash(kind, data)
	s[hash] = object{kind, data}
	return hash
}

// get returns an object of s, or else of older. Its kind is InvalidObject if neither has it.
func (s objects) get(hash plumbing.Hash, older objects) object {
	if o, found := s[hash]; found {
		return o
	}
	return older[hash]
}

// snapshot returns a commit with its trees and files, and none of its history.
func (s objects) snapshot(commit plumbing.Hash, older objects, l limits) (objects, error) {
	head := s.get(commit, older)
	if len(head.references("tree")) != 1 {
		return nil, errMissingObject
	}
	kept, size := make(objects, len(older)), len(head.data)
	kept[commit] = head
	for queue := head.references("tree"); len(queue) > 0; queue = queue[1:] {
		if _, seen := kept[queue[0]]; seen {
			continue
		}
		o := s.get(queue[0], older)
		if o.kind == plumbing.InvalidObject {
			return nil, errMissingObject
		}
		kept[queue[0]], size = o, size+len(o.data)
		entries, err := o.entries()
		if err != nil {
			return nil, err
		}
		for _, e := range entries {
			if e.kind() != link {
				queue = append(queue, plumbing.Hash(e.hash))
			}
		}
		if err := l.check(max(len(kept), len(queue)), size); err != nil {
			return nil, err
		}
	}
	return kept, nil
}

// references returns the hashes in the "tree" or "parent" headers of a commit.
func (o object) references(header string) (hashes []plumbing.Hash) {
	if o.kind != plumbing.CommitObject {
		return nil
	}
	headers, _, _ := bytes.Cut(o.data, []byte("\n\n"))
	for line := range strings.SplitSeq(string(headers), "\n") {
		if hash, found := strings.CutPrefix(line, header+" "); found {
			hashes = append(hashes, plumbing.NewHash(hash))
		}
	}
	return hashes
}

// entry refers to the bytes of its tree, so that a hash can be replaced while the modes and the order stay as they are.
type entry struct {
	mode       uint64
	base, hash []byte
}

// The file types in a mode.
const (
	typeMask      = 0o170000
	typeRegular   = 0o100000
	typeDirectory = 0o040000
)

func (e entry) name() string { return string(e.base) }

func (e entry) kind() nodeKind {
	switch e.mode & typeMask {
	case typeRegular:
		return regular
	case typeDirectory:
		return directory
	}
	return link
}

// entries returns the entries of a tree. Other objects have none.
func (o object) entries() ([]entry, error) {
	const hashSize = len(plumbing.ZeroHash)
	var all []entry
	for rest := o.data; o.kind == plumbing.TreeObject && len(rest) > 0; {
		label, after, _ := bytes.Cut(rest, []byte{0})
		octal, name, _ := bytes.Cut(label, []byte(" "))
		mode, err := strconv.ParseUint(string(octal), 8, 32)
		if err != nil || len(after) < hashSize {
			return nil, refused("the repository has a malformed tree; check it with git fsck")
		}
		all, rest = append(all, entry{mode: mode, base: name, hash: after[:hashSize]}), after[hashSize:]
		if err := defaultLimits().check(len(all), 0); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// treeNode is an entry of a snapshot.
type treeNode struct {
	entry

	objects objects
}

func (n treeNode) children() ([]node, error) {
	if n.kind() != directory {
		return nil, nil
	}
	entries, err := n.objects[plumbing.Hash(n.hash)].entries()
	children := make([]node, len(entries))
	for i, e := range entries {
		children[i] = treeNode{e, n.objects}
	}
	return children, err
}

func (n treeNode) content() ([]byte, error) {
	data := n.objects[plumbing.Hash(n.hash)].data
	return append([]byte{}, data[:min(len(data), maxPathBytes+1)]...), nil
}

func (n treeNode) child(name string) (node, error) {
	children, err := n.children()
	if i := slices.IndexFunc(children, func(child node) bool { return child.name() == name }); i >= 0 {
		return children[i], err
	}
	return nil, cmp.Or(err, fs.ErrNotExist)
}
