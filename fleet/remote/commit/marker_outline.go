// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

var (
	itemPrefix = regexp.MustCompile(`^-(?:[ \t]+|$)`)
	// keyAndValue captures a key and the first word of its value, without quotes.
	keyAndValue = regexp.MustCompile(`^["']?([-\w./]{1,253})["']?[ \t]*:(?:[ \t]+["']?([-\w./]{0,253})|$)`)
	// itemNames are the keys that identify an item of a list.
	itemNames = []string{"name", "path", "cluster", "clusterName"}
)

// maxLevels limits the length of Marker.Field.
const maxLevels = 32

// outline has the keys and list items that lead to a line. It follows only the indentation, so it also works in block scalars, and
// in files that are not YAML until they are rendered.
type outline []level

type level struct {
	column int
	name   string
	isItem bool
}

// next returns the outline of the following line.
func (o outline) next(line string) outline {
	if strings.HasPrefix(line, "---") {
		return nil
	}
	rest := strings.TrimLeft(line, " ")
	for itemPrefix.MatchString(rest) {
		o = o.enter(level{column: len(line) - len(rest), isItem: true})
		rest = strings.TrimLeft(rest[1:], " \t")
	}
	found := keyAndValue.FindStringSubmatch(rest)
	if found == nil {
		return o
	}
	o = o.enter(level{column: len(line) - len(rest), name: found[1]})
	if len(o) > 1 && slices.Contains(itemNames, found[1]) {
		parent := &o[len(o)-2]
		parent.name = cmp.Or(parent.name, found[2])
	}
	return o
}

// enter replaces the levels that end where another starts. A list may have the same indentation as its key.
func (o outline) enter(l level) outline {
	for len(o) > 0 {
		last := o[len(o)-1]
		isOwnKey := last.column == l.column && l.isItem && !last.isItem
		if last.column < l.column || isOwnKey {
			break
		}
		o = o[:len(o)-1]
	}
	return append(o, l)
}

// String returns the value of Marker.Field.
func (o outline) String() string {
	var names []string
	for _, l := range o[max(len(o)-maxLevels, 0):] {
		names = append(names, cmp.Or(l.name, "-"))
	}
	return "/" + strings.Join(names, "/")
}
