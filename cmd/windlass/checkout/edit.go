// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"slices"
	"strings"
)

// edit replaces length bytes at an offset of a file as it is in the checkout. A file that does not exist is empty.
type edit struct {
	path           string
	offset, length int
	text           string
}

// rank orders the edits at one offset.
func (e edit) rank() int {
	if strings.Contains(e.text, "\n") {
		return 1
	}
	return 0
}

// apply returns the content of the edited files. Equal edits count once, and a marker goes before the lines that are
// added below it.
func (c *Checkout) apply(edits []edit) map[string][]byte {
	byPath, seen := map[string][]edit{}, map[edit]bool{}
	for _, e := range edits {
		if !seen[e] {
			seen[e] = true
			byPath[e.path] = append(byPath[e.path], e)
		}
	}
	files := map[string][]byte{}
	for path, own := range byPath {
		slices.SortStableFunc(own, func(a, b edit) int { return cmp.Or(cmp.Compare(a.offset, b.offset), cmp.Compare(a.rank(), b.rank())) })
		original, _ := c.ReadFile(path) // It may be new.
		copied := 0
		var data []byte
		for _, e := range own {
			data = append(data, original[copied:e.offset]...)
			data = append(data, e.text...)
			copied = e.offset + e.length
		}
		files[path] = append(data, original[copied:]...)
	}
	return files
}
