// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"math"
	"math/bits"
)

// indexSet is a set of indexes into Fleet.Clusters.
type indexSet []uint64

// noIndex is greater than every index.
const noIndex = math.MaxInt

func newIndexSet(clusters int) indexSet { return make(indexSet, (clusters+63)/64) }

func (s indexSet) has(i int) bool { return s[i/64]&(1<<(i%64)) != 0 }

func (s indexSet) set(i int, member bool) {
	if member {
		s[i/64] |= 1 << (i % 64)
	} else {
		s[i/64] &^= 1 << (i % 64)
	}
}

// next returns the lowest member that is at least from, or noIndex.
func (s indexSet) next(from int) int {
	for k, mask := from/64, ^uint64(0)<<(from%64); k < len(s); k, mask = k+1, ^uint64(0) {
		if word := s[k] & mask; word != 0 {
			return k*64 + bits.TrailingZeros64(word)
		}
	}
	return noIndex
}

// union replaces the members with those of a, and those of b that are less than limit. It returns their number.
func (s indexSet) union(a, b indexSet, limit int) (count int) {
	for k := range s {
		s[k] = a[k] | b[k]&(1<<min(64, max(0, limit-k*64))-1)
		count += bits.OnesCount64(s[k])
	}
	return count
}
