// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"bytes"
	"compress/zlib"
	"crypto/sha1"
	"encoding/binary"
	"fmt"
	"slices"
	"testing"

	"github.com/go-git/go-git/v5/plumbing"
)

// FuzzPack requires that no pack causes a panic or exceeds the limits, also when its objects are then read as a commit.
func FuzzPack(f *testing.F) {
	seed := objects{}
	blob := seed.add(plumbing.BlobObject, []byte("abc"))
	tree := append([]byte("100644 a\x00"), blob[:]...)
	seed.add(plumbing.CommitObject, fmt.Appendf(nil, "tree %s\n\nAdd a", seed.add(plumbing.TreeObject, tree)))
	var whole bytes.Buffer
	must(f, writePack(&whole, seed))
	f.Add(whole.Bytes()[:whole.Len()-sha1.Size], []byte{0x70}, []byte{})
	f.Add([]byte("PACK\x00\x00\x00\x02\x00\x00\x00\x01"), append([]byte{0x76}, blob[:]...), []byte{3, 4, 0x90, 3, 1, 'd'})
	f.Add([]byte("PACK\x00\x00\x00\x02\x00\x00\x00\x01"), []byte{0xad, 1}, tree)
	// The last entry is compressed and the checksum is added here, so that mutations get past both.
	f.Fuzz(func(t *testing.T, start, header, content []byte) {
		pack := bytes.NewBuffer(slices.Clone(start))
		if len(content) > 0 {
			pack.Write(header)
			w := zlib.NewWriter(pack)
			_, _ = w.Write(content)
			must(t, w.Close())
		}
		sum, small, size := sha1.Sum(pack.Bytes()), limits{expanded: 1 << 16, objects: 100}, 0
		pack.Write(sum[:])
		received, _ := (&unpacker{limits: small, known: seed}).unpack(t.Context(), pack)
		for hash, o := range received {
			size += len(o.data)
			_, _ = received.snapshot(hash, seed, small)
			_, _ = read(treeNode{entry{mode: typeDirectory, hash: hash[:]}, received}, ".")
			received.search(hash, blob, trailer)
		}
		must(t, small.check(len(received), size))
	})
}

func TestPacksThatGitDoesNotProduce(t *testing.T) {
	encode := func(header, data []byte) []byte {
		out := bytes.NewBuffer(header)
		w := zlib.NewWriter(out)
		_, _ = w.Write(data)
		must(t, w.Close())
		return out.Bytes()
	}
	pack := func(entries ...[]byte) []byte {
		data := append(binary.BigEndian.AppendUint32([]byte("PACK\x00\x00\x00\x02"), uint32(len(entries))), slices.Concat(entries...)...)
		sum := sha1.Sum(data)
		return append(data, sum[:]...)
	}
	// The first byte of a header has the type and the low bits of the size.
	blob, hash := encode([]byte{0x33}, []byte("abc")), plumbing.ComputeHash(plumbing.BlobObject, []byte("abc"))
	delta := func(data ...byte) []byte { return encode(append([]byte{0x70 | byte(len(data))}, hash[:]...), data) }
	for name, tc := range map[string]struct {
		pack []byte
		want string
	}{
		"delta before its base": {pack(delta(3, 4, 0x90, 3, 1, 'd'), blob), "ok"},
		"huge object":           {pack(encode(binary.AppendUvarint([]byte{0xb0}, 1<<40), nil)), "refused: 128 MiB"},
		"huge delta result":     {pack(blob, delta(binary.AppendUvarint([]byte{3}, 1<<63)...)), "refused: 128 MiB"},
		"huge count":            {[]byte("PACK\x00\x00\x00\x02\x7f\xff\xff\xff"), "refused: 200000 files"},
		"understated size":      {pack(encode([]byte{0x31}, make([]byte, 1<<20))), "failed"},
		"empty delta":           {pack(blob, delta()), "failed"},
		"truncated":             {pack(blob)[:len(blob)+20], "failed"},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := (&unpacker{limits: defaultLimits()}).unpack(t.Context(), bytes.NewReader(tc.pack))
			if wantResult(t, tc.want, err); err == nil {
				equal(t, "abcd", string(got[plumbing.ComputeHash(plumbing.BlobObject, []byte("abcd"))].data))
			}
		})
	}
}
