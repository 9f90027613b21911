// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import "github.com/windlass-dev/windlass/policy"

// MaxArtifactLength limits the name of an artifact.
const MaxArtifactLength = policy.MaxArtifactLength

// Artifact returns the name of a version with the values that apply to one cluster, such as "v1.33.7 with image=ami-0b7".
func Artifact(version string, values map[string]string) string {
	return policy.FormatArtifact(version, values)
}

// SplitArtifact returns the version in the name of an artifact, and the text of its values, which may be empty.
func SplitArtifact(artifact string) (version, values string) {
	name := policy.ParseArtifact(artifact)
	return name.Version, name.Values
}

// Contains reports whether a release has an artifact. pairs are its values as NAME=VALUE.
func Contains(version string, pairs []string, artifact string) bool {
	return policy.ParseArtifact(artifact).IsPartOf(version, pairs)
}
