// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/util/intstr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// laterPatch is newer than the target of inPlace.
const laterPatch = "v1.33.10"

// cancelledAfterCanary has a rollout by channel that was cancelled some time after its start, before any cluster but the canary had
// started. The canary, whose soak takes two hours, has since got laterPatch.
func cancelledAfterCanary(t *testing.T, after time.Duration) *fixture {
	t.Helper()
	f := newFixture(t, virtual.ManagementCluster{}, single("canary"), single("eu"), single("us"))
	f.CreateFromYAML(&fleetv1.Freeze{}, "{metadata: {name: stop}, spec: {scope: {clusters: ["+path("eu")+", "+path("us")+"]}, by: "+f.User+", reason: test}}")
	f.apply(inPlace(), func(s *fleetv1.RolloutPolicySpec) {
		s.Canaries.SoakDuration = minutes(120)
		s.Waves[0].MaxConcurrency = new(intstr.FromInt(2))
	})
	f.Run(after)
	f.request("cancel", fleetv1.VerbCancel)
	f.Run(10 * time.Minute)
	f.Delete(virtual.List[*fleetv1.Freeze](f.Env)[0])
	for _, node := range f.Nodes() {
		if strings.HasPrefix(node, "canary-") {
			f.SetKubelet(node, laterPatch)
		}
	}
	f.Run(10 * time.Minute)
	return f
}

func TestACanaryWithANewerPatchDoesNotHaltARolloutByChannel(t *testing.T) {
	t.Parallel()
	restart := func(f *fixture) { f.request("restart", fleetv1.VerbRestart) }
	restore := func(f *fixture) {
		p := f.policy(policyName)
		f.StopHub()
		for _, kind := range []func(*virtual.Env){
			lose[*fleetv1.RolloutPolicy], lose[*fleetv1.Rollout], lose[*fleetv1.ClusterUpgrade], lose[*fleetv1.RolloutRecord],
			lose[*fleetv1.RolloutAction], lose[*fleetv1.WorkloadCluster],
		} {
			kind(f.Env)
		}
		f.StartHub()
		f.Run(time.Minute)
		f.Create(&fleetv1.RolloutPolicy{Name: p.Name, Spec: p.Spec})
	}
	type result struct {
		Phase    fleetv1.RolloutPhase
		Verified string
		HasTrial bool
	}
	for name, tc := range map[string]struct {
		cancelledAfter time.Duration
		again          func(*fixture)
		inChannel      string
		wantTrial      bool
	}{
		"a restart after the soak":       {3 * time.Hour, restart, newVersion, false},
		"a restart during the soak":      {time.Hour, restart, newVersion, true},
		"a restore":                      {3 * time.Hour, restore, newVersion, true},
		"the channel has that patch too": {3 * time.Hour, restart, laterPatch, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := cancelledAfterCanary(t, tc.cancelledAfter)
			f.Releases["channel="+channel] = tc.inChannel
			tc.again(f)
			f.Run(7 * time.Hour)
			s := f.rollout().Status
			got := result{Phase: s.Phase, HasTrial: f.upgrade("eu").Spec.Trial}
			for _, v := range s.Proven {
				got.Verified += v.Version
			}
			if diff := cmp.Diff(result{fleetv1.RolloutSucceeded, tc.inChannel, tc.wantTrial}, got); diff != "" {
				t.Errorf("(-want +got):\n%s\n%+v", diff, s.Waiting)
			}
		})
	}
}

func TestARestartedRolloutHaltsAtAVersionThatNoClusterHasTried(t *testing.T) {
	t.Parallel()
	f := cancelledAfterCanary(t, 3*time.Hour)
	f.Releases["channel="+channel] = "v1.33.11"
	f.request("restart", fleetv1.VerbRestart)
	f.Run(3 * time.Hour)
	f.wantAdvice("^TargetMoved")
}
