// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"maps"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// lostCopyScenarios start with copiedFleet.
var lostCopyScenarios = map[string]func(*fixture){
	"a rolled back image waits, and a correction does not": func(f *fixture) {
		f.rollBackBadImage()
		f.restoreHub()
		f.wantFleet(3*time.Hour, 0, firstImage, firstImage)
		f.wantAdvice("^ReleaseFailed; " + badArtifact + " has failed in mgmt/shop/eu1 .*catalog block upstream v1.33.4 .*--value image=bad")
		f.setImages("good")
		f.wantFleet(2*time.Hour, 1, "good", "good")
		f.wantAdvice("^$")
	},
	"it requires action before its minAge, until it is blocked": func(f *fixture) {
		f.rollBackBadImage()
		f.edit(withMinAge)
		f.restoreHub()
		f.wantAdvice("^ReleaseFailed")
		f.blockImage("bad")
		f.wantFleet(time.Hour, 0, firstImage, firstImage)
		f.wantAdvice("^$")
	},
	"a user accepts it": func(f *fixture) {
		f.rollBackBadImage()
		f.restoreHub()
		f.PublishImage("bad", virtual.Image{})
		f.acceptFailure()
		f.wantFleet(2*time.Hour, 1, "bad", "bad")
		f.wantRecorded("eu1")
		f.wantAdvice("^$")
	},
	"a policy with one version waits too": func(f *fixture) {
		f.setImages("bad")
		f.edit(func(s *fleetv1.RolloutPolicySpec) {
			s.Target = fleetv1.Target{Version: virtual.InitialVersion, ValuesFrom: "upstream", ClusterAPI: s.Target.ClusterAPI}
		})
		f.awaitRollback(fleetv1.RolloutSucceeded)
		f.restoreHub()
		f.wantFleet(time.Hour, 0, firstImage, firstImage)
		f.wantAdvice("^ReleaseFailed; " + badArtifact)
		f.setImages("good")
		f.wantFleet(2*time.Hour, 1, "good", "good")
	},
	"a policy with manual recovery does not": func(f *fixture) {
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Recovery, s.Rollback = fleetv1.RecoveryManual, "" })
		f.forgeFailure("eu1", "eu1", "good")
		f.setImages("good")
		f.wantFleet(2*time.Hour, 1, "good", "good")
	},
	"an upgrade in progress is rolled back": func(f *fixture) {
		f.setImages("bad")
		f.wantFleet(5*time.Minute, 1, halfBadCopy, firstImage)
		f.restoreHub()
		f.wantFleet(2*time.Hour, 2, firstImage, firstImage)
		f.wantRecorded("eu1", badArtifact)
		f.wantAdvice("^$")
	},
	"so is one whose release waits for minAge again": func(f *fixture) {
		f.setImages("bad")
		f.Run(5 * time.Minute)
		f.edit(withMinAge)
		f.restoreHub()
		f.wantAdvice("ClusterBroken")
		f.wantFleet(2*time.Hour, 2, firstImage, firstImage)
		f.wantAdvice("^$")
	},
	"so is one that has failed": func(f *fixture) {
		f.failCanary()
		f.Run(time.Minute)
		f.wantRecorded("eu1", badArtifact)
		f.restoreHub()
		f.wantFleet(2*time.Hour, 2, firstImage, firstImage)
		f.wantAdvice("^$")
		f.setImages("good")
		f.wantFleet(2*time.Hour, 3, "good", "good")
	},
	"so is one that has broken during its soak": func(f *fixture) {
		f.setImages("flaky")
		f.breakSoak()
		f.restoreHub()
		f.wantFleet(4*time.Hour, 2, firstImage, firstImage)
		f.wantAdvice("^$")
	},
	"so is one whose check fails": func(f *fixture) {
		f.SetWorkloads(mgmt, "eu1", virtual.WorkloadsAvailable)
		f.Create(&fleetv1.Check{Name: "workloads", Spec: fleetv1.CheckSpec{Builtin: fleetv1.BuiltinWorkloads}})
		f.edit(checkIn(fleetv1.WaveCanaries, fleetv1.AfterCluster, "workloads"))
		f.setImages("flaky")
		f.Run(3 * time.Minute)
		f.SetWorkloads(mgmt, "eu1", virtual.WorkloadsBroken)
		f.Run(time.Hour)
		f.restoreHub()
		f.awaitRollback(fleetv1.RolloutProgressing)
		f.SetWorkloads(mgmt, "eu1", virtual.WorkloadsAvailable)
		f.wantFleet(time.Hour, 2, firstImage, firstImage)
		f.wantAdvice("^$")
	},
	"so is one that has failed in a pool": func(f *fixture) {
		f.setImages("flaky")
		f.RunUntil(time.Hour, func() bool { return f.Object(mgmt, "Machine", "eu1-cp-2") != nil })
		f.NextBootTime = 999 * time.Hour
		f.await(time.Hour, "eu1", `^Failed .*\[eu1-md-2\]`)
		f.Run(time.Minute)
		f.restoreHub()
		f.wantFleet(3*time.Hour, 2, firstImage, firstImage)
		f.wantAdvice("^$")
	},
	"a first rollout that is older than the record omits the artifact": func(f *fixture) {
		f.Hub.Stuck = []string{"Rollout"}
		f.setImages("good")
		f.Run(time.Minute)
		f.forgeFailure("eu1", "eu1", "good")
		f.Hub.Stuck = nil
		f.wantFleet(2*time.Hour, 1, firstImage, firstImage)
		f.wantAdvice("has failed in mgmt/shop/eu1.*restart")
	},
	"one that succeeds after all reaches no other cluster without a user": func(f *fixture) {
		f.NextBootTime = 110 * time.Minute
		f.setImages("good")
		f.await(time.Hour, "eu1", "^Failed")
		f.Run(time.Minute)
		f.restoreHub()
		f.wantFleet(4*time.Hour, 1, "good", firstImage)
		f.wantRecorded("eu1")
		f.wantAdvice("only resumes the upgrade of mgmt/shop/eu1.*restart")
		f.request("restart", fleetv1.VerbRestart)
		f.wantFleet(time.Hour, 2, "good", "good")
	},
	"the image of an earlier version is not restored": func(f *fixture) {
		f.PublishImage("flaky", virtual.Image{Kubelet: newVersion})
		f.setValues(newVersion, "flaky")
		f.breakSoak()
		f.restoreHub()
		f.wantFleet(4*time.Hour, 0, "flaky", firstImage)
		f.wantAdvice("^ReleaseFailed; .* the cluster still has")
	},
	"a broken cluster requires action if its image is blocked": func(f *fixture) {
		f.setImages("bad")
		f.Run(5 * time.Minute)
		f.blockImage("bad")
		f.restoreHub()
		f.wantFleet(time.Hour, 0, halfBadCopy, firstImage)
		f.wantAdvice("^ClusterBroken; .*catalog add upstream v1.33.4")
		f.setImages(firstImage)
		f.wantFleet(time.Hour, 1, firstImage, firstImage)
		f.wantAdvice("^$")
	},
	"no image is advised for a blocked version": func(f *fixture) {
		f.setImages("bad")
		f.Run(5 * time.Minute)
		f.block(virtual.InitialVersion)
		f.restoreHub()
		f.wantFleet(time.Hour, 0, halfBadCopy, firstImage)
		f.wantAdvice("^ClusterBroken; [^;]*; kubectl [^;]* describe ")
	},
	"a rollback in progress is not reversed, and requires action": func(f *fixture) {
		f.setImages("flaky")
		f.breakSoak()
		f.awaitRollback(fleetv1.RolloutProgressing)
		f.Run(time.Minute)
		f.restoreHub()
		f.wantFleet(time.Hour, 0, "flaky+"+firstImage, firstImage)
		f.wantAdvice("^ReleaseFailed; .* the cluster still has")
		f.blockImage("flaky")
		f.Run(time.Minute)
		f.wantAdvice("^ClusterBroken")
		f.setImages(firstImage)
		f.wantFleet(time.Hour, 1, firstImage, firstImage)
		f.wantAdvice("^$")
	},
	"a restart installs a failed image again, and its success ends the record": func(f *fixture) {
		f.rollBackBadImage()
		f.wantRecorded("eu1", badArtifact)
		f.wantRecorded("us1")
		f.PublishImage("bad", virtual.Image{})
		f.request("cancel", fleetv1.VerbCancel)
		f.Run(time.Minute)
		f.request("restart", fleetv1.VerbRestart)
		f.wantFleet(2*time.Hour, 3, "bad", "bad")
		f.wantRecorded("eu1")
	},
	"a denied record stops nothing, and is written later": func(f *fixture) {
		f.Deny(mgmt, virtual.Denial{Text: failedKey, Code: http.StatusForbidden})
		f.rollBackBadImage()
		f.wantRecorded("eu1")
		f.wantAdvice("^$")
		f.wantNoErrors()
		f.Deny(mgmt, virtual.Denial{})
		f.Run(10 * time.Minute)
		f.wantRecorded("eu1", badArtifact)
	},
	"a removed record returns": func(f *fixture) {
		f.rollBackBadImage()
		f.Annotate(mgmt, "Cluster", "eu1", nil, failedKey)
		f.Run(time.Minute)
		f.wantRecorded("eu1", badArtifact)
	},
	"a copied manifest inherits nothing": func(f *fixture) {
		f.forgeFailure("us1", "eu1", "good")
		f.setImages("good")
		f.wantFleet(2*time.Hour, 1, "good", "good")
	},
	"in a policy with Rollouts, a record binds only its cluster": func(f *fixture) {
		f.setImages("good")
		f.Run(2 * time.Hour)
		f.setImages("better")
		f.AddCluster(mgmt, onVSphere("us2"))
		f.forgeFailure("us2", "us2", "better")
		f.forgeFailure("us1", "us1", "better")
		f.wantFleet(3*time.Hour, 2, "better", "better", firstImage)
		f.wantAdvice("has failed in mgmt/shop/us2")
	},
}

// lostClassScenarios start with the canary eu1 and the cluster us1, which have a ClusterClass.
var lostClassScenarios = map[string]func(*fixture){
	"a previous value that the catalog has had is restored": func(f *fixture) {
		virtual.Edit(f.Env, "upstream", func(c *fleetv1.VersionCatalog) { c.Spec.KeepValuesFor = &metav1.Duration{Duration: 720 * time.Hour} })
		f.failCanary()
		f.restoreHub(initial, "bad")
		f.wantFleet(2*time.Hour, 2, initial, initial)
		f.wantAdvice("^$")
	},
	"one that only the annotation has is not": func(f *fixture) {
		virtual.Edit(f.Env, "upstream", func(c *fleetv1.VersionCatalog) { c.Spec.KeepValuesFor = &metav1.Duration{Duration: 720 * time.Hour} })
		f.failCanary()
		f.Run(time.Minute)
		f.restoreHub("other", "bad")
		f.wantFleet(2*time.Hour, 0, halfBad, initial)
		f.wantAdvice("^ReleaseFailed; .* the cluster still has")
		f.setImages(initial)
		f.wantFleet(2*time.Hour, 1, initial, initial)
		f.wantAdvice("^$")
	},
	"a rollback that has not healed keeps the record": func(f *fixture) {
		f.setImages("crashes")
		f.awaitRollback(fleetv1.RolloutProgressing)
		f.wantRecorded("eu1", virtual.InitialVersion+" with image=crashes")
		f.OnChange = func(_, _ client.Object) {}
		f.Run(4 * time.Hour)
		f.wantAdvice("a rollback has not repaired the cluster")
		f.wantRecorded("eu1", virtual.InitialVersion+" with image=crashes")
	},
	"production does not try what staging waits with": func(f *fixture) {
		f.edit(func(s *fleetv1.RolloutPolicySpec) {
			s.Clusters = fleetv1.ClusterSelection{Names: []string{path("eu1")}}
		})
		f.rollBackBadImage()
		production := &fleetv1.RolloutPolicy{Name: "production", Spec: *f.policy(policyName).Spec.DeepCopy()}
		production.Spec.Target.Follow.After = policyName
		production.Spec.Target.Follow.AfterTimeout = minutes(120)
		production.Spec.Clusters.Names = []string{path("us1")}
		production.Spec.Canaries.Names = []string{path("us1")}
		f.Create(production)
		f.restoreHub()
		f.wantFleet(4*time.Hour, 0, initial, initial)
		if items := f.wantAdvice("^ReleaseFailed"); len(items) != 1 {
			f.t.Errorf("got %d required actions, want that of staging: %+v", len(items), items)
		}
	},
}

func TestAFailureSurvivesTheHub(t *testing.T) {
	t.Parallel()
	run := func(scenarios map[string]func(*fixture), start func(*testing.T) *fixture) {
		names := slices.Sorted(maps.Keys(scenarios))
		for _, i := range sample.Below(t, len(names)) {
			t.Run(names[i], func(t *testing.T) {
				t.Parallel()
				scenarios[names[i]](start(t))
			})
		}
	}
	run(lostCopyScenarios, copiedFleet)
	run(lostClassScenarios, func(t *testing.T) *fixture {
		t.Helper()
		f := trialFleet(t, "eu1", "us1")
		f.edit(rollsBack)
		return f
	})
}

func TestAPatchIsAbortedAfterARestore(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for name, tc := range map[string]struct {
		release      func(*fixture)
		controlPlane string
	}{
		"in the control plane": {func(f *fixture) { f.release(newVersion, "bad") }, oldGroup},
		"in a pool":            {func(f *fixture) { f.releaseBadAfter("cp") }, halfGroup},
	} {
		t.Run(name, func(t *testing.T) {
			f := patchFleet(t)
			tc.release(f)
			f.await(2*time.Hour, "eu", "^Failed")
			f.Run(time.Minute)
			f.restoreHub()
			f.wantAbort(tc.controlPlane, oldGroup, oldGroup)
		})
	}
}

func TestAFailureInGitRequiresActionAfterARestore(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for _, shape := range []string{"chart image", "class image"} {
		t.Run(shape, func(t *testing.T) {
			f := newGitShape(t, shape)
			f.setImages("bad")
			f.edit(rollsBack)
			f.await(2*time.Hour, "eu", "^Failed")
			f.Run(time.Minute)
			f.restoreHub()
			f.wantFleet(2*time.Hour, 0, halfBad)
			f.wantAdvice("^ReleaseFailed; .*; the cluster (still has|is unhealthy)")
			f.wantCommits(1)
			f.setImages(initial)
			f.wantFleet(2*time.Hour, 1, initial)
			f.wantAdvice("^$")
		})
	}
}

func TestAPolicyAsksForNoImageOfAVersionThatItDoesNotInstall(t *testing.T) {
	t.Parallel()
	f := copiedFleet(t)
	f.edit(func(s *fleetv1.RolloutPolicySpec) {
		s.Target = fleetv1.Target{Version: newVersion, ValuesFrom: "upstream", ClusterAPI: s.Target.ClusterAPI}
	})
	f.forgeFailure("eu1", "eu1", firstImage)

	type advised struct{ What, FirstStep string }
	var got []advised
	for _, item := range f.wantAdvice("ClusterBroken") {
		if item.Reason == "ClusterBroken" {
			got = append(got, advised{item.What, item.Steps[0].Verb})
		}
	}
	want := []advised{{"cluster mgmt/shop/eu1 is broken after an upgrade that policy k8s has no record of, and its repair has not started", "describe"}}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("required actions (-want +got):\n%s", diff)
	}
}
