// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/test/virtual"
)

// shortages returns the required actions about the missing machines of eu-md2.
func (f gitFixture) shortages() []advice.Item {
	f.t.Helper()
	return slices.DeleteFunc(f.wantAdvice(""), func(item advice.Item) bool {
		return !strings.Contains(item.What, "eu-md2") || !strings.Contains(item.What, " lacks ")
	})
}

// scaleHeldPool scales eu-md2 up. It expects one required action, but only after the patience, and returns its steps.
func (f gitFixture) scaleHeldPool(why string, verbs ...string) []advice.Step {
	f.t.Helper()
	f.SkewBlocksScaling = true
	f.eu().ScalePool("MachineDeployment", "eu-md2", 2)
	if f.Run(25 * time.Minute); len(f.shortages()) > 0 {
		f.t.Fatalf("too early: %+v", f.shortages())
	}
	f.StartHub()
	f.Run(6 * time.Minute)
	items := f.shortages()
	if len(items) != 1 || items[0].Reason != "PoolHeld" || !strings.Contains(items[0].What, why) {
		f.t.Fatalf("got %+v, want one with %q: %s", items, why, f.state("eu"))
	}
	var got []string
	for _, step := range items[0].Steps {
		if step.Verb != "rollback" { // Only a new image can be rolled back.
			got = append(got, step.Verb)
		}
	}
	if diff := cmp.Diff(verbs, slices.Compact(got)); diff != "" {
		f.t.Errorf("steps (-want +got):\n%s", diff)
	}
	return items[0].Steps
}

// defersPools reports whether pools wait in the topology, without a pause.
func (f gitFixture) defersPools() bool {
	return f.version == newVersion && f.eu().Variable("", "amiID") != ""
}

func (f gitFixture) refillVerb() string {
	if f.defersPools() {
		return "annotate"
	}
	return "cleanup"
}

func (f gitFixture) wantRefilled() {
	f.t.Helper()
	f.Run(30 * time.Minute)
	nodes := slices.DeleteFunc(f.Nodes(), func(name string) bool { return !strings.HasPrefix(name, "eu-md2-") })
	if len(nodes) < 2 || len(f.shortages()) > 0 {
		f.t.Errorf("the pool has %q, and the actions are %+v: %s", nodes, f.shortages(), f.state("eu"))
	}
}

func TestAHeldPoolThatLacksAMachineRequiresAction(t *testing.T) {
	runGitScenarios(t, map[string]func(gitFixture){
		"a freeze": func(f gitFixture) {
			f.awaitStart("-cp")
			f.freeze()
			f.Run(30 * time.Minute)
			f.scaleHeldPool("is frozen", "upgrade-now", f.refillVerb())
			a := &fleetv1.RolloutAction{Spec: fleetv1.RolloutActionSpec{
				Rollout: f.rollout().Name, Verb: fleetv1.VerbUpgradeNow, Clusters: []string{path("eu")}, Bypass: []fleetv1.Bypass{fleetv1.BypassFreeze}, By: f.User, Reason: "test",
			}}
			a.Name = "now"
			f.Create(a)
			f.wantRefilled()
		},
		"a blocked drain": func(f gitFixture) {
			f.edit(automatic)
			f.EditNode("eu-md-1", func(n *virtual.Node) { n.DisruptionBudget = "web" })
			f.await(3*time.Hour, "eu", "^Deferred DrainBlocked")
			f.scaleHeldPool("a node cannot be drained", f.refillVerb())
			f.eu().ScalePool("MachineDeployment", "eu-md2", 1)
			if f.Run(time.Minute); len(f.shortages()) > 0 {
				f.t.Errorf("got %+v for a complete pool", f.shortages())
			}
		},
		"a pending commit": func(f gitFixture) {
			f.pushUnapplied()
			if f.defersPools() { // A deferred pool scales until the control plane has the version.
				f.eu().ScalePool("MachineDeployment", "eu-md2", 2)
				f.wantRefilled()
				return
			}
			if when := f.scaleHeldPool("its commit was not applied in time", "cleanup")[0].When; !strings.Contains(when, "its commit has not been applied") {
				f.t.Errorf("no warning in %q", when)
			}
			f.SuspendSync(false)
			f.wantRefilled()
		},
		"a cancellation": func(f gitFixture) {
			f.awaitStart("-cp")
			f.cancel()
			f.Run(time.Hour)
			f.scaleHeldPool("has a hold from an unfinished upgrade", "restart", "cleanup")
		},
	})
}

func TestADeferredPoolThatIsScaledInTheTopologyRequiresAction(t *testing.T) {
	t.Parallel()
	f := newGitShape(t, "class version")
	f.SkewBlocksScaling = true
	f.awaitStart("-cp")
	f.freeze()
	f.Run(30 * time.Minute)
	f.eu().ScaleEntry("eu-md2", 3)
	f.Run(31 * time.Minute)
	if got := f.wantAdvice("^Frozen; .*; PoolHeld; windlass upgrade-now [^;]*; windlass explain [^;]*$")[1].What; !strings.Contains(got, "eu-md2 of cluster mgmt/shop/eu lacks 2 machines") {
		t.Errorf("got %q", got)
	}
}
