// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// requestRollback matches the result and the message of a Rollback action.
func (f *fixture) requestRollback(cluster, want string) {
	f.t.Helper()
	name := fmt.Sprint("undo-", len(virtual.List[*fleetv1.RolloutAction](f.Env)))
	f.request(name, fleetv1.VerbRollback, cluster)
	f.Run(10 * time.Second)
	if got := f.action(name).Status; !regexp.MustCompile(want).MatchString(string(got.Result) + " " + got.Message) {
		f.t.Fatalf("the action is %s: %s; want %s", got.Result, got.Message, want)
	}
}

func hasDefaults(s *fleetv1.RolloutPolicySpec) {
	s.Recovery = fleetv1.RecoveryManual
	s.Rollback = ""
}

var requestedRollbackScenarios = map[string]func(*fixture){
	"running workers return, and no catch-up upgrades them again": func(f *fixture) {
		f.release(newVersion, "half")
		f.Run(4 * time.Hour)
		f.requestRollback("eu", "^Done rollout \\S+ returns \\S+eu to v1.33.4 with "+firstImage+" in eu-md(,| and) eu-md2$")
		f.Run(24 * time.Hour)
		f.wantGroups(halfGroup, oldGroup, oldGroup)
		f.requestRollback("eu", "^Refused .*eu-cp runs v1.33.9, which is never downgraded")
		f.wantCorrectedRelease(newVersion)
	},
	"it is recorded with its author": func(f *fixture) {
		f.release(virtual.InitialVersion, "new")
		f.Run(4 * time.Hour)
		f.requestRollback("eu", "^Done")
		f.Run(2 * time.Hour)
		f.wantGroups(oldGroup, oldGroup, oldGroup)
		byUser := func(a fleetv1.RecordedAction) bool {
			return a.Verb == fleetv1.VerbRollback && a.By == f.User && !a.Automatic
		}
		if !slices.ContainsFunc(virtual.List[*fleetv1.RolloutRecord](f.Env), func(r *fleetv1.RolloutRecord) bool { return slices.ContainsFunc(r.Spec.Actions, byUser) }) {
			f.t.Error("no record has the action")
		}
	},
	"an upgrade in progress stops first": func(f *fixture) {
		f.release(newVersion, "bad")
		f.Run(10 * time.Minute)
		f.requestRollback("eu", "^Done")
		f.requestRollback("eu", "^Refused .* already repairs")
		f.Run(10 * time.Minute)
		f.wantGroups(oldGroup, oldGroup, oldGroup)
		f.Run(6 * time.Hour)
		f.wantNodeImages(firstImage)
	},
	"the rollout was cancelled": func(f *fixture) {
		f.releaseBadAfter("cp")
		f.Run(10 * time.Minute)
		f.request("cancel", fleetv1.VerbCancel)
		f.Run(time.Hour)
		f.wantAdvice("windlass rollback mgmt/")
		f.requestRollback("eu", "^Done")
		f.Run(time.Hour)
		f.wantGroups(halfGroup, oldGroup, oldGroup)
	},
	"a mistyped version was blocked": func(f *fixture) {
		f.release("v1.33.90", "bad")
		f.Run(10 * time.Minute)
		virtual.Edit(f.Env, "upstream", func(c *fleetv1.VersionCatalog) { c.Spec.Versions[len(c.Spec.Versions)-1].Blocked = true })
		f.Run(10 * time.Minute)
		f.wantAdvice("windlass rollback mgmt/")
		f.requestRollback("eu", "^Done")
		f.Run(10 * time.Minute)
		f.wantGroups(oldGroup, oldGroup, oldGroup)
		if !f.policy(policyName).RecoversAutomatically(nil) {
			f.request("cancel", fleetv1.VerbCancel)
		}
		f.wantCorrectedRelease(newVersion)
	},
	"it keeps a Freeze": func(f *fixture) {
		f.release(newVersion, "half")
		f.Run(4 * time.Hour)
		freeze := f.freeze()
		f.requestRollback("eu", "^Done")
		f.Run(3 * time.Hour)
		f.wantGroups(halfGroup, halfGroup, halfGroup)
		f.Delete(freeze)
		f.Run(time.Hour)
		f.wantGroups(halfGroup, oldGroup, oldGroup)
	},
	"a control plane with a new Node is refused": func(f *fixture) {
		f.PublishImage("sick", virtual.Image{Kubelet: newVersion, NeverReady: true})
		f.setValues(newVersion, "sick")
		f.Run(10 * time.Minute)
		f.requestRollback("eu", "^Refused .*has had a Node with v1.33.9")
		f.requestRollback("us", "^Refused no Rollout that still exists has changed")
	},
}

func TestEachRequestedRollback(t *testing.T) {
	t.Parallel()
	names := slices.Sorted(maps.Keys(requestedRollbackScenarios))
	policies := [...]func(*fleetv1.RolloutPolicySpec){hasDefaults, rollsBackPatches}
	for _, i := range sample.Below(t, len(policies)*len(names)) {
		name := names[i/len(policies)]
		t.Run(fmt.Sprint(name, "/", i%len(policies)), func(t *testing.T) {
			t.Parallel()
			f := patchFleet(t)
			f.edit(policies[i%len(policies)])
			requestedRollbackScenarios[name](f)
		})
	}
}

func TestTheRollbackOfACanaryStopsItsRelease(t *testing.T) {
	t.Parallel()
	f := trialFleet(t, "eu1", "us1")
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].Approval = &fleetv1.ApprovalGate{Count: 1} })
	f.setImages("good")
	f.wantFleet(4*time.Hour, 1, "good", initial)
	f.requestRollback("eu1", "^Done")
	f.wantFleet(2*time.Hour, 2, initial, initial)
	f.wantAdvice("^$")
	if w := f.rollout().Status.Waiting; w == nil || w.Reason != "VersionSuspended" {
		t.Errorf("the rollout waits for %+v", w)
	}
}

func TestARollbackActionSurvivesACrash(t *testing.T) {
	t.Parallel()
	f := patchFleet(t)
	f.edit(hasDefaults)
	f.release(newVersion, "bad")
	f.Run(10 * time.Minute)
	f.request("undo", fleetv1.VerbRollback, "eu")
	for _, point := range f.crashPoints(func() { f.Run(5 * time.Second) }) {
		f := point.fork(t)
		f.StartHub()
		f.Run(15 * time.Minute)
		f.wantGroups(oldGroup, oldGroup, oldGroup)
		if result, rollouts := f.action("undo").Status.Result, virtual.List[*fleetv1.Rollout](f.Env); result != fleetv1.ActionDone || len(rollouts) != 2 {
			t.Fatalf("the action is %s, with %d Rollouts", result, len(rollouts))
		}
	}
}

func TestARollbackWritesThePreviousVersionAsItWasSpelled(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{RollbackPatches: true}, virtual.Cluster{Name: "eu", Kind: virtual.K0s, ControlPlane: 1, Pools: []int{1}})
	f.apply(replaceWith("good"))
	f.await(time.Hour, "eu", "^Succeeded")
	f.Run(time.Minute)
	f.requestRollback("eu", "^Done")
	f.awaitRollback(fleetv1.RolloutSucceeded)
	if got := f.specVersion("eu-md"); got != virtual.InitialVersion {
		t.Errorf("the pool has %s", got)
	}
}
