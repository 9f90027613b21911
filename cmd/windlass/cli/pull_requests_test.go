// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"testing"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestThePullRequestGuideShowsRealOutput(t *testing.T) {
	wantExcerpts(t, "docs/platforms/pull-requests.md", goldenOutput(t, "proposals.txt"))
}

func TestDoctorChecksARepositoryWithPushBranch(t *testing.T) {
	const conflict = "the existing branch windlass prevents branches below windlass/"
	s := newGitSession(t)
	s.serve()
	s.applyPolicy()
	s.server.Git("branch", "windlass", "main")
	s.expect("doctor", "markers for 3 of 3", "requires pull requests, set pushBranch", "!whether your CI opens")

	s.editRepository(func(r *fleetv1.ClusterRepository) { r.Spec.PushBranch, r.Spec.OnSyncTimeout = "windlass", "" })
	s.expect("doctor", conflict, "then check again", "!markers for 3 of 3")
	s.expect("plan production", conflict, "Refused: mgmt/shop/")

	s.server.Git("branch", "--move", "windlass", "windlass-old")
	s.expect("doctor", "markers for 3 of 3", "whether your CI opens their pull requests", "!branch protection", "!onSyncTimeout")

	s.editRepository(func(r *fleetv1.ClusterRepository) { r.Spec.OnSyncTimeout = fleetv1.OnSyncTimeoutRevert })
	s.expect("doctor", "onSyncTimeout: Revert, which has no effect with pushBranch")
	if s.server.Pushes() > 0 {
		t.Errorf("the commands made %d pushes", s.server.Pushes())
	}
}
