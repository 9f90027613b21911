// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"bytes"
	"compress/zlib"
	"crypto/sha1"
	"encoding/binary"
	"slices"
	"testing"

	"github.com/go-git/go-git/v5/plumbing"
)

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
