// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

// failingFleet has three clusters: a canary whose machine fails until it is repaired, one whose machine always fails, and a good one.
func failingFleet(t *testing.T) *fixture {
	t.Helper()
	f := newFixture(t, virtual.ManagementCluster{},
		virtual.Cluster{Name: "canary", ControlPlane: 1, Pools: []int{1}}, virtual.Cluster{Name: "bad", ControlPlane: 1},
		virtual.Cluster{Name: "good", ControlPlane: 1, Pools: []int{1}})
	f.script("canary-cp-1", virtual.Fails)
	f.script("bad-cp-1", virtual.Fails)
	f.apply(inPlace(), func(s *fleetv1.RolloutPolicySpec) {
		s.Upgrade.Machine = &fleetv1.PolicyMachine{Timeout: minutes(2), MaxAttempts: new(int32(2))}
	})
	return f
}

// operate runs the rollout to its end. The operator repairs and retries the canary, and resumes in spite of the other failure.
func (f *fixture) operate() {
	f.RunUntil(24*time.Hour, func() bool {
		s := f.rollout().Status
		switch {
		case s.Phase != fleetv1.RolloutHalted || s.Waiting == nil:
		case s.Waiting.Reason == policy.ReasonCanaryFailed && f.action("again") == nil:
			f.script("canary-cp-1")
			f.request("again", fleetv1.VerbRetry, "canary")
		case s.Waiting.Reason == policy.ReasonFailureBudgetExceeded && f.action("go-on") == nil:
			f.request("go-on", fleetv1.VerbResume)
		}
		return s.EndedAt != nil
	})
	f.Run(10 * time.Minute)
}

// end returns the phases of the rollout and its clusters, the results of actions, and the annotations in the management cluster.
func (f *fixture) end() map[string]string {
	end := map[string]string{"rollout": string(f.rollout().Status.Phase), "left": strings.Join(f.Leftovers(mgmt), ", ")}
	for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](f.Env) {
		end[cu.Path()] = string(cu.Status.Phase)
	}
	for _, a := range virtual.List[*fleetv1.RolloutAction](f.Env) {
		end["action "+a.Name] = string(a.Status.Result)
	}
	for _, kind := range virtual.Kinds.All() {
		for _, o := range f.Objects(mgmt, kind.Kind) {
			end[o.GetName()] = strings.TrimSpace(capi.ParseMachine(o).KubeletVersion + fmt.Sprint(" ", o.GetAnnotations()))
		}
	}
	return end
}

const (
	unmarked    = "map[]"
	ownerDone   = "map[windlass.dev/in-place-upgrade-release:channel=" + channel + " windlass.dev/in-place-upgrade-status:done]"
	machineDone = newVersion + " map[v1beta2.k8sd.io/in-place-upgrade-release:channel=" + channel + " windlass.dev/in-place-upgrade-status:done " +
		`windlass.dev/installed:{"target":"channel=` + channel + `","version":"` + newVersion + `"}]`
)

// wantEnd compares the result with that of a hub that never crashes.
func (f *fixture) wantEnd() {
	f.t.Helper()
	want := map[string]string{
		"rollout": "CompletedWithFailures", "action again": "Done", "action go-on": "Done", "left": "",
		"mgmt/shop/canary": "Succeeded", "mgmt/shop/bad": "Failed", "mgmt/shop/good": "Succeeded",
		"canary": unmarked, "canary-cp": ownerDone, "canary-cp-1": machineDone, "canary-md": ownerDone, "canary-md-1": machineDone,
		"bad": unmarked, "bad-cp": unmarked, "bad-cp-1": virtual.InitialVersion + " map[windlass.dev/installed:{}]",
		"good": unmarked, "good-cp": ownerDone, "good-cp-1": machineDone, "good-md": ownerDone, "good-md-1": machineDone,
	}
	if diff := cmp.Diff(want, f.end()); diff != "" {
		f.t.Errorf("end of the rollout (-want +got):\n%s", diff)
	}
	f.wantNoErrors()
	// An attempt counts if the hub crashes before its refresh is sent, so there may be fewer.
	most := map[string]int{"canary-cp-1": 3, "canary-md-1": 1, "bad-cp-1": 2, "good-cp-1": 1, "good-md-1": 1}
	for _, name := range f.Nodes() {
		attempts := map[string]bool{}
		for _, r := range f.Node(name).Requests {
			attempts[r.Attempt] = true
		}
		if all := len(f.Node(name).Requests); all > most[name] || all > len(attempts) {
			f.t.Errorf("machine %s was refreshed %d times in %d attempts, want at most %d", name, all, len(attempts), most[name])
		}
	}
}

func TestARolloutFinishesAfterAHubCrashAtAnyWrite(t *testing.T) {
	t.Parallel()
	f := failingFleet(t)
	points := f.crashPoints(f.operate)
	f.wantEnd()
	if len(points) < 200 {
		t.Errorf("%d points: the rollout is not what this test is about", len(points))
	}
	for _, point := range samplePoints(t, points) {
		f := point.fork(t)
		f.StartHub()
		f.operate()
		if f.wantEnd(); t.Failed() {
			t.Fatalf("the hub crashed %s", point.text)
		}
	}
}

func TestACrashNeverCausesASecondCommit(t *testing.T) {
	t.Parallel()
	for _, shape := range gitShapes {
		f := newGitShape(t, shape)
		f.planFrozen(func() {})
		for _, point := range samplePoints(f.t, f.crashPoints(func() { f.awaitStart("-cp") })) {
			f := point.fork(f.t)
			f.CommitFile("README.md", "Clusters")
			f.Run(2 * time.Minute) // A commit is applied while no hub runs.
			f.StartHub()
			f.wantUpgradedOnce()
			f.wantCommits(1)
			if f.wantGroupOrder("cp", "md", "md2"); f.t.Failed() || f.upgrade("eu").Status.Commit.Hash != f.Git.Pushed()[0].Hash {
				f.t.Fatalf("%s: the hub crashed %s, and reports %+v", shape, point.text, f.upgrade("eu").Status.Commit)
			}
		}
	}
}
