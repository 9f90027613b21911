// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package artifactname formats and parses the name of an artifact, such as "v1.33.7 with image=ami-0b7".
package artifactname

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// MaxLength limits a name. One of exactly this length was cut off.
const MaxLength = 512

const separator = " with "

// Name is a parsed name.
type Name struct {
	Version string
	// Values is the text after the version, such as "image=ami-0b7, os=flatcar". It may be empty.
	Values string
}

// Format returns the name of a version with some values. Different artifacts have different names, since no value contains a comma or
// an equals sign.
func Format(version string, values map[string]string) string {
	pairs := make([]string, 0, len(values))
	for _, name := range slices.Sorted(maps.Keys(values)) {
		pairs = append(pairs, name+"="+values[name])
	}
	name := Name{version, strings.Join(pairs, ", ")}.String()
	if len(name) <= MaxLength {
		return name
	}
	hash := fmt.Sprintf("... (%x)", sha256.Sum256([]byte(name)))
	head := strings.ToValidUTF8(name[:MaxLength-len(hash)], "")
	return head + strings.Repeat(".", MaxLength-len(head+hash)) + hash
}

// Parse is the inverse of Name.String.
func Parse(name string) Name {
	version, values, _ := strings.Cut(name, separator)
	return Name{version, values}
}

func (n Name) String() string {
	if n.Values == "" {
		return n.Version
	}
	return n.Version + separator + n.Values
}

// Pairs returns the values as NAME=VALUE, without one that was cut off.
func (n Name) Pairs() []string {
	if n.Values == "" {
		return nil
	}
	pairs := strings.Split(n.Values, ", ")
	if len(n.Version)+len(separator)+len(n.Values) == MaxLength {
		return pairs[:len(pairs)-1]
	}
	return pairs
}

// IsPartOf reports whether a release has the artifact. pairs are its values as NAME=VALUE.
func (n Name) IsPartOf(version string, pairs []string) bool {
	return n.Version == version && !slices.ContainsFunc(n.Pairs(), func(pair string) bool { return !slices.Contains(pairs, pair) })
}
