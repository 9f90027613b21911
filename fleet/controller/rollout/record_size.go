// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"encoding/json"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

const (
	// partSize is the number of bytes for which fleetv1.MaxRecordedClusters is chosen.
	partSize = 100 << 10
	// maxBlocks is the limit of RolloutRecordSpec.Blocks.
	maxBlocks = 10
	// commitSize is the size of the longest commit hash, with the keys of the commit and its repository.
	commitSize = 64 + len(`"repository":"","commit":"",`)
)

// clustersPerPart leaves room for variables, starts and commits. It depends only on the plan, the starts and the names of branches, so
// that a repeated write produces the same parts.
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
		if text, err := json.Marshal(c.Start); err == nil && c.Start != nil {
			size += len(text)
		}
		largest = max(largest, size)
	}
	return max(1, partSize/(partSize/fleetv1.MaxRecordedClusters+largest))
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
