// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	failingPatch       = "v1.33.5"
	snapTargetStart    = `target: {channel: "${minor}-classic/stable", snapsHeld: true, follow: {catalog: k8s, revisions: true`
	kubeadmTargetStart = "target: {clusterAPI: {}, follow: {catalog: k8s"
)

// newStagedViews has the policy staging with the canary a, which production follows with the cluster b.
func newStagedViews(t *testing.T, inPlace bool, recovery fleetv1.Recovery) *views {
	t.Helper()
	create, target := newViews, kubeadmTargetStart
	if inPlace {
		create, target = newSnapViews, snapTargetStart
	}
	v := create(t, "a", "b")
	common := "waves: [{name: rest, rest: true}], anyTime: true, recovery: " + string(recovery)
	v.addPolicy("staging", target+"}}", common, checksWorkloads, "clusters: {names: [mgmt/shop/a]}, canaries: {names: [mgmt/shop/a], soakDuration: 1h}")
	v.addPolicy("production", target+", after: staging}}", common, "clusters: {names: [mgmt/shop/b]}, canaries: {none: true}")
	v.env.Run(time.Minute)
	return v
}

// wantHealth compares the health of the cluster a, and requires that each view calls it broken only if it is.
func (v *views) wantHealth(want status.Health) {
	v.t.Helper()
	var list struct {
		Clusters []struct{ Health status.Health }
	}
	if err := json.Unmarshal([]byte(v.silently("clusters -o json")), &list); err != nil {
		v.t.Fatal(err)
	}
	r, out := v.statusReport(), v.windlass("status")
	if got := list.Clusters[0].Health; got != want {
		v.t.Fatalf("a is %s, want %s:\n%s%s", got, want, out, v.windlass("explain a"))
	}
	saysBroken := regexp.MustCompile(`\b(is|has|[1-9])\s+broken|: Broken\.|State \| Broken|Health \| Broken`).MatchString
	got := map[string]bool{
		"status":         saysBroken(out),
		"status -o json": len(r.Broken) > 0 || len(r.Incidents) > 0 && r.Incidents[0].Broken,
		"explain":        saysBroken(v.windlass("explain a")),
		"dashboard":      saysBroken(v.dashboard.Text(v.t, "/")) || saysBroken(v.dashboard.Text(v.t, "/cluster/fleet/mgmt/shop/a")),
		"metrics":        clitest.Gauges(v.t, v.env, "windlass_fleet_clusters")["broken"] > 0,
	}
	for view, isBroken := range got {
		if isBroken != (want == status.Broken) {
			v.t.Errorf("a is %s, but %s has it as broken: %t\n%s%s", want, view, isBroken, out, v.windlass("explain a"))
		}
	}
}

// wantFailures compares the failures in windlass report. One that lasts ends with " since".
func (v *views) wantFailures(want ...string) {
	v.t.Helper()
	var r struct {
		Failures []struct {
			Kind  string
			Until time.Time
		}
	}
	if err := json.Unmarshal([]byte((&session{t: v.t, env: v.env}).windlass("report --since 7d -o json")), &r); err != nil {
		v.t.Fatal(err)
	}
	var got []string
	for _, e := range r.Failures {
		if e.Kind == "Broken" && e.Until.IsZero() {
			e.Kind += " since"
		}
		got = append(got, e.Kind)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		v.t.Errorf("the failures of the report (-want +got):\n%s\n%s", diff, v.windlass("report --since 7d"))
	}
}

// wantStopped requires that the release which has failed in staging is not verified, and has not reached production.
func (v *views) wantStopped() {
	v.t.Helper()
	for _, p := range virtual.List[*fleetv1.RolloutPolicy](v.env) {
		if slices.ContainsFunc(p.Status.Verified, func(x fleetv1.VerifiedVersion) bool { return x.Version == failingPatch }) {
			v.t.Errorf("policy %s has verified %s", p.Name, failingPatch)
		}
	}
	if !v.runs(virtual.InitialVersion, "b") {
		v.t.Errorf("production has got the release:\n%s", v.windlass("status"))
	}
}

// afterFailure runs a scenario with each kind of recovery, and with and without a cancellation.
func afterFailure(t *testing.T, scenario func(t *testing.T, recovery fleetv1.Recovery, cancels bool)) {
	t.Helper()
	for _, recovery := range []fleetv1.Recovery{fleetv1.RecoveryManual, fleetv1.RecoveryAutomatic} {
		for _, cancels := range []bool{false, true} {
			t.Run(fmt.Sprintf("%s/cancelled=%t", recovery, cancels), func(t *testing.T) { scenario(t, recovery, cancels) })
		}
	}
}

// awaitFailure returns when the upgrade of a has failed, and no retry is expected any more.
func (v *views) awaitFailure(cancels bool) {
	v.t.Helper()
	v.await("staging", "a", fleetv1.UpgradeFailed)
	v.env.Run(3 * time.Hour)
	if cancels {
		v.takeAdvice("cancel")
		v.env.Run(time.Hour)
	}
}

func TestAFailedRefreshThatHasChangedNothingBreaksNoCluster(t *testing.T) {
	afterFailure(t, func(t *testing.T, recovery fleetv1.Recovery, cancels bool) {
		v := newStagedViews(t, true, recovery)
		for _, node := range []string{"a-cp-1", "a-cp-2", "a-cp-3"} {
			v.env.EditNode(node, func(n *virtual.Node) { n.Outcomes = []virtual.Outcome{virtual.Fails} }) // Its disk is full.
		}
		v.env.PublishSnap(failingPatch, virtual.AMD64)
		v.awaitFailure(cancels)
		v.wantHealth(status.Healthy)
		jump(v.env, 72*time.Hour)
		v.env.Run(10 * time.Minute)
		v.wantHealth(status.Healthy)

		// No upgrade is the cause of a later fault.
		setNotReady("a-md-1", true)(v)
		v.env.Run(2 * time.Hour)
		v.wantHealth(status.Unhealthy)
		if out := v.windlass("status"); strings.Contains(out, "ClusterBroken") {
			t.Errorf("the upgrade is blamed:\n%s", out)
		}
		v.wantFailures("Failed")
		v.wantStopped()
	})
}

func TestAClusterIsBrokenOnlyWhileTheMachineOfItsFailedUpgradeIsNotReady(t *testing.T) {
	sample.Long(t)
	for node, inPlace := range map[string]bool{"a-md-1": true, "a-md-2": false} {
		t.Run(fmt.Sprint("in place=", inPlace), func(t *testing.T) {
			afterFailure(t, func(t *testing.T, recovery fleetv1.Recovery, cancels bool) {
				v := newStagedViews(t, inPlace, recovery)
				v.breakWorker(node, inPlace)
				v.awaitFailure(cancels)
				v.wantHealth(status.Broken)
				v.wantFailures("Broken since")
				v.wantStopped()

				setNotReady(node, false)(v)
				v.env.Run(40 * time.Minute)
				v.wantHealth(status.Healthy)
				if recovery == fleetv1.RecoveryManual || cancels { // Otherwise the hub may have retried it.
					v.env.Run(2 * time.Hour)
					v.wantFailures("Broken")
					v.wantStopped()
				}
			})
		})
	}
}

// breakWorker publishes a patch, with which a worker of a does not become ready.
func (v *views) breakWorker(node string, inPlace bool) {
	v.t.Helper()
	if inPlace {
		v.env.PublishSnap(failingPatch, virtual.AMD64)
		v.env.RunUntil(4*time.Hour, func() bool { return len(v.env.Node(node).Requests) > 0 })
	} else {
		v.publish(failingPatch)
	}
	setNotReady(node, true)(v)
}

func TestAFailedCheckThatNothingRunsAgainDoesNotKeepAClusterBroken(t *testing.T) {
	// With automatic recovery, the hub keeps running a check that only reads.
	for recovery, want := range map[fleetv1.Recovery]status.Health{fleetv1.RecoveryManual: status.HealthUnknown, fleetv1.RecoveryAutomatic: status.Healthy} {
		t.Run(string(recovery), func(t *testing.T) {
			v := newStagedViews(t, false, recovery)
			v.publish(failingPatch)
			v.awaitNode("a-md-2")
			v.env.SetWorkloads(mgmt, "a", virtual.WorkloadsBroken)
			v.awaitFailure(false)
			v.wantHealth(status.Broken)
			v.windlass("cancel staging --reason=test")
			v.env.SetWorkloads(mgmt, "a", virtual.WorkloadsAvailable)
			v.env.Run(4 * time.Hour)
			v.wantHealth(want)
			v.wantStopped()
		})
	}
}

func TestTheNextReleaseRepairsABrokenClusterInPlaceAsAdvised(t *testing.T) {
	for _, recovery := range []fleetv1.Recovery{fleetv1.RecoveryManual, fleetv1.RecoveryAutomatic} {
		t.Run(string(recovery), func(t *testing.T) {
			v := newStagedViews(t, true, recovery)
			v.env.BreakSnap(v.env.PublishSnap(failingPatch, virtual.AMD64), virtual.NodeNeverReady)
			v.awaitFailure(true)
			v.wantHealth(status.Broken)
			v.takeAdvice("versions")

			v.env.PublishSnap("v1.33.6", virtual.AMD64)
			v.awaitNodes("v1.33.6", "a", "b")
			v.env.Run(10 * time.Minute)
			v.wantHealth(status.Healthy)
		})
	}
}
