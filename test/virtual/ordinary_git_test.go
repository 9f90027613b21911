// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// withDefaultRepository has the guard, and a ClusterRepository without onSyncTimeout.
func withDefaultRepository(f gitFixture) gitFixture {
	f.editRepository(func(s *fleetv1.ClusterRepositorySpec) { s.OnSyncTimeout = "" })
	f.Register(mgmt, func(s *fleetv1.ManagementClusterSpec) { s.GuardVersions = true })
	return f
}

func TestACommitOnItsWayToAnUnreadToolIsNotReverted(t *testing.T) {
	t.Parallel()
	f := withDefaultRepository(newGitShape(t, "chart version"))
	f.Git.SyncDelay = 20 * time.Minute
	f.await(time.Hour, "eu", "SyncTimedOut")
	f.wantDone(1)
}

func TestTheGuardRefusesACommitThatTheHubHasReverted(t *testing.T) {
	t.Parallel()
	for _, shape := range []string{"chart version", "class version"} {
		t.Run(shape, func(t *testing.T) {
			f := withDefaultRepository(behindSyncWindow(t, shape))
			f.await(time.Hour, "eu", "was reverted")
			f.setSyncWindow(true)
			f.awaitDeferral()
			f.wantRestored(2)
			f.wantUntouched()
			f.request("again", fleetv1.VerbRetry, "eu")
			f.wantDone(3)
		})
	}
}

func TestWithoutTheGuardNoCommitIsRevertedByDefault(t *testing.T) {
	t.Parallel()
	f := behindSyncWindow(t, "chart version")
	f.editRepository(func(s *fleetv1.ClusterRepositorySpec) { s.OnSyncTimeout = "" })
	f.wantAfter(time.Hour, "SyncTimedOut")
	f.wantCommits(1)
}

func TestAPrunedRepositoryStaysUntilItsCommitIsReverted(t *testing.T) {
	t.Parallel()
	f := withDefaultRepository(behindSyncWindow(t, "chart version"))
	f.await(5*time.Minute, "eu", "^Progressing WaitingForSync")
	f.Delete(f.policy(policyName))
	f.Delete(virtual.List[*fleetv1.ClusterRepository](f.Env)[0])
	f.Run(time.Hour)
	f.wantRestored(2)
	if kept := virtual.List[*fleetv1.ClusterRepository](f.Env); len(kept) > 0 {
		t.Errorf("the ClusterRepository still has the finalizers %q", kept[0].Finalizers)
	}
	f.setSyncWindow(true)
	f.Run(time.Hour)
	f.wantUntouched()
}
