// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/test/virtual"
)

// forbidRequiredActions fails the test if an action is required before or after any later write of Windlass.
func (f *fixture) forbidRequiredActions() {
	f.AtPoint = func(p virtual.Point) {
		// The reads of a fork do not count as those of the running controller.
		state, err := hubstate.Read(f.t.Context(), f.Fork(f.t).Operator(), hubstate.Scope{Namespace: virtual.Namespace, With: hubstate.Rollouts})
		if err != nil {
			f.t.Fatal(err)
		}
		if items := advice.Required(state, f.Clock.Now()); len(items) > 0 {
			f.t.Fatalf("%s, %s: %s: %s", f.Clock.Now().Format(time.TimeOnly), p.Text, items[0].Reason, items[0].What)
		}
	}
}

// finishLagging runs until five minutes after all rollouts have succeeded. Policies count once a minute, as on a real hub, and the
// inventory runs only once in each period.
func (f *fixture) finishLagging(period time.Duration) {
	f.t.Helper()
	const step = 5 * time.Second
	unfinished := func(ro *fleetv1.Rollout) bool { return ro.Status.Phase != fleetv1.RolloutSucceeded }
	var end time.Duration
	for at := time.Duration(0); at <= end; at += step {
		f.Hub.Stuck = nil
		if at%time.Minute != 0 {
			f.Hub.Stuck = append(f.Hub.Stuck, "RolloutPolicy")
		}
		if at%period != 0 {
			f.Hub.Stuck = append(f.Hub.Stuck, "inventory")
		}
		f.Run(step)
		f.wantAdvice("^$")
		if slices.ContainsFunc(virtual.List[*fleetv1.Rollout](f.Env), unfinished) {
			end = at + 5*time.Minute
		}
		if at > time.Hour {
			f.t.Fatalf("a rollout has not succeeded: %s", f.state(f.canary))
		}
	}
	if end == 0 {
		f.t.Fatal("no rollout has started")
	}
}

func TestTheEndOfARolloutRequiresNoAction(t *testing.T) {
	t.Parallel()
	image := fleetv1.RolloutPolicySpec{Target: fleetv1.Target{Version: newVersion, ValuesFrom: "upstream"}}
	imageFromValue(&image)
	canonical := virtual.Cluster{Name: "eu", ControlPlane: 1, Pools: []int{2}}
	for name, tc := range map[string]struct {
		cluster       virtual.Cluster
		first, second fleetv1.Target
	}{
		"a version, then an image": {regional("eu"), to(newVersion), image.Target},
		"a version, then in place": {canonical, to("v1.34.0"), fleetv1.Target{Channel: new("1.34-classic/stable"), Version: "v1.34.3"}},
	} {
		for _, period := range []time.Duration{5 * time.Second, 185 * time.Second} {
			t.Run(fmt.Sprint(name, "/", period), func(t *testing.T) {
				f := newFixture(t, virtual.ManagementCluster{Variables: []string{"amiID"}}, tc.cluster)
				f.Releases["channel=1.34-classic/stable"] = "v1.34.3"
				f.setValues(newVersion, "a")
				f.Run(time.Minute)
				f.forbidRequiredActions()
				f.apply(tc.first)
				f.finishLagging(period)
				f.applyOther(tc.second)
				if tc.second.Channel != nil {
					virtual.Edit(f.Env, "other", func(p *fleetv1.RolloutPolicy) { p.Spec.Upgrade.SingleControlPlane = fleetv1.SingleControlPlaneAllow })
				}
				f.finishLagging(period)
			})
		}
	}
}

func TestARolloutRequiresNoActionAfterItsDrainWasBlocked(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{2}})
	setBudget := func(budget string) {
		for _, name := range f.Nodes() {
			if strings.Contains(name, "-md-") {
				f.EditNode(name, func(n *virtual.Node) { n.DisruptionBudget = budget })
			}
		}
	}
	f.apply(to(newVersion))
	f.wantSuccess()
	setBudget("web")
	f.applyOther(replaceWith("good"))
	blocked := func(cu *fleetv1.ClusterUpgrade) bool { return cu.Status.Reason == "ReplacementBlocked" }
	if !f.RunUntil(time.Hour, func() bool { return slices.ContainsFunc(virtual.List[*fleetv1.ClusterUpgrade](f.Env), blocked) }) {
		t.Fatal("no drain was blocked")
	}
	setBudget("")
	f.Run(time.Minute)
	f.forbidRequiredActions()
	f.finishLagging(35 * time.Second)
}
