// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"bytes"
	"context"
	"encoding/binary"
	"io"
	"maps"
	"slices"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/format/packfile"
	"github.com/go-git/go-git/v5/storage/memory"
)

// unpacker reads a packfile. Unlike the parser of go-git, it checks each size before it allocates the memory.
type unpacker struct {
	limits limits
	// known has the bases of the deltas in a thin pack.
	known objects
	// commitsOnly discards trees and files.
	commitsOnly bool

	size     int
	received objects
	byOffset map[int64]object
	// waiting has the deltas whose base has not been read yet.
	waiting map[baseKey][]packed
}

// baseKey identifies the base of a delta by one of its fields.
type baseKey struct {
	offset int64
	hash   plumbing.Hash
}

// packed is an object, or a delta against base.
type packed struct {
	object

	offset int64
	base   object
}

// unpack returns the objects of a pack, without the deltas whose base is missing.
func (u *unpacker) unpack(ctx context.Context, r io.Reader) (objects, error) {
	u.received, u.byOffset, u.waiting = objects{}, map[int64]object{}, map[baseKey][]packed{}
	scanner := packfile.NewScanner(r)
	_, total, err := scanner.Header()
	if err != nil {
		return nil, err
	}
	if err := u.limits.check(int(total), 0); err != nil {
		return nil, err
	}
	for range total {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		if err := u.next(scanner); err != nil {
			return nil, err
		}
	}
	_, err = scanner.Checksum()
	return u.received, err
}

func (u *unpacker) next(scanner *packfile.Scanner) error {
	h, err := scanner.NextObjectHeader()
	if err != nil {
		return err
	}
	if u.commitsOnly && h.Type != plumbing.CommitObject && !h.Type.IsDelta() {
		return u.limits.check(0, int(h.Length))
	}
	if err := u.reserve(uint64(h.Length)); err != nil {
		return err
	}
	data := bytes.NewBuffer(make([]byte, 0, h.Length))
	if _, _, err := scanner.NextObject(data); err != nil {
		return err
	}
	p := packed{object: object{h.Type, data.Bytes()}, offset: h.Offset, base: u.byOffset[h.OffsetReference]}
	if h.Type == plumbing.REFDeltaObject {
		p.base = u.received.get(h.Reference, u.known)
	}
	if h.Type.IsDelta() && p.base.kind == plumbing.InvalidObject {
		key := baseKey{h.OffsetReference, h.Reference}
		u.waiting[key] = append(u.waiting[key], p)
		return nil
	}
	return u.store(p)
}

// store adds an object, and all deltas that have waited for it.
func (u *unpacker) store(first packed) error {
	for queue := []packed{first}; len(queue) > 0; queue = queue[1:] {
		o, err := u.expand(queue[0])
		if err != nil {
			return err
		}
		u.byOffset[queue[0].offset] = o
		for _, key := range []baseKey{{offset: queue[0].offset}, {hash: u.received.add(o.kind, o.data)}} {
			for _, delta := range u.waiting[key] {
				delta.base = o
				queue = append(queue, delta)
			}
			delete(u.waiting, key)
		}
	}
	return nil
}

func (u *unpacker) expand(p packed) (object, error) {
	if !p.kind.IsDelta() {
		return p.object, nil
	}
	// A delta starts with the sizes of its base and of its result.
	_, first := binary.Uvarint(p.data)
	size, second := binary.Uvarint(p.data[max(first, 0):])
	if first <= 0 || second <= 0 {
		return object{}, errProtocol
	}
	if err := u.reserve(size); err != nil {
		return object{}, err
	}
	data, err := packfile.PatchDelta(p.base.data, p.data)
	return object{p.base.kind, bytes.Clone(data)}, err // The copy has no spare capacity.
}

func (u *unpacker) reserve(size uint64) error {
	u.size += int(min(size, uint64(u.limits.expanded)+1))
	return u.limits.check(0, u.size)
}

// writePack writes objects as a packfile without deltas.
func writePack(w io.Writer, all objects) error {
	storage := memory.NewStorage()
	for _, o := range all {
		var encoded plumbing.MemoryObject
		encoded.SetType(o.kind)
		if _, err := encoded.Write(o.data); err != nil {
			return err
		}
		if _, err := storage.SetEncodedObject(&encoded); err != nil {
			return err
		}
	}
	_, err := packfile.NewEncoder(w, storage, false).Encode(slices.Collect(maps.Keys(all)), 0)
	return err
}
