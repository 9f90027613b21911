// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"maps"
	"net/http"
	"slices"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

const minAge = 72 * time.Hour

func waitsThreeDays(s *fleetv1.RolloutPolicySpec) {
	s.Target.Follow.MinAge = &metav1.Duration{Duration: minAge}
}

// breakWithNewPatch lets the canary of a trialFleet, which has a ClusterClass, fail a release that has waited for minAge.
func (f *fixture) breakWithNewPatch(image string) {
	f.setValues(newVersion, image)
	f.Run(minAge + 4*time.Hour)
}

var correctionScenarios = map[string]func(*fixture){
	"it is installed at once, and the others wait for minAge and the soak": func(f *fixture) {
		f.breakWithNewPatch("bad")
		f.wantAdvice("CanaryFailed.* catalog add upstream " + newVersion)
		f.setValues(newVersion, "good")
		f.wantFleet(time.Hour, 2, "good", initial, initial)
		f.wantAdvice("^$")
		machines := len(f.Created)
		f.wantFleet(minAge+30*time.Minute, 3, "good", initial, initial)
		if len(f.Created) != machines {
			f.t.Errorf("machines were replaced again: %q", f.Created[machines:])
		}
		f.wantFleet(2*time.Hour, 3, "good", "good", "good")
		f.wantAdvice("^$")
	},
	"an application has crashed": func(f *fixture) {
		f.breakWithNewPatch("crashes")
		f.wantAdvice("ClusterBroken.* catalog add upstream " + newVersion)
		f.setValues(newVersion, "good")
		f.wantFleet(time.Hour, 2, "good", initial, initial)
		f.wantAdvice("^$")
	},
	"it fails too, and so the next one is installed at once": func(f *fixture) {
		f.breakWithNewPatch("crashes")
		f.setValues(newVersion, "bad")
		f.wantFleet(3*time.Hour, 2, "bad+crashes", initial, initial)
		f.wantAdvice(" catalog add upstream " + newVersion)
		f.setValues(newVersion, "good")
		f.wantFleet(time.Hour, 3, "good", initial, initial)
		f.wantAdvice("^$")
	},
	"a newer patch has superseded the rollout": func(f *fixture) {
		f.breakWithNewPatch("bad")
		f.setValues("v1.33.10", "later")
		f.Run(minAge + 6*time.Hour)
		f.wantAdvice(" catalog add upstream " + newVersion)
		f.setValues(newVersion, "good")
		f.Run(6 * time.Hour)
		f.wantNodeImages("later")
		f.wantAdvice("^$")
	},
	"it waits for a Freeze, and a newer one takes its place": func(f *fixture) {
		f.breakWithNewPatch("bad")
		freeze := f.freeze()
		f.setValues(newVersion, "good")
		f.wantFleet(time.Hour, 2, halfBad, initial, initial)
		f.setValues(newVersion, "better")
		f.Run(10 * time.Minute)
		f.Delete(freeze)
		f.wantFleet(time.Hour, 3, "better", initial, initial)
	},
	"it is deferred before its first write, and a newer one takes its place": func(f *fixture) {
		f.breakWithNewPatch("bad")
		f.Deny(mgmt, virtual.Denial{Kind: "Cluster", Code: http.StatusInternalServerError})
		f.setValues(newVersion, "good")
		f.wantFleet(time.Hour, 2, halfBad, initial, initial)
		f.setValues(newVersion, "better")
		f.Run(time.Minute)
		f.Deny(mgmt, virtual.Denial{})
		f.wantFleet(3*time.Hour, 3, "better", initial, initial)
	},
	"not with rollback: Images, unless a user requests it": func(f *fixture) {
		f.edit(rollsBack)
		f.breakWithNewPatch("bad")
		f.setValues(newVersion, "good")
		f.wantFleet(6*time.Hour, 1, halfBad, initial, initial)
		f.wantAdvice("windlass rollback mgmt/")
		f.requestRollback("eu1", "^Done .*corrects it to v1.33.9 with image=good")
		f.wantFleet(time.Hour, 2, "good", initial, initial)
	},
	"the only staging cluster still verifies it": func(f *fixture) {
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Target.Follow.MinAge = nil })
		f.splitOffProduction(nil)
		f.breakWithNewPatch("bad")
		f.setValues(newVersion, "good")
		f.Run(8 * time.Hour)
		f.wantNodeImages("good")
		f.wantAdvice("^$")
	},
	"broken clusters get it one at a time": func(f *fixture) {
		f.edit(func(s *fleetv1.RolloutPolicySpec) {
			s.Canaries = fleetv1.Canaries{None: new(true)}
			s.Checks = nil
		})
		f.breakWithNewPatch("bad")
		f.setValues(newVersion, "good")
		f.RunUntil(3*time.Hour, func() bool {
			running := slices.DeleteFunc(virtual.List[*fleetv1.ClusterUpgrade](f.Env), func(cu *fleetv1.ClusterUpgrade) bool { return !cu.Status.Claimed })
			if len(running) > 1 {
				f.t.Fatalf("%d clusters are in progress", len(running))
			}
			return false
		})
		f.wantNodeImages("good")
	},
}

func TestEachFormOfCorrection(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	names := slices.Sorted(maps.Keys(correctionScenarios))
	for _, i := range sample.Below(t, len(names)) {
		t.Run(names[i], func(t *testing.T) {
			t.Parallel()
			f := trialFleet(t, "eu1", "us1", "us2")
			f.edit(rollsBackPatches)
			f.edit(waitsThreeDays)
			correctionScenarios[names[i]](f)
		})
	}
}

func TestACorrectionIsCommitted(t *testing.T) {
	t.Parallel()
	for _, class := range []bool{false, true} {
		f := newGitFixture(t, newVersion, inGit("eu", class))
		f.setValues(newVersion, "bad")
		f.edit(func(s *fleetv1.RolloutPolicySpec) {
			s.Target = fleetv1.Target{Follow: &fleetv1.Follow{Catalog: "upstream"}, ClusterAPI: s.Target.ClusterAPI}
		})
		f.edit(rollsBackPatches)
		f.edit(waitsThreeDays)
		f.Run(minAge + 3*time.Hour)
		f.wantNodeImages(initial, "bad", initial)
		f.setValues(newVersion, "good")
		f.Run(2 * time.Hour)
		f.wantNodeImages("good")
		f.wantCommits(2)
		f.wantAdvice("^$")
	}
}

func TestACorrectionIsInstalledInPlace(t *testing.T) {
	t.Parallel()
	f := newRevisionFleet(t, "seen1", "seen2")
	f.BreakSnap(f.PublishSnap(oldRelease), virtual.RefreshFails)
	f.followSnap(policyName, fleetv1.Follow{Revisions: new(true)}, "seen1", "seen2")
	f.edit(rollsBackPatches)
	f.edit(waitsThreeDays)
	f.wantRevisions(minAge+4*time.Hour, 1, "4000 4000 4000 4000")
	f.wantAdvice("^CanaryFailed")
	f.PublishSnap(oldRelease)
	f.wantRevisions(3*time.Hour, 2, "4006 4006 4000 4000")
	f.wantAdvice("^$")
}

func TestTheSameRevisionIsNoCorrectionForFewerArchitectures(t *testing.T) {
	t.Parallel()
	f := newRevisionFleet(t, "seen-arm")
	f.BreakSnap(f.PublishSnap(oldRelease), virtual.RefreshFails)
	f.followSnap(policyName, fleetv1.Follow{Revisions: new(true)}, "seen-arm")
	f.edit(rollsBackPatches)
	f.wantRevisions(4*time.Hour, 2, "4002 4003")
	f.Owner(mgmt, "seen-arm").ScalePool("MachineDeployment", "seen-arm-md", 0)
	f.wantRevisions(time.Hour, 2, "4002")
}
