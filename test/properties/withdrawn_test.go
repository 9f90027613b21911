// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"slices"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestTheProposalOfAWithdrawnReleaseCannotBeMerged(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withReviews}, func(f *stagedFleet) {
		f.edit("staging", atOnce)
		f.reviewerAway = true
		f.publish(urgentPatch)
		f.require(f.RunUntil(time.Hour, func() bool { return len(f.Git.Branches()) > 0 }), "nothing is proposed")

		virtual.Edit(f.Env, catalogName, func(c *fleetv1.VersionCatalog) {
			c.Spec.Versions = slices.DeleteFunc(c.Spec.Versions, func(l fleetv1.ListedVersion) bool { return l.Version == urgentPatch })
		})
		f.Run(10 * time.Minute)
		f.require(len(f.Git.Branches()) == 0, "the branch still exists")
		f.want("status", `VersionWithdrawn[^(]*\(for 10m, action required\)`, "ProposalWithdrawn: the catalog no longer offers the release")

		f.reviewerAway = false
		f.publish(urgentPatch)
		f.await(6*time.Hour, urgentPatch, "s1", "s2")
	})
}
