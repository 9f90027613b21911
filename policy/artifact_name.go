// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// This file formats and parses the name of an artifact, such as "v1.33.7 with image=ami-0b7".

// MaxArtifactLength limits a name. One of exactly this length was cut off.
const MaxArtifactLength = 512

const artifactSeparator = " with "

// ArtifactName is a parsed name.
type ArtifactName struct {
	Version string
	// Values is the text after the version, such as "image=ami-0b7, os=flatcar". It may be empty.
	Values string
}

// FormatArtifact returns the name of a version with some values. Different artifacts have different names, since no value contains a comma or
// an equals sign.
func FormatArtifact(version string, values map[string]string) string {
	pairs := make([]string, 0, len(values))
	for _, name := range slices.Sorted(maps.Keys(values)) {
		pairs = append(pairs, name+"="+values[name])
	}
	name := ArtifactName{version, strings.Join(pairs, ", ")}.String()
	if len(name) <= MaxArtifactLength {
		return name
	}
	hash := fmt.Sprintf("... (%x)", sha256.Sum256([]byte(name)))
	head := strings.ToValidUTF8(name[:MaxArtifactLength-len(hash)], "")
	return head + strings.Repeat(".", MaxArtifactLength-len(head+hash)) + hash
}

// ParseArtifact is the inverse of ArtifactName.String.
func ParseArtifact(name string) ArtifactName {
	version, values, _ := strings.Cut(name, artifactSeparator)
	return ArtifactName{version, values}
}

func (n ArtifactName) String() string {
	if n.Values == "" {
		return n.Version
	}
	return n.Version + artifactSeparator + n.Values
}

// Pairs returns the values as NAME=VALUE, without one that was cut off.
func (n ArtifactName) Pairs() []string {
	if n.Values == "" {
		return nil
	}
	pairs := strings.Split(n.Values, ", ")
	if len(n.Version)+len(artifactSeparator)+len(n.Values) == MaxArtifactLength {
		return pairs[:len(pairs)-1]
	}
	return pairs
}

// IsPartOf reports whether a release has the artifact. pairs are its values as NAME=VALUE.
func (n ArtifactName) IsPartOf(version string, pairs []string) bool {
	return n.Version == version && !slices.ContainsFunc(n.Pairs(), func(pair string) bool { return !slices.Contains(pairs, pair) })
}
