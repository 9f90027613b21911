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

// In these scenarios, a refresh leaves a worker of the canary NotReady, and no upgrade has or keeps the phase Failed.

// breakWorker returns five minutes after the worker has become NotReady, long before machine.timeout.
func breakWorker(t *testing.T, edits ...func(*fleetv1.RolloutPolicySpec)) revisionFleet {
	t.Helper()
	f := unreadyFleet(t, virtual.ManagementCluster{}, 1)
	f.breakNode(virtual.ARM64, edits...)
	f.RunUntil(time.Hour, func() bool { return f.started("a-md") > 0 })
	f.Run(5 * time.Minute)
	f.unreadyNode()
	return f
}

func (f revisionFleet) wantBrokenEpisode() {
	f.t.Helper()
	isBroken := func(e fleetv1.Episode) bool {
		return e.Kind == fleetv1.EpisodeBroken && e.Cluster == path("a") && e.Until == nil
	}
	if episodes := f.policy(policyName).Status.Episodes; !slices.ContainsFunc(episodes, isBroken) {
		f.t.Fatalf("no episode has the outage: %+v", episodes)
	}
}

func (f revisionFleet) wantRecordedFailure() {
	f.t.Helper()
	var failed int32
	var results []fleetv1.UpgradePhase
	for _, r := range virtual.List[*fleetv1.RolloutRecord](f.Env) {
		failed += r.Spec.Failed
		for _, c := range r.Spec.Clusters {
			results = append(results, c.Result)
		}
	}
	if failed != 1 || !slices.Contains(results, fleetv1.UpgradeFailed) {
		f.t.Fatalf("the records count %d failed clusters, and have the results %q", failed, results)
	}
}

func (f revisionFleet) wantBroken() {
	f.t.Helper()
	f.wantStatus("a is broken", "!No action required", "!--bypass")
	f.wantBrokenEpisode()
}

func TestAFixThatIsPublishedBeforeTheTimeoutRepairsTheWorker(t *testing.T) {
	t.Parallel()
	for name, edit := range map[string]func(*fleetv1.RolloutPolicySpec){
		"by revision": func(*fleetv1.RolloutPolicySpec) {},
		"by channel":  func(s *fleetv1.RolloutPolicySpec) { s.Target.SnapsHeld = false },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := breakWorker(t, edit)
			f.PublishSnap(oldRelease)
			f.Run(time.Hour)
			f.wantBroken()
			f.Run(9 * time.Hour)
			f.wantRevisions(0, 2, "4004 4005 4005 4004 4005")
			f.wantAdvice("^$")
			f.wantRecordedFailure()
		})
	}
}

func TestARetryDoesNotEraseAFailureFromTheRecord(t *testing.T) {
	t.Parallel()
	f := breakWorker(t)
	f.await(time.Hour, "a", "^Failed")
	f.request("again", fleetv1.VerbRetry, "a")
	f.Run(time.Minute)
	f.PublishSnap(oldRelease)
	f.Run(10 * time.Hour)
	f.wantRecordedFailure()
}

func TestAClusterStaysBrokenAfter(t *testing.T) {
	t.Parallel()
	for name, interrupt := range map[string]func(revisionFleet){
		"a cancellation before the timeout": func(f revisionFleet) { f.request("stop", fleetv1.VerbCancel) },
		"a Freeze before the timeout": func(f revisionFleet) {
			freeze := f.freeze()
			f.After(2*time.Hour, func() { f.Delete(freeze) })
		},
		"a retry without a repair": func(f revisionFleet) {
			f.await(time.Hour, "a", "^Failed")
			f.request("again", fleetv1.VerbRetry, "a")
			f.Run(time.Minute)
			f.wantBroken()
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := breakWorker(t)
			interrupt(f)
			f.Run(40 * time.Minute)
			f.wantBroken()
			f.PublishSnap(oldRelease)
			f.Run(10 * time.Hour)
			f.wantRevisions(0, 2, "4004 4005 4005 4004 4005")
			f.wantAdvice("^$")
		})
	}
}
