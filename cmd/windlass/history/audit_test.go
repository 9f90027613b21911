// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/history"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/rollout"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/lenient"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	namespace   = virtual.Namespace
	rolloutName = "k8s-1-33-bd968"
)

// started returns a hub whose rollout has upgraded its canary, at 14:30, after the maintenance window.
func started(t *testing.T) *virtual.Env {
	t.Helper()
	e := virtual.New(t, time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC))
	e.RefreshTime, e.Releases["channel=1.33-classic/stable"] = 9*time.Minute, "v1.33.9"
	e.AddManagementCluster("mgmt-a", virtual.ManagementCluster{})
	e.AddManagementCluster("mgmt-b", virtual.ManagementCluster{})
	for _, c := range []virtual.Cluster{{Name: "eu-1"}, {Name: "eu-2"}, {Name: "eu-3"}, {Name: "eu-4", Version: "v1.34.1"}, {Name: "eu-5", Version: "v1.33.7"}} {
		c.ControlPlane = 3
		e.AddCluster("mgmt-a", c)
	}
	e.AddCluster("mgmt-b", virtual.Cluster{Name: "us-1-19-shop", ControlPlane: 3, Pools: []int{2}})
	e.EditNode("eu-3-cp-2", func(n *virtual.Node) {
		n.Outcomes, n.Error = []virtual.Outcome{virtual.Fails}, "no space left on device"
	})
	e.StartHub()
	e.Settle()
	e.CreateFromYAML(&fleetv1.MaintenanceCalendar{}, `{metadata: {name: daily}, spec: {windows: [{schedule: "0 12,16,20 * * *", duration: 2h}]}}`)
	e.CreateFromYAML(&fleetv1.Freeze{}, `{metadata: {name: sale}, spec: {scope: {managementClusters: [mgmt-b]}, by: omar@example.com, reason: winter sale}}`)
	e.CreateFromYAML(&fleetv1.RolloutPolicy{}, `{metadata: {name: k8s-1-33}, spec: {target: {channel: 1.33-classic/stable, version: v1.33.9},
  clusters: {all: true}, canaries: {names: [mgmt-a/shop/eu-1]}, calendars: [daily], change: {reference: CHG0042, requestedBy: rob@example.com},
  waves: [{name: rest, rest: true, maxConcurrency: 2, maxFailures: 1, approval: {count: 1}}]}}`)
	virtual.Edit(e, "k8s-1-33", func(p *fleetv1.RolloutPolicy) { lenient.Spec(&p.Spec) })
	e.Run(150 * time.Minute)
	return e
}

// ended continues that rollout to its end: eu-2 bypasses the calendar, eu-3 fails, and mgmt-b is unreachable when a window closes.
func ended(t *testing.T) *virtual.Env {
	t.Helper()
	e := started(t)
	const approval = `{metadata: {name: %s}, spec: {by: %[1]s@example.com, rollout: %s, wave: rest, decision: Approved, planDigest: %q, %s}}`
	digest := virtual.List[*fleetv1.Rollout](e)[0].Status.Digest
	e.CreateFromYAML(&fleetv1.Approval{}, fmt.Sprintf(approval, "rob", rolloutName, digest, "reason: go"))
	e.Run(5 * time.Minute)
	e.CreateFromYAML(&fleetv1.Approval{}, fmt.Sprintf(approval, "jane", rolloutName, digest, `reason: "canaries checked, no alerts", reference: CHG0042`))
	e.CreateFromYAML(&fleetv1.RolloutAction{}, `{metadata: {name: now-eu-2}, spec: {verb: UpgradeNow, rollout: `+rolloutName+`, clusters: [mgmt-a/shop/eu-2],
  bypass: [Calendar], until: "2026-12-01T16:00:00Z", by: oncall@example.com, reason: CVE-2026-1234, reference: INC4711}}`)
	e.Run(55 * time.Minute)
	virtual.Edit(e, "sale", func(f *fleetv1.Freeze) {
		f.Spec.Until, f.Spec.LiftedBy = new(metav1.NewTime(e.Clock.Now())), "oncall@example.com"
	})
	e.Run(time.Hour)
	e.SetUnreachable("mgmt-b", virtual.ProbeError("mgmt-b"))
	e.Run(2 * time.Hour)
	e.SetUnreachable("mgmt-b", "")
	if !e.RunUntil(4*time.Hour, func() bool { return len(virtual.List[*fleetv1.RolloutRecord](e)) > 0 }) {
		t.Fatalf("the rollout has not ended: %+v", virtual.List[*fleetv1.Rollout](e)[0].Status.Waiting)
	}
	return e
}

func load(t *testing.T, e *virtual.Env) history.RolloutReport {
	t.Helper()
	r, err := history.LoadRollout(t.Context(), e.Operator(), namespace, rolloutName)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// The hub splits only long lists of clusters, so the test splits a short one.
func TestThePartsOfARecordAreJoinedInOrder(t *testing.T) {
	e := ended(t)
	want := load(t, e)
	virtual.Edit(e, rollout.RecordName(rolloutName, 1), func(r *fleetv1.RolloutRecord) { r.Spec.Parts = 3 })
	virtual.Edit(e, rollout.RecordName(rolloutName, 2), func(r *fleetv1.RolloutRecord) { r.Spec.Parts, r.Spec.Clusters = 3, want.Clusters[:2] })
	e.Create(&fleetv1.RolloutRecord{
		Name: rollout.RecordName(rolloutName, 3),
		Spec: fleetv1.RolloutRecordSpec{Rollout: want.Rollout, Part: 3, Parts: 3, Clusters: want.Clusters[2:]},
	})
	if diff := cmp.Diff(want, load(t, e)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestTheReportAsTextAndCSV(t *testing.T) {
	r := load(t, ended(t))
	var text, csv strings.Builder
	if err := r.Text(&text); err != nil {
		t.Error(err)
	}
	if err := r.CSV(&csv); err != nil {
		t.Error(err)
	}
	golden.Fits(t, 80, text.String())
	golden.Equal(t, "testdata/report.txt", text.String())
	golden.Equal(t, "testdata/report.csv", csv.String())
}

func TestAMissingRecordErrorSuggestsANextStep(t *testing.T) {
	done := ended(t)
	for name, c := range map[string]struct {
		hub  *virtual.Env
		want string
	}{
		rolloutName: {started(t), "rollout " + rolloutName + " has not ended, so it has no record yet; see windlass status k8s-1-33 -n fleet. " +
			"windlass report --fix v1.33.9 -n fleet shows when each cluster got that version"},
		"k8s-1-33": {done, "k8s-1-33 is a policy; specify one of its rollouts (newest first): " + rolloutName},
		"a/b/c":    {done, `"a/b/c" is not the name of a rollout; for the history of a cluster, write --cluster a/b/c`},
		"k8s":      {done, "there is no record of a rollout k8s in namespace fleet; kubectl get rolloutrecords -n fleet lists all"},
	} {
		if _, err := history.LoadRollout(t.Context(), c.hub.Operator(), namespace, name); err == nil || err.Error() != c.want {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// Versions and messages come from management clusters.
func TestNoCellIsAFormula(t *testing.T) {
	r := load(t, ended(t))
	for text, want := range map[string]string{
		"=cmd|' /C calc'!A0": "'=cmd|' /C calc'!A0", "+1": "'+1", "-1": "'-1", "@SUM(A1)": "'@SUM(A1)", "\t\r\n=1": "'=1", "v1.33.4": "v1.33.4",
		"\u202e=1": `\u202e=1`,
	} {
		r.Clusters[0].Start.From, r.Clusters[0].Message = []string{text}, text
		var csv strings.Builder
		if err := r.CSV(&csv); err != nil || !strings.Contains(csv.String(), ","+want+",") || !strings.Contains(csv.String(), ","+want+"\n") {
			t.Errorf("%q: %v, %s", text, err, csv.String())
		}
	}
}

func TestUpgradesOutsideAWindowAndClustersAtTheTargetAreReported(t *testing.T) {
	r := load(t, ended(t))
	r.Clusters[0].OutsideWindow, r.Plan.AtTarget = "<message>", 7
	var out strings.Builder
	if err := errors.Join(r.Text(&out), r.CSV(&out)); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"machines of 2 clusters may have", "outside a window: <message>", ",1,1,<message>,", "7 already at"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("the report lacks %q:\n%s", want, &out)
		}
	}
}

func TestTheRecordListsAPause(t *testing.T) {
	from := metav1.Date(2027, time.January, 8, 22, 0, 0, 0, time.UTC)
	r := history.RolloutReport{Policy: "prod", Episodes: []fleetv1.Episode{{Kind: fleetv1.EpisodePause, From: from, Until: fleetv1.WholeSeconds(from.Add(time.Hour))}}}
	var out strings.Builder
	if err := r.Text(&out); err != nil {
		t.Fatal(err)
	}
	const want = "Fri 8 Jan 2027 22:00 UTC prod: Pause: the policy is paused; until Fri 8 Jan 2027 23:00 UTC"
	if !strings.Contains(strings.Join(strings.Fields(out.String()), " "), want) {
		t.Errorf("the report lacks %q:\n%s", want, &out)
	}
}
