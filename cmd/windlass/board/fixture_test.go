// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/andybalholm/cascadia"
	"github.com/google/go-cmp/cmp"
	"golang.org/x/net/html"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/snapshot"
)

const rolloutPath = "/rollout/fleet/prod-1"

func clusterPath(name string) string { return "/cluster/fleet/mgmt-a/shop/" + name }

func after(d time.Duration) *metav1.Time { return new(metav1.NewTime(noon.Add(d))) }

func named(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: "fleet", Name: name, UID: types.UID(name)}
}

func memberOf(name string, reachable metav1.ConditionStatus) fleetv1.ManagementCluster {
	mc := fleetv1.ManagementCluster{ObjectMeta: named(name), Spec: fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade, WorkloadAccess: fleetv1.WorkloadAccessNone}}
	for _, kind := range []string{fleetv1.ReadyCondition, fleetv1.ReachableCondition} {
		mc.Status.Conditions = append(mc.Status.Conditions, metav1.Condition{Type: kind, Status: reachable, Reason: fleetv1.UnreachableReason})
	}
	return mc
}

func clusterOf(member, name, kubelet string, healthy metav1.ConditionStatus, labels map[string]string) fleetv1.WorkloadCluster {
	wc := fleetv1.WorkloadCluster{ObjectMeta: named(name)}
	wc.Labels, wc.Spec.ManagementCluster, wc.Spec.Cluster = labels, member, fleetv1.ObjectRef{Namespace: "shop", Name: name, UID: types.UID("c-" + name)}
	wc.Status.ObservedTime = after(-time.Minute)
	wc.Status.ControlPlane = &fleetv1.OwnerStatus{Kind: "CK8sControlPlane", Name: "cp", Replicas: 3, ByKubelet: []fleetv1.VersionCount{{Name: kubelet, Count: 3}}}
	wc.Status.Conditions = []metav1.Condition{{Type: fleetv1.HealthyCondition, Status: healthy, Message: "a node is not ready"}}
	return wc
}

func upgradeOf(wc fleetv1.WorkloadCluster, wave string, position int, status fleetv1.ClusterUpgradeStatus) fleetv1.ClusterUpgrade {
	return fleetv1.ClusterUpgrade{ObjectMeta: named("prod-1-" + wc.Name), Status: status, Spec: fleetv1.ClusterUpgradeSpec{
		Rollout: fleetv1.LocalRef{Name: "prod-1", UID: "prod-1"}, WorkloadCluster: fleetv1.LocalRef{Name: wc.Name, UID: wc.UID}, Intent: fleetv1.IntentWait,
		ManagementCluster: wc.Spec.ManagementCluster, Cluster: wc.Spec.Cluster, Wave: wave, Position: int32(position), From: []string{"v1.33.4"},
		Owners: []fleetv1.UpgradeOwner{{Kind: "CK8sControlPlane", Name: "cp", Role: fleetv1.RoleControlPlane, Target: "channel=new", Version: "v1.33.9"}},
		Start:  &fleetv1.UpgradeStart{From: []string{"v1.33.4"}},
	}}
}

// sample is a rollout that started six hours ago, with a cluster in each state, and the further objects of its hub.
func sample() (snapshot.Hub, []client.Object) {
	const yes, no = metav1.ConditionTrue, metav1.ConditionFalse
	eu, us := map[string]string{"region": "eu"}, map[string]string{"region": "us"}
	in := snapshot.Hub{Namespace: "fleet", ManagementClusters: []fleetv1.ManagementCluster{memberOf("mgmt-a", yes), memberOf("mgmt-b", no)}}
	in.WorkloadClusters = []fleetv1.WorkloadCluster{
		clusterOf("mgmt-a", "done", "v1.33.9", yes, eu), clusterOf("mgmt-a", "failed", "v1.33.4", no, eu), clusterOf("mgmt-a", "running", "v1.33.4", no, eu),
		clusterOf("mgmt-a", "waiting", "v1.33.4", yes, us), clusterOf("mgmt-a", "held", "v1.33.4", yes, us), clusterOf("mgmt-a", "old", "v1.32.8", yes, us),
		clusterOf("mgmt-a", "sick", "v1.33.9", no, nil), clusterOf("mgmt-a", "newer", "v1.34.10", yes, nil), clusterOf("mgmt-b", "dark", "v1.33.9", yes, nil),
	}
	in.WorkloadClusters[4].Status.Hold = "stocktaking"
	for i, status := range []fleetv1.ClusterUpgradeStatus{
		{Phase: fleetv1.UpgradeSucceeded, Reason: "Proven", StartedAt: after(-6 * time.Hour), EndedAt: after(-5 * time.Hour)},
		{
			Phase: fleetv1.UpgradeFailed, Reason: "MachineQuarantined", Message: "it failed 3 times", LastError: "disk <b>full</b>", CurrentMachine: "failed-1",
			StartedAt: after(-2 * time.Hour), EndedAt: after(-time.Hour), Until: fleetv1.UntilAct,
			Machines: []fleetv1.MachineProgress{{Name: "failed-10", Owner: "cp", State: "Idle"}, {Name: "failed-1", Owner: "cp", EndedAt: after(-time.Hour)}, {Name: "failed-2", Owner: "cp", State: "Idle"}},
		},
		{Phase: fleetv1.UpgradeProgressing, CurrentMachine: "running-2", StartedAt: after(-30 * time.Minute)},
		{},
		{Phase: fleetv1.UpgradeDeferred, Reason: "HeldByOwner", Message: "stocktaking", Until: fleetv1.UntilAct},
		{},
	} {
		in.ClusterUpgrades = append(in.ClusterUpgrades, upgradeOf(in.WorkloadClusters[i], []string{"canaries", "rest", "rest", "rest", "rest", "none"}[i], i, status))
	}
	in.ClusterUpgrades[2].Spec.Predicted = &fleetv1.Prediction{StartAt: after(-30 * time.Minute), EndAt: after(time.Hour)}
	in.ClusterUpgrades[3].Spec.Predicted = &fleetv1.Prediction{StartAt: after(3 * time.Hour), EndAt: after(4 * time.Hour)}
	in.ClusterUpgrades[5].Spec.Ineligible = &fleetv1.Ineligible{Reason: "MinorUpgradeNotAllowed"}
	in.Policies, in.Rollouts = samplePolicy()
	return in, sampleObjects()
}

func samplePolicy() ([]fleetv1.RolloutPolicy, []fleetv1.Rollout) {
	p := fleetv1.RolloutPolicy{ObjectMeta: named("prod"), Spec: fleetv1.RolloutPolicySpec{
		Target: fleetv1.Target{Channel: new("new"), Version: "v1.33.9"}, Calendars: []string{"days"},
		Clusters: fleetv1.ClusterSelection{Names: []string{"mgmt-a/shop/done", "mgmt-a/shop/failed", "mgmt-a/shop/running", "mgmt-a/shop/waiting", "mgmt-a/shop/held"}},
		Canaries: fleetv1.Canaries{SoakDuration: &metav1.Duration{Duration: 2 * time.Hour}},
		Waves:    []fleetv1.Wave{{Name: "rest", Rest: new(true), MaxFailures: new(intstr.FromInt32(1)), SoakDuration: &metav1.Duration{Duration: time.Hour}}},
		Checks:   []fleetv1.PolicyCheck{{Name: "budgets", At: fleetv1.BeforeCluster}, {Name: "errors", At: fleetv1.Soak, Waves: []string{"rest"}}},
	}}
	ro := fleetv1.Rollout{ObjectMeta: named("prod-1"), Spec: fleetv1.RolloutSpec{Policy: fleetv1.LocalRef{Name: p.Name, UID: p.UID}, Target: p.Spec.Target, Number: 1}}
	ro.Status = fleetv1.RolloutStatus{
		Phase: fleetv1.RolloutProgressing, Plan: &fleetv1.RolloutPlan{Total: 5}, Total: 5, Done: 1, Active: 1, Failed: 1, Wave: "rest", Checks: p.Spec.Checks,
		StartedAt: after(-6 * time.Hour), ETA: after(4 * time.Hour),
		Waves: []fleetv1.WaveStatus{
			{
				Name: "canaries", Canary: true, Phase: fleetv1.WaveSucceeded, Planned: 1, Succeeded: 1, MaxConcurrency: 1, CompletedAt: after(-5 * time.Hour),
				ClosedAt: after(-5 * time.Hour), Soak: &fleetv1.WaveSoak{Since: after(-5 * time.Hour), Until: after(-3 * time.Hour)},
			},
			{
				Name: "rest", Phase: fleetv1.WaveProgressing, Planned: 4, Failed: 1, Active: 1, MaxConcurrency: 1, MaxFailures: 1, SoakSeconds: 3600,
				Approvals: &fleetv1.WaveApprovals{Needed: 1, Given: 1, By: []string{"vera@example.com"}},
			},
		},
	}
	return []fleetv1.RolloutPolicy{p}, []fleetv1.Rollout{ro}
}

func sampleObjects() []client.Object {
	catalog := &fleetv1.VersionCatalog{ObjectMeta: named("upstream")}
	catalog.Spec.Minors = []fleetv1.CatalogMinor{{Minor: "v1.33", EndOfLife: "2027-06-28"}, {Minor: "v1.32", EndOfLife: "2027-02-28"}}
	catalog.Status.Versions = model.WithListed(catalog, []string{"v1.33.9", "v1.32.11"}, noon)
	run := func(name, cluster, wave string, at time.Duration, result fleetv1.CheckResult) *fleetv1.CheckRun {
		return &fleetv1.CheckRun{ObjectMeta: named(name), Status: fleetv1.CheckRunStatus{Result: result, ObservedAt: after(at), Message: name}, Spec: fleetv1.CheckRunSpec{
			Check: "budgets", At: fleetv1.BeforeCluster, Rollout: &fleetv1.LocalRef{Name: "prod-1", UID: "prod-1"}, Wave: wave, ClusterUpgrade: "prod-1-" + cluster,
		}}
	}
	blocked := run("1 budget blocks", "waiting", "rest", -time.Minute, fleetv1.CheckFailed)
	blocked.Status.Findings = []fleetv1.Finding{{Object: "PodDisruptionBudget shop/db", Problem: "it allows no disruption", Fix: "add a replica"}}
	manual := &fleetv1.CheckRun{ObjectMeta: named("manual"), Spec: fleetv1.CheckRunSpec{Builtin: fleetv1.BuiltinRemovedAPIs, At: fleetv1.Manual, WorkloadCluster: "waiting"}}
	manual.Status = fleetv1.CheckRunStatus{
		Result: fleetv1.CheckPassed, ObservedAt: after(-2 * time.Minute), Findings: []fleetv1.Finding{{Object: "flowschemas", Problem: "it is read", Warning: true}},
	}
	earlier := fleetv1.LocalRef{Name: "prod-0", UID: "prod-0"}
	head := &fleetv1.RolloutRecord{ObjectMeta: named("prod-0-1"), Spec: fleetv1.RolloutRecordSpec{Rollout: earlier, Part: 1, Version: "v1.33.4"}}
	head.Labels = map[string]string{fleetv1.PartLabel: "1", model.PolicyLabel: "prod"}
	return []client.Object{
		catalog, blocked, manual, head,
		run("an older result", "waiting", "rest", -time.Hour, fleetv1.CheckPassed), run("r1", "running", "rest", -time.Hour, fleetv1.CheckPassed),
		run("r2", "done", "canaries", -6*time.Hour, fleetv1.CheckPassed),
		&fleetv1.RolloutRecord{ObjectMeta: named("prod-0-2"), Spec: fleetv1.RolloutRecordSpec{Rollout: earlier, Part: 2, Clusters: []fleetv1.RecordedCluster{
			{
				Name: "mgmt-a/shop/failed", UID: "c-failed", Result: fleetv1.UpgradeSucceeded, From: []string{"v1.33.1"}, StartedAt: after(-241 * time.Hour),
				EndedAt: after(-240 * time.Hour), Checks: []fleetv1.RecordedCheck{{Name: "errors", At: fleetv1.Soak, Result: fleetv1.CheckPassed}},
			},
			{Name: "mgmt-a/shop/waiting", UID: "an earlier cluster of that name", Result: fleetv1.UpgradeSucceeded},
		}}},
		&fleetv1.MaintenanceCalendar{ObjectMeta: named("days"), Spec: fleetv1.MaintenanceCalendarSpec{Windows: []fleetv1.CalendarWindow{{
			Schedule: new(fleetv1.Schedule("0 0 * * *")), Duration: &metav1.Duration{Duration: 13 * time.Hour},
		}}}},
		&fleetv1.Freeze{ObjectMeta: named("launch"), Spec: fleetv1.FreezeSpec{
			Scope: fleetv1.FreezeScope{All: new(true)}, From: after(time.Hour), Until: after(3 * time.Hour), Reason: "product launch",
		}},
	}
}

func sampleBoard(t *testing.T) *board {
	t.Helper()
	in, others := sample()
	b, _ := newTest(t, in, others...)
	return b
}

// document is a parsed page.
type document struct{ root *html.Node }

// visit requests a page that must exist.
func visit(t *testing.T, b *board, path string) document {
	t.Helper()
	return visitWithStatus(t, b, path, http.StatusOK)
}

func visitWithStatus(t *testing.T, b *board, path string, code int) document {
	t.Helper()
	response := sendRequest(b, http.MethodGet, path, nil)
	root, err := html.Parse(response.Body)
	if err != nil || response.Code != code {
		t.Fatalf("%s: status %d, %v: %s", path, response.Code, err, document{root}.texts("body"))
	}
	return document{root}
}

// texts returns the text of each element that a selector matches, with single spaces between its parts.
func (d document) texts(selector string) (all []string) {
	for _, element := range cascadia.QueryAll(d.root, cascadia.MustCompile(selector)) {
		var words []string
		for node := range element.Descendants() {
			if node.Type == html.TextNode {
				words = append(words, strings.Fields(node.Data)...)
			}
		}
		all = append(all, strings.NewReplacer(" :", ":", " ,", ",", "/ ", "/", " .", ".").Replace(strings.Join(words, " ")))
	}
	return all
}

// attributes returns an attribute of each element that a selector matches.
func (d document) attributes(selector, name string) (all []string) {
	for _, element := range cascadia.QueryAll(d.root, cascadia.MustCompile(selector)) {
		for _, a := range element.Attr {
			if a.Key == name {
				all = append(all, a.Val)
			}
		}
	}
	return all
}

// expect compares the texts that selectors match. A selector that ends with @name stands for that attribute.
func (d document) expect(t *testing.T, want map[string][]string) {
	t.Helper()
	got := map[string][]string{}
	for query := range want {
		if selector, attribute, found := strings.Cut(query, "@"); found {
			got[query] = d.attributes(selector, attribute)
		} else {
			got[query] = d.texts(selector)
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
