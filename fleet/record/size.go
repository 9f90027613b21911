// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package record

import (
	"encoding/json"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

const (
	// partSize is the number of bytes for which fleetv1.MaxRecordedClusters is chosen.
	partSize = 100 << 10
	// maxVariables is the limit of RecordedCluster.Variables.
	maxVariables = 4
	// commitSize is the size of the longest commit hash, with the keys of the commit and its repository.
	commitSize = 64 + len(`"repository":"","commit":"",`)
)

// clustersPerPart leaves room for variables and commits. It depends only on the plan and on the names of branches, so that a repeated
// write produces the same parts.
func clustersPerPart(clusters []fleetv1.RecordedCluster) int {
	largest := 0
	for _, c := range clusters {
		size := 0
		if c.Repository != "" {
			size = len(c.Repository) + commitSize
		}
		if c.Branch != "" {
			size += len(c.Branch) + len(`"branch":"",`)
		}
		if text, err := json.Marshal(c.Variables); err == nil && len(c.Variables) > 0 {
			size += len(text)
		}
		largest = max(largest, size)
	}
	return max(1, partSize/(partSize/fleetv1.MaxRecordedClusters+largest))
}

// boundVariables returns the changes that fit into a record. If there are too many, it first omits overrides that repeat a change.
func boundVariables(changes []fleetv1.VariableChange) (kept []fleetv1.VariableChange) {
	if len(changes) <= maxVariables {
		return changes
	}
	for _, c := range changes {
		repeats := func(k fleetv1.VariableChange) bool { return k.Field() == c.Field() && k.From == c.From && k.To == c.To }
		if len(kept) < maxVariables && !slices.ContainsFunc(kept, repeats) {
			kept = append(kept, c)
		}
	}
	return kept
}

// boundValues returns the first values that fit into half of a part. The API does not limit the size of their selectors.
func boundValues(values []fleetv1.ReleaseValue) []fleetv1.ReleaseValue {
	size := 0
	for i, v := range values {
		text, err := json.Marshal(v)
		if size += len(text); err != nil || size > partSize/2 {
			return values[:i]
		}
	}
	return values
}
