// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

const halfwayPatch, halfwayMinor = "v1.33.9", "v1.34.2"

func (v *views) statusReport() (r show.Report) {
	v.t.Helper()
	if err := json.Unmarshal([]byte((&session{t: v.t, env: v.env}).windlass("status -o json")), &r); err != nil {
		v.t.Fatal(err)
	}
	return r
}

// callsDuring lets time pass, and returns each required action that was listed meanwhile, as its reason and its policy.
func (v *views) callsDuring(d time.Duration) []string {
	v.t.Helper()
	const interval = 20 * time.Minute
	calls := map[string]bool{}
	for range d / interval {
		v.env.Run(interval)
		for _, item := range v.statusReport().Required {
			calls[item.Reason+" of "+item.Policy] = true
		}
	}
	return slices.Sorted(maps.Keys(calls))
}

// takeAdvice runs the command with a verb that windlass status lists.
func (v *views) takeAdvice(verb string) {
	v.t.Helper()
	for _, item := range v.statusReport().Required {
		if i := slices.IndexFunc(item.Steps, func(step advice.Step) bool { return step.Verb == verb }); i >= 0 {
			v.take(item.Steps[i])
			return
		}
	}
	v.t.Fatalf("no step has the verb %s:\n%s", verb, v.windlass("status"))
}

// newHalfwayViews has the clusters a and b with a ClusterClass. It returns while the policy patches replaces the control plane of b.
func newHalfwayViews(t *testing.T, recovery fleetv1.Recovery, git virtual.Markers) *views {
	t.Helper()
	v := emptyViews(t, virtual.ManagementCluster{})
	v.env.Git.SyncDelay = time.Minute
	for _, name := range []string{"a", "b"} {
		v.env.AddCluster(mgmt, virtual.Cluster{Name: name, Kind: virtual.Kubeadm, ControlPlane: 3, Pools: []int{2}, Class: true, Git: git})
	}
	v.create(&fleetv1.VersionCatalog{}, "{metadata: {name: k8s}, spec: {versions: [{version: v1.33.4}]}}")
	v.addPolicy("patches", followsReleases, canaryAndRest, "catchUp: {behind: Upgrade}, anyTime: true, recovery: "+string(recovery))
	v.env.Run(time.Minute)
	v.publish(halfwayPatch)
	v.awaitNode("b-cp-4")
	return v
}

func (v *views) awaitNode(name string) {
	v.t.Helper()
	if !v.env.RunUntil(4*time.Hour, func() bool { return slices.Contains(v.env.Nodes(), name) }) {
		v.t.Fatalf("there is no node %s:\n%s", name, v.windlass("status"))
	}
}

func (v *views) startMinorUpgrade(recovery fleetv1.Recovery, canary string) {
	v.publish(halfwayMinor)
	v.addPolicy("minor", "patchedBy: [patches], target: {follow: {catalog: k8s, upTo: v1.34}, minorUpgrade: Allow, clusterAPI: {}}",
		"canaries: {names: [mgmt/shop/"+canary+"], soakDuration: 10m}, waves: [{name: rest, rest: true}]",
		"catchUp: {behind: Upgrade}, recovery: "+string(recovery))
}

// halfwayStop is a way in which the patch of b stops.
type halfwayStop struct {
	// stop and repair are what a user or a node does. repair is nil if there is no cause to remove.
	stop, repair func(*views)
	// verb is that of the advised command which then finishes the patch.
	verb string
}

func setNotReady(node string, notReady bool) func(*views) {
	return func(v *views) {
		v.awaitNode(node)
		v.env.EditNode(node, func(n *virtual.Node) { n.NotReady = notReady })
	}
}

func TestAMinorUpgradeSharesTheRequiredActionOfAPatchThatHasStoppedHalfway(t *testing.T) {
	sample.Long(t)
	const (
		manual, automatic  = fleetv1.RecoveryManual, fleetv1.RecoveryAutomatic
		direct, throughGit = virtual.NotInGit, virtual.MarkVersion
	)
	cancel := func(v *views) { v.windlass("cancel patches --reason=test") }
	var (
		cancelled      = halfwayStop{stop: cancel, verb: "restart"}
		betweenWorkers = halfwayStop{stop: func(v *views) { v.awaitNode("b-md-3"); cancel(v) }, verb: "restart"}
		skipped        = halfwayStop{stop: func(v *views) { v.windlass("skip patches b --reason=test") }, verb: "restart"}
		haltedAtWorker = halfwayStop{stop: setNotReady("b-md-3", true), repair: setNotReady("b-md-3", false), verb: "retry"}
		haltedEarly    = halfwayStop{stop: setNotReady("b-cp-4", true), repair: setNotReady("b-cp-4", false), verb: "retry"}
		reverted       = halfwayStop{stop: func(v *views) { v.env.Owner(mgmt, "b").Revert() }, verb: "retry"}
	)
	for name, tc := range map[string]struct {
		halfway  halfwayStop
		git      virtual.Markers
		recovery fleetv1.Recovery
		// canary is that of the minor upgrade.
		canary string
	}{
		"cancelled":                              {cancelled, direct, automatic, "a"},
		"cancelled in the canary":                {cancelled, direct, manual, "b"},
		"cancelled in the canary, through Git":   {cancelled, throughGit, automatic, "b"},
		"cancelled between workers, through Git": {betweenWorkers, throughGit, manual, "a"},
		"skipped":                                {skipped, direct, automatic, "b"},
		"skipped, through Git":                   {skipped, throughGit, manual, "a"},
		"halted at a worker":                     {haltedAtWorker, direct, manual, "b"},
		"halted in the control plane":            {haltedEarly, throughGit, automatic, "a"},
		"reverted in Git":                        {reverted, throughGit, automatic, "a"},
		"reverted in Git, in the canary":         {reverted, throughGit, manual, "b"},
	} {
		t.Run(name, func(t *testing.T) { tc.halfway.run(newHalfwayViews(t, tc.recovery, tc.git), tc.recovery, tc.canary) })
	}
}

func (h halfwayStop) run(v *views, recovery fleetv1.Recovery, canary string) {
	h.stop(v)
	v.env.Run(3 * time.Hour)
	ofPatch := v.callsDuring(20 * time.Minute)
	v.startMinorUpgrade(recovery, canary)
	calls := v.callsDuring(4 * time.Hour)
	out := v.windlass("status") + v.windlass("explain b")
	if diff := cmp.Diff(ofPatch, calls); diff != "" || len(calls) != 1 || strings.Contains(out, capi.SkipVersionCheckAnnotation) {
		v.t.Fatalf("want only the call of the patch, and no unsafe annotation; got %q (-before +after):\n%s\n%s", calls, diff, out)
	}
	if diff := cmp.Diff([]string{"minor"}, v.statusReport().Required[0].OtherPolicies); diff != "" {
		v.t.Errorf("the policies that share the action (-want +got):\n%s", diff)
	}
	// With manual recovery, no cluster takes the place of a canary.
	goesAhead := canary == "a" || recovery == fleetv1.RecoveryAutomatic
	if got := v.runs(halfwayMinor, "a"); got != goesAhead {
		v.t.Fatalf("a runs %s: %t, want %t:\n%s", halfwayMinor, got, goesAhead, out)
	}

	if h.repair != nil {
		h.repair(v)
	}
	v.takeAdvice(h.verb)
	v.env.Run(10 * time.Minute)
	if calls = v.callsDuring(3 * time.Hour); len(calls) > 0 || !v.runs(halfwayMinor, "a", "b") {
		v.t.Errorf("after %s, the calls are %q; want none, and %s in all clusters:\n%s", h.verb, calls, halfwayMinor, v.windlass("status")+v.windlass("explain b"))
	}
}

func TestAMinorUpgradeThatEndsWithoutAHalfwayClusterAddsNoRequiredAction(t *testing.T) {
	v := newHalfwayViews(t, fleetv1.RecoveryManual, virtual.NotInGit)
	v.windlass("cancel patches --reason=test")
	v.startMinorUpgrade(fleetv1.RecoveryManual, "a") // The control plane of b is still being replaced.
	v.env.Run(3 * time.Hour)
	jump(v.env, 31*24*time.Hour) // Its catch-up expires.
	if diff := cmp.Diff([]string{"PoolHeld of patches"}, v.callsDuring(time.Hour)); diff != "" {
		t.Fatalf("(-want +got):\n%s\n%s", diff, v.windlass("status"))
	}
	v.takeAdvice("restart")
	v.awaitNodes(halfwayMinor, "a", "b")
}
