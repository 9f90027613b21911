// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"

// Unreviewed warns of a ClusterRepository that seems to expect pull requests, but gets direct pushes. It may be nil.
func Unreviewed(subject string, repo *fleetv1.ClusterRepository) []string {
	if repo == nil || repo.Spec.ReviewTimeout == nil || repo.Spec.PushBranch != "" {
		return nil
	}
	return []string{subject + " has reviewTimeout, but no pushBranch, so the hub pushes to " + repo.Spec.Branch +
		" without a review; set pushBranch, for example to windlass"}
}
