// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"slices"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestTheReleaseAfterAFailureIsUrgentOnlyWhileTheClusterIsUnhealthy(t *testing.T) {
	t.Parallel()
	for want, unready := range map[string]bool{"^Progressing WaitingForMerge": false, "^Holding ReviewTimedOut.*repairs the cluster": true} {
		f := newGitShape(t, "chart image")
		f.requireReviews()
		f.setImages("bad")
		f.edit(rollsBack)
		f.squashAndDelete(f.awaitProposal("eu"))
		f.await(2*time.Hour, "eu", "^Failed")
		f.awaitBranch()
		f.mergeOpen(virtual.Squash)
		f.awaitRollback(fleetv1.RolloutSucceeded)
		f.setImages("good")
		f.awaitProposal("eu")
		f.EditNode(slices.Max(f.Nodes()), func(n *virtual.Node) { n.NotReady = unready })
		f.wantAfter(2*time.Minute, want)
	}
}
