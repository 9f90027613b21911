// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package release has every rule about releases: which ones a catalog offers, which clusters have them, what the evidence says, and
// which rollout a policy starts next. Its functions are pure, and the hub, the forecasts and the reports all call them.
//
// A release is a version with its values, such as a node image for each region. An artifact is what one cluster installs from
// it. policy.Decide gathers the evidence about the artifacts of one rollout, and a Ledger carries it to later ones.
//
// Start reading at State.Decide, which returns a policy's incidents (incident.go), its rollbacks (rollback_due.go) and its next
// rollout. A policy has a step for each minor version. steps.go and candidates.go find the releases that may follow in each, and Next
// decides in two passes:
//
//   - rules.go finds what each step would do on its own: start a rollout, supersede one, or wait.
//   - order.go chooses the step that starts now, and tells the others what they wait for.
//
// Two questions have one answer each. catalog.go says whether a release is blocked or withdrawn, and standing.go whether a cluster
// has it. plan_input.go and behind.go choose the clusters of a rollout by that, and outlook.go the release with which reports
// compare a cluster.
//
// Four files keep what a decision needs to know about the past: evidence.go and verified.go for a policy's own clusters,
// incident.go for those that have broken, and history.go for values that a catalog has replaced. lag.go is the safety
// net: it measures how long each cluster has lacked a release, whatever the cause.
package release

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// MaxArtifactLength limits the name of an artifact.
const MaxArtifactLength = 512

// Artifact returns the name of a version with the values that apply to one cluster, such as "v1.33.7 with image=ami-0b7".
// Different artifacts have different names, since no value contains a comma or an equals sign.
func Artifact(version string, values map[string]string) string {
	if len(values) == 0 {
		return version
	}
	pairs := make([]string, 0, len(values))
	for _, name := range slices.Sorted(maps.Keys(values)) {
		pairs = append(pairs, name+"="+values[name])
	}
	name := version + " with " + strings.Join(pairs, ", ")
	if len(name) <= MaxArtifactLength {
		return name
	}
	hash := fmt.Sprintf("... (%x)", sha256.Sum256([]byte(name)))
	head := strings.ToValidUTF8(name[:MaxArtifactLength-len(hash)], "")
	return head + strings.Repeat(".", MaxArtifactLength-len(head+hash)) + hash // Its length shows that it was cut off.
}

// Contains reports whether a release has an artifact. pairs are its values as NAME=VALUE.
func Contains(version string, pairs []string, artifact string) bool {
	own, values, hasValues := strings.Cut(artifact, " with ")
	if own != version || !hasValues {
		return own == version
	}
	needed := strings.Split(values, ", ")
	if len(artifact) == MaxArtifactLength { // The last value was cut off.
		needed = needed[:len(needed)-1]
	}
	return !slices.ContainsFunc(needed, func(pair string) bool { return !slices.Contains(pairs, pair) })
}
