// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	"context"
	"fmt"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/rollout"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/env"
)

func upgrade(name, rollout, wave string) *fleetv1.ClusterUpgrade {
	cu := &fleetv1.ClusterUpgrade{}
	cu.Namespace, cu.Name = env.HubNamespace, name
	cu.Spec = fleetv1.ClusterUpgradeSpec{
		Rollout:           fleetv1.LocalRef{Name: rollout, UID: "u1"},
		WorkloadCluster:   fleetv1.LocalRef{Name: "mgmt-a-eu-1-0123456789", UID: "u2"},
		ManagementCluster: "mgmt-a",
		Cluster:           fleetv1.ObjectRef{Namespace: "shop", Name: "eu-1", UID: "u3"},
		Wave:              wave,
		Position:          0,
		Owners: []fleetv1.UpgradeOwner{{
			Kind: "CK8sControlPlane", Name: "eu-1", Role: fleetv1.RoleControlPlane,
			Target: "channel=1.33-classic/stable", Version: "v1.33.9",
		}},
		Upgrade: (*fleetv1.PolicyUpgrade)(nil).Settings(),
		Intent:  fleetv1.IntentWait,
	}
	return cu
}

func minimalRollout(name string) *fleetv1.Rollout {
	ro := &fleetv1.Rollout{}
	ro.Namespace, ro.Name = env.HubNamespace, name
	ro.Spec = fleetv1.RolloutSpec{
		Policy: fleetv1.LocalRef{Name: "k8s-1-33", UID: "u1"},
		Target: fleetv1.Target{Channel: new("1.33-classic/stable"), Version: "v1.33"},
		Number: 1,
	}
	return ro
}

// create creates an object that is deleted after the spec.
func create(ctx context.Context, o client.Object) {
	ExpectWithOffset(1, strict.Create(ctx, o)).To(Succeed())
	DeferCleanup(func(ctx SpecContext) error { return client.IgnoreNotFound(strict.Delete(ctx, o)) })
}

var _ = Describe("immutability", func() {
	DescribeTable("in a ClusterUpgrade", func(ctx SpecContext, edit func(*fleetv1.ClusterUpgradeSpec)) {
		cu := upgrade("frozen", "ro", "early")
		create(ctx, cu)
		edit(&cu.Spec)
		err := strict.Update(ctx, cu)
		Expect(apierrors.IsInvalid(err)).To(BeTrue(), "%v", err)
		Expect(err).To(MatchError(ContainSubstring("is immutable except for intent, notAfter, notAfterFor, notAfterPool, windowEnd, hold, predicted")))
	},
		Entry("the rollout", func(s *fleetv1.ClusterUpgradeSpec) { s.Rollout.UID = "other" }),
		Entry("the workload cluster", func(s *fleetv1.ClusterUpgradeSpec) { s.WorkloadCluster.UID = "other" }),
		Entry("the management cluster", func(s *fleetv1.ClusterUpgradeSpec) { s.ManagementCluster = "other" }),
		Entry("the cluster", func(s *fleetv1.ClusterUpgradeSpec) { s.Cluster.UID = "other" }),
		Entry("the wave", func(s *fleetv1.ClusterUpgradeSpec) { s.Wave = "other" }),
		Entry("whether it is a canary", func(s *fleetv1.ClusterUpgradeSpec) { s.Canary = true }),
		Entry("the position", func(s *fleetv1.ClusterUpgradeSpec) { s.Position = 7 }),
		Entry("a target", func(s *fleetv1.ClusterUpgradeSpec) { s.Owners[0].Target = "channel=1.34-classic/stable" }),
		Entry("the node groups, all removed", func(s *fleetv1.ClusterUpgradeSpec) { s.Owners = nil }),
		Entry("the method", func(s *fleetv1.ClusterUpgradeSpec) { s.ClusterAPI = &fleetv1.ClusterAPITarget{} }),
		Entry("the repository", func(s *fleetv1.ClusterUpgradeSpec) { s.Repository = &fleetv1.UpgradeRepository{Name: "git"} }),
		Entry("the time zone", func(s *fleetv1.ClusterUpgradeSpec) { s.TimeZone = "Europe/Berlin" }),
		Entry("the settings", func(s *fleetv1.ClusterUpgradeSpec) { s.Upgrade.MaxConcurrentMachines = 9 }),
		Entry("the versions that ran", func(s *fleetv1.ClusterUpgradeSpec) { s.From = []string{"v1.33.4"} }),
	)

	It("does not apply to intent, notAfter, notAfterFor, hold and predicted of a ClusterUpgrade", func(ctx SpecContext) {
		cu := upgrade("moving", "ro", "early")
		create(ctx, cu)
		for _, intent := range []fleetv1.Intent{
			fleetv1.IntentRun, fleetv1.IntentHold, fleetv1.IntentRun, fleetv1.IntentWithdraw,
		} {
			cu.Spec.Intent = intent
			cu.Spec.NotAfter = new(metav1.Unix(1_800_000_000, 0))
			cu.Spec.NotAfterFor = fleetv1.RoleWorkers
			cu.Spec.Hold = &fleetv1.Waiting{Reason: "Frozen", Message: "as of " + string(intent), Until: cu.Spec.NotAfter}
			cu.Spec.Predicted = &fleetv1.Prediction{StartAt: cu.Spec.NotAfter, Window: "as of " + string(intent)}
			Expect(strict.Update(ctx, cu)).To(Succeed())
		}
		cu.Spec.Intent = "Hurry"
		Expect(strict.Update(ctx, cu)).To(MatchError(ContainSubstring("spec.intent: ")))
	})

	It("applies to a Rollout's spec", func(ctx SpecContext) {
		ro := minimalRollout("frozen")
		create(ctx, ro)
		ro.Spec.Number = 2
		Expect(strict.Update(ctx, ro)).To(MatchError(ContainSubstring("a new target in its RolloutPolicy creates a new Rollout")))
	})

	It("applies to a RolloutRecord's spec, even at the maximum size", func(ctx SpecContext) {
		h := model.Hub{Rollout: minimalRollout("ended")}
		h.Rollout.UID = "u1"
		for i := range fleetv1.MaxRecordedClusters {
			cu := upgrade(fmt.Sprint("ended-", i), "ended", "early")
			cu.Spec.Cluster.Name, cu.Spec.Action = strings.Repeat("x", 250), strings.Repeat("a", 253)
			cu.Status.Message = strings.Repeat("m", fleetv1.MaxMessage)
			cu.Status.Conditions = []metav1.Condition{{Type: fleetv1.OutsideWindowCondition, Message: cu.Status.Message}}
			h.ClusterUpgrades = append(h.ClusterUpgrades, cu)
		}
		parts := rollout.RecordParts(h, fleetv1.RolloutStatus{Phase: fleetv1.RolloutSucceeded, EndedAt: new(metav1.Unix(1_800_000_000, 0))})
		Expect(parts).To(HaveLen(2))
		for _, part := range parts {
			create(ctx, part)
			part.Spec.Policy = "another"
			Expect(strict.Update(ctx, part)).To(MatchError(ContainSubstring("a RolloutRecord is immutable")))
		}
		parts[1].Spec.Policy, parts[1].Spec.Clusters[7].Result = "", fleetv1.UpgradeFailed
		Expect(strict.Update(ctx, parts[1])).To(MatchError(ContainSubstring("a RolloutRecord is immutable")))
	})

	It("applies to a WorkloadCluster's identity", func(ctx SpecContext) {
		wc := &fleetv1.WorkloadCluster{}
		wc.Namespace, wc.Name = env.HubNamespace, "frozen"
		wc.Spec = fleetv1.WorkloadClusterSpec{
			ManagementCluster: "mgmt-a", Cluster: fleetv1.ObjectRef{Namespace: "shop", Name: "eu-1", UID: "u1"},
		}
		create(ctx, wc)
		wc.Spec.Cluster.UID = "another"
		Expect(strict.Update(ctx, wc)).To(MatchError(ContainSubstring("a Cluster with another UID is another WorkloadCluster")))
	})
})

var _ = It("selects ClusterUpgrades by rollout, wave and phase", func(ctx SpecContext) {
	if minor < 31 {
		Expect(hub.List(ctx, &fleetv1.ClusterUpgradeList{}, client.MatchingFields{"spec.wave": "early"})).
			To(MatchError(ContainSubstring("field label not supported")), "the docs say that this needs Kubernetes 1.31")
		return
	}
	for i, at := range []struct{ rollout, wave string }{{"a", "early"}, {"a", "late"}, {"b", "early"}} {
		create(ctx, upgrade(fmt.Sprintf("selected-%d", i), at.rollout, at.wave))
	}
	moving := upgrade("selected-0", "", "")
	Expect(hub.Get(ctx, client.ObjectKeyFromObject(moving), moving)).To(Succeed())
	moving.Status.Phase = fleetv1.UpgradeProgressing
	Expect(hub.Status().Update(ctx, moving)).To(Succeed())
	names := func(by client.MatchingFields) []string {
		var list fleetv1.ClusterUpgradeList
		Expect(hub.List(ctx, &list, client.InNamespace(env.HubNamespace), by)).To(Succeed())
		var found []string
		for i := range list.Items {
			found = append(found, list.Items[i].Name)
		}
		return found
	}
	Expect(names(client.MatchingFields{"spec.rollout.name": "a"})).To(ConsistOf("selected-0", "selected-1"))
	Expect(names(client.MatchingFields{"spec.wave": "early"})).To(ConsistOf("selected-0", "selected-2"))
	Expect(names(client.MatchingFields{"status.phase": "Progressing"})).To(ConsistOf("selected-0"))
})

// A status must stay writable for any error from k8sd. A message truncated by Bound is accepted, and one more character
// is not.
var _ = It("bounds the messages of a status where Bound cuts them", func(ctx SpecContext) {
	cu := upgrade("bounded", "ro", "early")
	create(ctx, cu)
	long := strings.Repeat("é", fleetv1.MaxMessage+1)
	cu.Status.LastError = fleetv1.Bound(long)
	Expect(hub.Status().Update(ctx, cu)).To(Succeed())
	cu.Status.LastError = long
	path := "status.lastError: "
	if minor < schemaWording {
		path = "lastError: "
	}
	Expect(hub.Status().Update(ctx, cu)).To(MatchError(ContainSubstring(path)))
})

var _ = DescribeTable("kubectl get shows", func(ctx SpecContext, resource string, columns ...string) {
	table, err := tableOf(ctx, resource)
	Expect(err).NotTo(HaveOccurred())
	var names []string
	for _, c := range table.ColumnDefinitions {
		names = append(names, strings.ToUpper(c.Name))
	}
	Expect(names).To(Equal(columns))
},
	Entry(nil, "managementclusters",
		"NAME", "ENGINE", "REFRESH", "ACCESS", "READY", "WHY", "CLUSTERS", "MACHINES", "LAST-SEEN", "CREDENTIAL-EXPIRES"),
	Entry(nil, "workloadclusters",
		"NAME", "CLUSTER", "KUBELETS", "NEW-MACHINES", "MACHINES", "HEALTHY", "WHY", "SINCE", "PAUSED", "CLAIMED-BY", "LAST-SEEN", "MESSAGE"),
	Entry(nil, "rolloutpolicies",
		"NAME", "TARGET", "READY", "WHY", "STALLED", "ACTION-REQUIRED", "UP-TO-DATE", "STATE", "OLDEST-VERSION", "SELECTED", "BEHIND", "PAUSED", "AGE",
		"ROLLOUT", "CANARIES", "PROBLEM"),
	Entry(nil, "rollouts",
		"NAME", "VERSION", "PHASE", "WAVE", "DONE", "ACTIVE", "FAILED", "DEFERRED", "WHY", "SINCE", "UNTIL", "STALLED", "AGE", "MESSAGE"),
	Entry(nil, "clusterupgrades",
		"NAME", "CLUSTER", "WAVE", "PHASE", "CONTROL-PLANE", "WORKERS", "ATTEMPTS", "WHY", "SINCE", "UNTIL", "STALLED", "MACHINE",
		"LAST-ERROR", "MESSAGE"),
	Entry(nil, "maintenancecalendars", "NAME", "ZONE", "OPEN", "CLOSES", "NEXT-WINDOW", "READY", "WHY", "AGE"),
	Entry(nil, "freezes",
		"NAME", "ACTIVE", "WHY", "EFFECT", "SCOPE", "CLUSTERS", "BY", "REASON", "AGE", "START", "END"),
	Entry(nil, "approvals",
		"NAME", "ROLLOUT", "WAVE", "DECISION", "VALID", "WHY", "BY", "EXPIRES", "REASON", "AGE"),
	Entry(nil, "rolloutactions", "NAME", "ROLLOUT", "VERB", "RESULT", "MESSAGE", "BY", "AGE"),
)

var _ = It("prints the table row of a ClusterUpgrade", func(ctx SpecContext) {
	cu := upgrade("printed", "ro", "canaries")
	create(ctx, cu)
	cu.Status = fleetv1.ClusterUpgradeStatus{
		Phase: fleetv1.UpgradeFailed, Reason: "MachineQuarantined", Until: fleetv1.UntilText(nil),
		Summary:        &fleetv1.UpgradeSummary{Cluster: cu.Path(), CP: "1/3", Workers: "0/5", Tries: "3/3"},
		CurrentMachine: "eu-1-cp-2", LastError: "Download snap k8s: refused",
		Conditions: []metav1.Condition{{
			Type: fleetv1.StalledCondition, Status: metav1.ConditionTrue, Reason: "MachineQuarantined", LastTransitionTime: metav1.Unix(1, 0),
		}},
	}
	Expect(hub.Status().Update(ctx, cu)).To(Succeed())
	table, err := tableOf(ctx, "clusterupgrades")
	Expect(err).NotTo(HaveOccurred())
	var rows [][]any
	for _, row := range table.Rows {
		rows = append(rows, row.Cells)
	}
	Expect(rows).To(ContainElement([]any{
		"printed", "mgmt-a/shop/eu-1", "canaries", "Failed", "1/3", "0/5", "3/3", "MachineQuarantined", nil, nil, "True", "eu-1-cp-2",
		"Download snap k8s: refused", nil,
	}))
})

var _ = It("prints the table rows of calendars, Freezes and Approvals", func(ctx SpecContext) {
	ready := []metav1.Condition{{
		Type: fleetv1.ReadyCondition, Status: metav1.ConditionTrue, Reason: fleetv1.AcceptedReason, LastTransitionTime: metav1.Unix(1, 0),
	}}
	of := func(kind string) []metav1.Condition {
		c := slices.Clone(ready)
		c[0].Type = kind
		return c
	}
	calendar := &fleetv1.MaintenanceCalendar{}
	status(ctx, "MaintenanceCalendar", calendar, func() {
		calendar.Status = fleetv1.MaintenanceCalendarStatus{
			Conditions: ready, Open: fleetv1.CalendarIsClosed, Until: "2026-12-05T01:00:00Z", Zone: "Europe/Berlin", ZoneData: "2026b",
			Zones: []fleetv1.CalendarZone{{TimeZone: "Europe/Berlin", Next: []fleetv1.CalendarOpening{{
				OpensAt: metav1.Unix(1_796_432_400, 0), Local: "Sat 2026-12-05 02:00 CET – 06:00 CET",
			}}}},
		}
	})
	freeze := &fleetv1.Freeze{}
	status(ctx, "Freeze", freeze, func() {
		freeze.Status = fleetv1.FreezeStatus{
			Conditions: of(fleetv1.ActiveCondition), Effect: fleetv1.FreezeNoNewMachines, Scope: "all", Clusters: new(int32(500)),
			Until: fleetv1.UntilText(nil),
		}
	})
	approval := &fleetv1.Approval{}
	status(ctx, "Approval", approval, func() { approval.Status.Conditions = of(fleetv1.ValidCondition) })

	for resource, row := range map[string][]any{
		"maintenancecalendars": {
			"printed", "Europe/Berlin", "Closed", nil, "Sat 2026-12-05 02:00 CET – 06:00 CET", "True", "Accepted",
		},
		"freezes": {"printed", "True", "Accepted", "NoNewMachines", "all", int64(500), admin, "Christmas holidays", "2026-12-18T16:00:00Z", "2027-01-07T06:00:00Z"},
		"approvals": {
			"printed", "k8s-1-33-7c2f1", "early", "Approved", "True", "Accepted", admin, "2027-01-07T06:00:00Z", "canaries checked",
		},
	} {
		table, err := tableOf(ctx, resource)
		Expect(err).NotTo(HaveOccurred())
		Expect(table.Rows).NotTo(BeEmpty(), resource)
		age := slices.IndexFunc(table.ColumnDefinitions, func(c metav1.TableColumnDefinition) bool { return c.Name == "Age" })
		var rows [][]any
		for _, r := range table.Rows {
			rows = append(rows, slices.Delete(r.Cells, age, age+1))
		}
		Expect(rows).To(ContainElement(row), resource)
	}
})

// status creates the minimal object of a kind and writes its status.
func status(ctx context.Context, kind string, into client.Object, write func()) {
	GinkgoHelper()
	minimal := object(kind, minimal(kind), map[string]string{
		"Approval": `expiresAt: "2027-01-07T06:00:00Z"`,
		"Freeze":   `{from: "2026-12-18T16:00:00Z", until: "2027-01-07T06:00:00Z"}`,
	}[kind])
	minimal.SetName("printed")
	create(ctx, minimal)
	Expect(hub.Get(ctx, client.ObjectKeyFromObject(minimal), into)).To(Succeed())
	write()
	Expect(hub.Status().Update(ctx, into)).To(Succeed())
}

var _ = It("serves short names", func() {
	list, err := discovered()
	Expect(err).NotTo(HaveOccurred())
	short := map[string][]string{}
	for _, r := range list.APIResources {
		if !strings.Contains(r.Name, "/") {
			short[r.Name] = r.ShortNames
			Expect(r.Namespaced).To(BeTrue(), r.Name)
		}
	}
	Expect(short).To(Equal(map[string][]string{
		"managementclusters": {"mc"}, "workloadclusters": {"wc"}, "rolloutpolicies": {"rp"}, "rollouts": {"ro"},
		"clusterupgrades": {"cu"}, "maintenancecalendars": {"cal"}, "freezes": {"fz"}, "approvals": {"apv"}, "checks": nil, "checkruns": nil, "versioncatalogs": {"vc"},
		"rolloutactions": {"ra"}, "rolloutrecords": {"rr"}, "clusterrepositories": {"crepo"},
	}))
})
