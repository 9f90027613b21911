// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory_test

import (
	"fmt"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation"
	"pgregory.net/rapid"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/inventory"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
)

// A cluster with another identity gets another name, so it inherits nothing (invariant "Identity").
func TestNameChangesWithTheIdentity(t *testing.T) {
	ref := fleetv1.ObjectRef{Namespace: "shop", Name: "eu-1", UID: "u1"}
	name := inventory.Name("mgmt-a", "system-1", ref)
	if want := "mgmt-a-eu-1-" + inventory.Hash("system-1", ref); name != want {
		t.Errorf("named %s, want %s", name, want)
	}
	if again := inventory.Name("mgmt-a", "system-1", ref); again != name {
		t.Errorf("the same cluster is named %s and %s", name, again)
	}
	seen := map[string]string{name: "the first"}
	for what, other := range map[string]struct {
		clusterID string
		ref       fleetv1.ObjectRef
	}{
		"a new UID":                  {"system-1", fleetv1.ObjectRef{Namespace: "shop", Name: "eu-1", UID: "u2"}},
		"another namespace":          {"system-1", fleetv1.ObjectRef{Namespace: "lab", Name: "eu-1", UID: "u1"}},
		"another name":               {"system-1", fleetv1.ObjectRef{Namespace: "shop", Name: "eu-2", UID: "u1"}},
		"another management cluster": {"system-2", ref},
		"the same characters, divided differently": {"system-1", fleetv1.ObjectRef{Namespace: "shope", Name: "u-1", UID: "u1"}},
	} {
		name := inventory.Name("mgmt-a", other.clusterID, other.ref)
		if before, taken := seen[name]; taken {
			t.Errorf("%s has the name of %s: %s", what, before, name)
		}
		seen[name] = what
	}
}

// A name has at most 40 characters from the management cluster, 60 from the cluster and 10 from the hash.
func TestNameIsValidAndBounded(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		mc := rapid.StringMatching(`[a-z]([-a-z0-9]{0,38}[a-z0-9])?`).Draw(t, "member")
		name := rapid.StringMatching(`[a-z0-9]([-.a-z0-9]{0,250}[a-z0-9])?`).Draw(t, "cluster")
		got := inventory.Name(mc, "system", fleetv1.ObjectRef{Namespace: "shop", Name: name, UID: "u"})
		if len(got) > 40+1+60+1+10 {
			t.Fatalf("%s has %d characters", got, len(got))
		}
		dotted := strings.Contains(name, "..") || strings.Contains(name, ".-") || strings.Contains(name, "-.")
		if errs := validation.IsDNS1123Subdomain(got); len(errs) > 0 && !dotted {
			t.Fatalf("%s: %v", got, errs)
		}
		if hash := got[len(got)-10:]; hash != inventory.Hash("system", fleetv1.ObjectRef{
			Namespace: "shop", Name: name, UID: "u",
		}) || strings.Trim(hash, "0123456789abcdef") != "" {
			t.Fatalf("%s does not end with its hash", got)
		}
	})
}

func TestLabelsOmitThoseOfDeploymentTools(t *testing.T) {
	c := capi.Cluster{Labels: map[string]string{
		"tier": "prod", "example.com/site": "a", "app.kubernetes.io/name": "shop",
		"app.kubernetes.io/instance": "argo", "argocd.argoproj.io/instance": "x", "workflows.argoproj.io/w": "x",
		"kustomize.toolkit.fluxcd.io/name": "x", "kubectl.kubernetes.io/last": "x", "helm.sh/chart": "x",
		"fleet.windlass.dev/management-cluster": "other", "fleet.windlass.dev/anything": "x",
	}}
	want := map[string]string{
		"tier": "prod", "example.com/site": "a", "app.kubernetes.io/name": "shop",
		inventory.ManagementClusterLabel: "mgmt-a", "fleet.windlass.dev/cluster": strings.Repeat("a", 62),
	}
	c.Name = strings.Repeat("a", 62) + "-eu"
	before := len(c.Labels)
	if diff := cmp.Diff(want, inventory.Labels("mgmt-a", c)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if len(c.Labels) != before {
		t.Error("the labels that were read were changed")
	}
	if diff := cmp.Diff(map[string]string{inventory.ManagementClusterLabel: "mgmt-a"},
		inventory.Labels("mgmt-a", capi.Cluster{})); diff != "" {
		t.Errorf("of a cluster without labels (-want +got):\n%s", diff)
	}
}

// machine is a healthy machine of the control plane, or of a pool.
func machine(name, pool, kubelet, release string) capi.Machine {
	m := capi.Machine{
		ControlPlane: pool == "", Deployment: pool, KubeletVersion: kubelet, Architecture: "amd64", NodeName: name,
		NodeReady: capi.True, NodeHealthy: capi.True,

		Name: name,
	}
	if release != "" {
		m.Annotations = map[string]string{protocol.InstalledKey: protocol.Installed{Target: release}.Format()}
	}
	return m
}

// healthyState returns a healthy cluster with a control plane and one pool.
func healthyState(change func(*workload.ClusterState)) workload.ClusterState {
	w := workload.ClusterState{
		Present: true, Cluster: capi.Cluster{Meta: capi.Meta{Namespace: "shop", Name: "eu-1", UID: "u1"}},
		Groups: []workload.NodeGroup{
			{
				Name: "eu-1-cp", GVK: schema.GroupVersionKind{Kind: "CK8sControlPlane"},
				ControlPlane: true, InPlace: true, Version: "v1.33.4", Replicas: new(int32(2)), ReadyReplicas: 2, Health: capi.Verdict{Status: capi.True},
			},
			{
				Name: "eu-1-md", GVK: schema.GroupVersionKind{Kind: "MachineDeployment"},
				Version: "v1.33.4", Replicas: new(int32(1)), ReadyReplicas: 1, Health: capi.Verdict{Status: capi.True},
			},
		},
		Machines: []capi.Machine{
			machine("cp-1", "", "v1.33.9", "channel=1.33/stable"), machine("cp-2", "", "v1.33.9", "channel=1.33/stable"),
			machine("md-1", "eu-1-md", "", ""),
		},
	}
	change(&w)
	return w
}

func TestStatusCountsMachinesByReportedValues(t *testing.T) {
	got := inventory.Status("mgmt-a", healthyState(func(w *workload.ClusterState) {
		w.Cluster.Class, w.Groups[0].Template.Name = "quick-start", "ubuntu"
	}))
	amd64 := func(n int32) []fleetv1.VersionCount { return []fleetv1.VersionCount{{Name: "amd64", Count: n}} }
	want := fleetv1.WorkloadClusterStatus{
		Path: "mgmt-a/shop/eu-1", Machines: 3, Kubelets: "v1.33.9 (2), unknown (1)", Template: "v1.33.4",
		ClusterClass: "quick-start",
		ControlPlane: &fleetv1.OwnerStatus{
			Kind: "CK8sControlPlane", Name: "eu-1-cp", Replicas: 2, Ready: 2, Version: "v1.33.4", MachineTemplate: "ubuntu", ByArchitecture: amd64(2),
			ByRelease: []fleetv1.VersionCount{{Name: "channel=1.33/stable", Count: 2}},
			ByKubelet: []fleetv1.VersionCount{{Name: "v1.33.9", Count: 2}},
			Snap:      &fleetv1.SnapStatus{Hold: fleetv1.SnapHoldUnknown, Revisions: []fleetv1.RevisionCount{{Architecture: "amd64", Machines: 2}}},
		},
		Pools: []fleetv1.OwnerStatus{{
			Kind: "MachineDeployment", Name: "eu-1-md", Replicas: 1, Ready: 1, Version: "v1.33.4", ByArchitecture: amd64(1),
			ByRelease: []fleetv1.VersionCount{{Name: inventory.Unknown, Count: 1}},
			ByKubelet: []fleetv1.VersionCount{{Name: inventory.Unknown, Count: 1}},
			Snap:      &fleetv1.SnapStatus{Hold: fleetv1.SnapHoldUnknown},
		}},
		Conditions: []metav1.Condition{
			{Type: fleetv1.HealthyCondition, Status: metav1.ConditionTrue, Reason: fleetv1.HealthyReason},
			{Type: fleetv1.PausedCondition, Status: metav1.ConditionFalse, Reason: fleetv1.NotPausedReason},
		},
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestClusterThatCannotBeUpgradedInPlaceIsStillHealthy(t *testing.T) {
	got := inventory.Status("mgmt-a", healthyState(func(w *workload.ClusterState) {
		w.Groups[0].GVK.Kind, w.Groups[0].InPlace = "KubeadmControlPlane", false
	}))
	const want = "machines of a KubeadmControlPlane cannot be upgraded in place, only replaced by Cluster API (target.clusterAPI)"
	if got.NotInPlace != want || got.Unsupported != "" || got.ControlPlane == nil || !meta.IsStatusConditionTrue(got.Conditions, fleetv1.HealthyCondition) {
		t.Errorf("%q, %+v", got.NotInPlace, got.Conditions)
	}
}

func TestStatusReportsHealth(t *testing.T) {
	cases := map[string]struct {
		change func(*workload.ClusterState)
		status metav1.ConditionStatus
		reason string
	}{
		"everything is healthy": {func(*workload.ClusterState) {}, metav1.ConditionTrue, fleetv1.HealthyReason},
		"a machine whose node is not ready": {
			func(w *workload.ClusterState) { w.Machines[2].NodeReady = capi.False }, metav1.ConditionFalse, fleetv1.UnhealthyReason,
		},
		"a machine whose health is not reported": {
			func(w *workload.ClusterState) { w.Machines[2].NodeReady = capi.Unknown }, metav1.ConditionUnknown, fleetv1.NotObservedReason,
		},
		"one is not ready, and one is not known": {
			func(w *workload.ClusterState) {
				w.Machines[0].NodeReady, w.Machines[2].NodeReady = capi.Unknown, capi.False
			},
			metav1.ConditionFalse, fleetv1.UnhealthyReason,
		},
		"a control plane with a missing machine": {
			func(w *workload.ClusterState) {
				w.Groups[0].Health = capi.Verdict{Status: capi.False, Message: "1 of 2 replicas ready"}
			},
			metav1.ConditionFalse, fleetv1.UnhealthyReason,
		},
		"the connection probe fails": {
			func(w *workload.ClusterState) { w.Cluster.Connected = capi.False }, metav1.ConditionFalse, fleetv1.UnhealthyReason,
		},
		"workers without a known node group": {
			func(w *workload.ClusterState) { w.Groups = w.Groups[:1] }, metav1.ConditionFalse, fleetv1.UnhealthyReason,
		},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			got := inventory.Status("mgmt-a", healthyState(c.change)).Conditions[0]
			if got.Status != c.status || got.Reason != c.reason || (got.Message == "") != (c.status == metav1.ConditionTrue) {
				t.Errorf("%+v", got)
			}
		})
	}
}

func TestStatusReportsClaimAndPause(t *testing.T) {
	got := inventory.Status("mgmt-a", healthyState(func(w *workload.ClusterState) {
		w.Cluster.SpecPaused = true
		w.Cluster.Annotations = map[string]string{
			drive.ClaimKey: `{"v":1,"hub":"hub-2","rollout":"fleet/k8s-x","uid":"cu-1","cluster":"u1"}`,
		}
		w.Machines[2].Deployment = ""
	}))
	if got.ClaimedBy != "rollout fleet/k8s-x of hub hub-2" {
		t.Errorf("claimed by %q", got.ClaimedBy)
	}
	if got.Conditions[1].Status != metav1.ConditionTrue || got.Conditions[1].Reason != fleetv1.PausedReason {
		t.Errorf("%+v", got.Conditions[1])
	}
	if got.Unsupported != "machine md-1 belongs to no MachineDeployment or MachinePool" {
		t.Errorf("unsupported: %q", got.Unsupported)
	}
	void := inventory.Status("mgmt-a", healthyState(func(w *workload.ClusterState) {
		w.Cluster.Annotations = map[string]string{
			drive.ClaimKey: `{"v":1,"hub":"hub-2","rollout":"fleet/k8s-x","uid":"cu-1","cluster":"another"}`,
		}
	}))
	if void.ClaimedBy != "" {
		t.Errorf("a void claim: claimed by %q", void.ClaimedBy)
	}
	unread := inventory.Status("mgmt-a", healthyState(func(w *workload.ClusterState) {
		w.Cluster.Annotations = map[string]string{drive.ClaimKey: strings.Repeat("ä", 5000)}
	}))
	if n := utf8.RuneCountInString(unread.ClaimedBy); n == 0 || n > 512 {
		t.Errorf("an unreadable claim: %d characters", n)
	}
}

// No list grows without limit (invariant "Bounded objects and writes"), and the most frequent versions are kept.
func TestStatusIsBounded(t *testing.T) {
	got := inventory.Status("mgmt-a", healthyState(func(w *workload.ClusterState) {
		for i := range 300 {
			pool := w.Groups[1]
			pool.Name = fmt.Sprintf("pool-%03d", i)
			w.Groups = append(w.Groups, pool)
			w.Machines = append(w.Machines,
				machine(fmt.Sprintf("m-%03d", i), "", fmt.Sprintf("v1.33.%d", 100+i), fmt.Sprintf("revision=%d", i)))
		}
	}))
	if len(got.Pools) != fleetv1.MaxPools || got.Machines != 303 {
		t.Errorf("%d pools, %d machines", len(got.Pools), got.Machines)
	}
	long := inventory.Status("mgmt-a", healthyState(func(w *workload.ClusterState) {
		w.Machines = []capi.Machine{
			machine("a", "", "v1", strings.Repeat("x", 600)+"a"),
			machine("b", "", "v1", strings.Repeat("x", 600)+"b"),
		}
	})).ControlPlane.ByRelease
	if len(long) != 1 || long[0].Count != 2 || utf8.RuneCountInString(long[0].Name) != fleetv1.MaxText {
		t.Errorf("releases that are too long: %+v", long)
	}
	for name, counts := range map[string][]fleetv1.VersionCount{
		"release": got.ControlPlane.ByRelease, "kubelet": got.ControlPlane.ByKubelet,
	} {
		if len(counts) != fleetv1.MaxVersionCounts || counts[0].Count != 2 {
			t.Errorf("%d counts by %s, first %+v", len(counts), name, counts[0])
		}
	}
}

// An invalid time counts as a hold.
func TestStatusReportsTheClusterOwnersRequests(t *testing.T) {
	type shown struct {
		Until         *metav1.Time
		Reason, Holds string
		Single        bool
	}
	sunday := new(metav1.NewTime(time.Date(2026, 9, 27, 0, 0, 0, 0, time.UTC)))
	for name, c := range map[string]struct {
		marks map[string]string
		want  shown
	}{
		"nothing": {},
		"deferred": {
			map[string]string{fleetv1.DeferUntilAnnotation: "2026-09-27T00:00Z; sale"}, shown{Until: sunday, Reason: "sale"},
		},
		"held":                  {map[string]string{fleetv1.HoldAnnotation: "audit"}, shown{Holds: "audit"}},
		"held without a reason": {map[string]string{fleetv1.HoldAnnotation: ""}, shown{Holds: "no reason was reported"}},
		"an invalid time": {map[string]string{fleetv1.DeferUntilAnnotation: "soon"}, shown{
			Holds: `fleet.windlass.dev/defer-until "soon" is neither a date nor a time; write, for example, 2026-12-01, 2026-12-01T02:00 or ` +
				"2026-12-01T02:00:00Z. A reason follows after a semicolon",
		}},
		"API server downtime is allowed": {
			map[string]string{fleetv1.AllowSingleControlPlaneAnnotation: "true"}, shown{Single: true},
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := inventory.Status("mgmt-a", healthyState(func(w *workload.ClusterState) { w.Cluster.Annotations = c.marks }))
			if diff := cmp.Diff(c.want, shown{s.DeferUntil, s.DeferReason, s.Hold, s.SingleControlPlaneAllowed}); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestTheTimeZoneIsThatOfTheClusterOrElseOfItsManagementCluster(t *testing.T) {
	for name, c := range map[string]struct {
		cluster, member map[string]string
		want            string
	}{
		"neither":                        {nil, nil, ""},
		"that of the cluster":            {zone("Europe/Berlin"), zone("Asia/Tokyo"), "Europe/Berlin"},
		"that of its management cluster": {nil, zone("Asia/Tokyo"), "Asia/Tokyo"},
		"the empty one of the cluster":   {zone(""), zone("Asia/Tokyo"), ""},
		"one that is too long":           {zone(strings.Repeat("x", 100)), nil, strings.Repeat("x", 63) + "…"},
	} {
		t.Run(name, func(t *testing.T) {
			mc := &fleetv1.ManagementCluster{}
			mc.Annotations = c.member
			if got := inventory.TimeZone(mc, capi.Cluster{Annotations: c.cluster}); got != c.want {
				t.Errorf("%q, want %q", got, c.want)
			}
		})
	}
}

func zone(name string) map[string]string { return map[string]string{fleetv1.TimeZoneAnnotation: name} }

func TestUnsupportedClusters(t *testing.T) {
	counted := func(workers int32, unread bool) func(*workload.ClusterState) {
		return func(w *workload.ClusterState) { w.Cluster.DesiredWorkers, w.MachinePoolsUnread = workers, unread }
	}
	for name, c := range map[string]struct {
		change func(*workload.ClusterState)
		want   string
	}{
		"a MachinePool of the topology that the hub may not list": {
			func(w *workload.ClusterState) {
				w.Cluster.Pools, w.MachinePoolsUnread = []capi.TopologyPool{{Name: "spot", MachinePool: true}}, true
			},
			"spot in the Cluster's spec.topology is a MachinePool, and the hub may not list MachinePools: register the management cluster again",
		},
		"more workers than it can account for": {
			counted(5, true), "4 of its workers belong to no MachineDeployment, and the hub may not list MachinePools: register the management cluster again",
		},
		"as many":                          {counted(1, true), ""},
		"an old count, and no MachinePool": {counted(5, false), ""},
		"two pools of one name": {
			func(w *workload.ClusterState) {
				w.Groups = append(w.Groups, w.Groups[1])
				w.Groups[2].GVK.Kind = capi.MachinePoolKind
			},
			"a MachineDeployment and a MachinePool are both named eu-1-md, which is not supported",
		},
		"machines without a template that the hub can read": {func(w *workload.ClusterState) { w.Groups[0].InPlace = false }, ""},
	} {
		if got := inventory.Status("mgmt-a", healthyState(c.change)).Unsupported; got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

func TestMachinesOfAnEarlierBuildAreOutdated(t *testing.T) {
	s := inventory.Status("mgmt-a", healthyState(func(w *workload.ClusterState) {
		w.Groups[0].Version, w.Machines[0].Version, w.Machines[1].Version = "v1.33.9+k3s2", "v1.33.9+k3s1", "v1.33.9+k3s2"
	}))
	if s.ControlPlane.Outdated != 1 || s.Pools[0].Outdated != 0 {
		t.Errorf("control plane %+v, pools %+v", s.ControlPlane, s.Pools)
	}
}
