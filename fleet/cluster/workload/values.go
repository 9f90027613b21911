// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"regexp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
)

// Machines do not report their node image, and each provider has it in another field. After a change from ami-1 to ami-2, the hub
// therefore searches all strings and numbers of a node group's templates for both values.
//
// A template can contain both. If one field equals ami-1 and another only contains ami-2, the hub goes by the first. Likewise, a number
// such as 101 counts more in a field that is named like an image than in one where it could be a disk size.

// Finding is the result of searching the templates of a node group for a value that was changed.
type Finding string

const (
	// HasNew confirms the change, once all machines are up to date.
	HasNew Finding = "new"
	// HasPrevious contradicts it.
	HasPrevious Finding = "previous"
	// HasNeither means that a ClusterClass or a chart derives the node image from the value, or does not use it for this node group.
	HasNeither Finding = "neither"
)

// Config has the strings and numbers from which the machines of a node group are made.
type Config []capi.Leaf

// match is how clearly a Config has a value.
type match uint8

const (
	noMatch match = iota
	// weakMatch is a part of a longer string, or a number in a field that could also be a size.
	weakMatch
	strongMatch
)

// minPartLength keeps short values from matching parts of addresses and sizes.
const minPartLength = 4

// Find searches for the previous and the new values of a change, and returns the value that decides. The clearer match wins.
func (c Config) Find(previous, next []string) (Finding, string) {
	before, old := c.best(previous, next)
	after, current := c.best(next, previous)
	switch {
	case before == strongMatch, before > after:
		return HasPrevious, old
	case after > before:
		return HasNew, current
	}
	return HasNeither, ""
}

// Has reports whether a string or a number is one of the values as a whole.
func (c Config) Has(values ...string) bool {
	return slices.ContainsFunc(c, func(l capi.Leaf) bool { return slices.Contains(values, l.Value) })
}

// best returns the clearest match of any of the values. One does not count as a part of one of the others, such as ubuntu in ubuntu-2.
func (c Config) best(values, others []string) (best match, found string) {
	for _, value := range values {
		part := regexp.MustCompile(`(^|[^[:alnum:]])` + regexp.QuoteMeta(value) + `($|[^[:alnum:]])`)
		for _, l := range c {
			for _, other := range others {
				if strings.Contains(other, value) {
					l.Value = strings.ReplaceAll(l.Value, other, " ")
				}
			}
			if m := matchOf(l, value, part); m > best {
				best, found = m, value
			}
		}
	}
	return best, found
}

func matchOf(l capi.Leaf, value string, part *regexp.Regexp) match {
	switch {
	case value == "":
	case l.Value == value && capi.IsInteger(value) && !capi.NamesImage(l.Path()):
		return weakMatch
	case l.Value == value:
		return strongMatch
	case len(value) >= minPartLength && part.MatchString(l.Value):
		return weakMatch
	}
	return noMatch
}
