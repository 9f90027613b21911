// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/test/virtual"
)

// shows expects a page of the dashboard to have each phrase, or with "!" to lack it.
func (v *views) shows(path string, phrases ...string) {
	v.t.Helper()
	page := strings.Join(strings.Fields(strings.ReplaceAll(v.dashboard.Text(v.t, path), "|", "")), " ")
	for _, phrase := range phrases {
		if text, isAbsent := strings.CutPrefix(phrase, "!"); strings.Contains(page, text) == isAbsent {
			v.t.Errorf("%s does not match %q:\n%s", path, phrase, page)
		}
	}
}

func (v *views) firstRolloutPage() string {
	first := slices.MinFunc(virtual.List[*fleetv1.Rollout](v.env), func(a, b *fleetv1.Rollout) int {
		return a.CreationTimestamp.Compare(b.CreationTimestamp.Time)
	})
	return "/rollout/" + first.Namespace + "/" + first.Name
}

func TestAnEndedRolloutKeepsItsFailureAfterTheNextOneHasRepairedTheCluster(t *testing.T) {
	v := newStagedViews(t, true, fleetv1.RecoveryAutomatic)
	v.breakWorker("a-md-1", true)
	v.env.Run(10 * time.Minute)
	v.says("status", "a Upgrading", "; unhealthy for ", "a-md-1")
	v.awaitFailure(false)
	failed := v.firstRolloutPage()
	v.shows("/cluster/fleet/mgmt/shop/a", "a-md-1 a-md Failed", "!Idle")

	v.env.PublishSnap("v1.33.6", virtual.AMD64)
	v.env.RunUntil(24*time.Hour, func() bool { return len(v.env.Node("a-cp-1").Requests) > 1 })
	v.env.EditNode("a-md-1", func(n *virtual.Node) { n.NotReady = false })
	v.awaitNodes("v1.33.6", "a")
	v.env.Run(time.Hour)
	v.wantHealth(status.Healthy)
	v.shows(failed, "Upgraded 0 of 1, 1 failed", "canaries Not finished")
}

func TestAnEndedRolloutKeepsItsSoaksAndNamesWhoHasActed(t *testing.T) {
	v := newViews(t, "a", "b")
	v.addPolicy("prod", followsReleases, unattended, canaryAndRest)
	v.publish("v1.33.5")
	v.await("prod", "a", fleetv1.UpgradeSucceeded)
	v.env.Run(time.Minute)
	v.silently("promote prod --reason=urgent-fix")
	v.awaitNodes("v1.33.5", "a", "b")
	v.env.Run(time.Hour)
	edit := client.RawPatch(types.MergePatchType, []byte(`{"spec": {"canaries": {"soakDuration": "9h"}}}`))
	if err := v.env.Operator().Patch(t.Context(), virtual.List[*fleetv1.RolloutPolicy](v.env)[0], edit); err != nil {
		t.Fatal(err)
	}
	v.env.Run(time.Minute)
	by := virtual.List[*fleetv1.Rollout](v.env)[0].Status.Actions[0].By
	v.shows(v.firstRolloutPage(), "Soak 1h", "!Soak 9h", "Promote "+by, "urgent-fix")
}

func TestTheSoakOfACancelledRolloutStaysStopped(t *testing.T) {
	v := newViews(t, "a", "b")
	v.addPolicy("prod", followsReleases, unattended, canaryAndRest)
	v.publish("v1.33.5")
	v.await("prod", "a", fleetv1.UpgradeSucceeded)
	v.env.Run(time.Minute)
	v.silently("cancel prod --reason=test")
	for _, later := range []time.Duration{time.Minute, 3 * time.Hour} {
		v.env.Run(later)
		v.shows(v.firstRolloutPage(), "Soak 1h stopped")
	}
}

func TestAFrozenClusterIsUpgradingOnlyWhileAMachineChanges(t *testing.T) {
	for _, delay := range []time.Duration{0, 5 * time.Second, time.Minute} {
		t.Run(delay.String(), func(t *testing.T) {
			v := newStagedViews(t, true, fleetv1.RecoveryAutomatic)
			v.env.PublishSnap(failingPatch, virtual.AMD64)
			v.await("staging", "a", fleetv1.UpgradeProgressing)
			v.env.Run(delay)
			v.freezeNamed("launch", "mgmt/shop/a", "")
			v.env.Run(10 * time.Second)
			isRefreshing := slices.ContainsFunc(v.env.Nodes(), func(name string) bool { return v.env.NodeState(name).Refreshing })
			if got := v.statusReport().States[status.StateUpgrading]; (got == 1) != isRefreshing {
				t.Errorf("%d clusters are upgrading, and a refresh is running: %t", got, isRefreshing)
			}

			v.env.Run(time.Hour)
			report := v.statusReport()
			got := []int{report.States[status.StateUpgrading], report.Totals[status.FigureUpgrading], report.Fleet.Upgrades.Running()}
			if diff := cmp.Diff([]int{0, 0, 0}, got); diff != "" {
				t.Errorf("the state, the figure and the rollout (-want +got):\n%s", diff)
			}
			v.says("status", "!in progress")
		})
	}
}

func TestTheSummaryCountsTheClustersThatAWaitIsAbout(t *testing.T) {
	v := newViews(t, "a", "b", "c")
	v.addPolicy("prod", followsReleases, unattended,
		"clusters: {all: true}, canaries: {none: true}, waves: [{name: first, names: [mgmt/shop/a]}, {name: rest, rest: true}]")
	setNotReady("a-md-1", true)(v)
	v.publish("v1.33.5")
	v.env.Run(5 * time.Minute)
	v.says("status", "0 of 3 upgraded; 1 cluster is unhealthy")
	v.silently("freeze --all --for=2d --reason=launch")
	v.says("status", "stops all 3 clusters until", "0 of 3 upgraded; the rest is frozen", "!✓")
}
