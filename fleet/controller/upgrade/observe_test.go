// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"encoding/json"
	"maps"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

const target = "channel=1.33-classic/stable"

var (
	start = time.Date(2026, 11, 30, 2, 0, 0, 0, time.UTC)
	keys  = protocol.OnMachine
	ours  = drive.Member{Holder: drive.Holder{Hub: "hub-1", UID: "cu-1", Rollout: types.NamespacedName{
		Namespace: "fleet", Name: "ro",
	}}}
	cpKind = fakeapi.ControlPlane
	mdKind = fakeapi.Kinds.MachineDeployment
)

// planned is a ClusterUpgrade of a control plane and a pool to a version.
func planned(version string) *fleetv1.ClusterUpgrade {
	cu := &fleetv1.ClusterUpgrade{}
	cu.Spec.Intent = fleetv1.IntentRun
	cu.Spec.Upgrade = (*fleetv1.PolicyUpgrade)(nil).Settings()
	cu.Spec.Owners = []fleetv1.UpgradeOwner{
		{Kind: "CK8sControlPlane", Name: "cp", Role: fleetv1.RoleControlPlane, Target: target, Version: version},
		{Kind: "MachineDeployment", Name: "md", Role: fleetv1.RoleWorkers, Target: target, Version: version},
	}
	return cu
}

func healthy(name, pool, kubelet string, annotations map[string]string) capi.Machine {
	m := capi.Machine{
		ControlPlane: pool == "", Deployment: pool, KubeletVersion: kubelet, Architecture: "amd64", NodeName: name,
		NodeReady: capi.True, NodeHealthy: capi.True,
	}
	m.Name, m.Annotations = name, annotations
	return m
}

func release(text string) map[string]string {
	return map[string]string{keys.Release: text, protocol.InstalledKey: protocol.Installed{Target: text}.Format()}
}

// stateWith returns a healthy cluster with these machines.
func stateWith(machines ...capi.Machine) workload.ClusterState {
	good := capi.Verdict{Status: capi.True}
	w := workload.ClusterState{Present: true, Machines: machines, Groups: []workload.NodeGroup{
		{Name: "cp", GVK: cpKind, ControlPlane: true, Replicas: new(int32(3)), Health: good},
		{Name: "md", GVK: mdKind, Replicas: new(int32(2)), Health: good},
	}}
	w.Cluster.Namespace, w.Cluster.Name, w.Cluster.UID = "shop", "eu-1", "c-1"
	return w
}

// patchesOf carries out a step in a cluster that is claimed, and returns the annotations that it writes, by object.
func patchesOf(t *testing.T, cu *fleetv1.ClusterUpgrade, w workload.ClusterState, step cluster.Step) map[string]map[string]string {
	t.Helper()
	written := map[string]map[string]string{}
	w.Cluster.UID = "uid-eu-1"
	d := ours
	d.Kinds, d.MayWrite = fakeapi.Kinds, func() error { return nil }
	server := fakeapi.New(t, fakeapi.Object(d.Kinds.Cluster, "eu-1", claimBy("hub-1", "cu-1"))).Client
	d.Live, d.Client = server, interceptor.NewClient(server, interceptor.Funcs{
		Patch: func(_ context.Context, _ client.WithWatch, o client.Object, p client.Patch, _ ...client.PatchOption) error {
			var patch metav1.PartialObjectMetadata
			body, _ := p.Data(o)
			err := json.Unmarshal(body, &patch)
			written[o.GetName()] = patch.Annotations
			return err
		},
	})
	if err := observe(cu, reachable, w, d).execute(t.Context(), step, start); err != nil {
		t.Fatal(err)
	}
	return written
}

// planFor returns the plan that is written when a node group starts.
func planFor(t *testing.T, cu *fleetv1.ClusterUpgrade, o fleetv1.UpgradeOwner, w workload.ClusterState) protocol.Plan {
	t.Helper()
	written := patchesOf(t, cu, w, cluster.Step{Action: cluster.GrantOwner, Group: o.Kind + "/" + o.Name})
	plan, err := protocol.ParsePlan(written[o.Name][protocol.PlanKey])
	if err != nil {
		t.Fatal(err)
	}
	return plan
}

var reachable = Reach{Ready: true, Access: true}

func TestObserveReadsTheClusterUpgrade(t *testing.T) {
	cu := planned("v1.33.9")
	at := func(minutes int) *metav1.Time {
		return new(metav1.NewTime(start.Add(time.Duration(minutes) * time.Minute)))
	}
	cu.Spec.NotAfter = at(60)
	cu.Spec.Upgrade.SingleControlPlane = fleetv1.SingleControlPlaneAllow
	cu.Status = fleetv1.ClusterUpgradeStatus{
		Phase: fleetv1.UpgradeVerifying, Reason: "Confirming", Message: "m", LastError: "e", StartedAt: at(1),
		ProvenSince: at(2), Settled: true, RunSeconds: 90, RunningSince: at(3), DeferredSince: at(4),
	}
	cu.Spec.Upgrade.ProgressDeadline = &metav1.Duration{Duration: 4 * time.Hour}
	cu.Spec.Upgrade.Machine.Timeout.Duration = 45 * time.Minute
	cu.Spec.Upgrade.BeforeStart = fleetv1.BeforeStartWait
	want := cluster.Observation{
		Intent: policy.Run, NotAfter: start.Add(time.Hour), NotAfterFor: cluster.NoRole, Order: policy.ControlPlaneFirst, AllowSingleControlPlane: true,
		Phase: policy.Verifying, Reason: "Confirming", Message: "m", Fault: "m", LastError: "e", Settled: true,
		StartedAt: start.Add(time.Minute), VerifiedSince: start.Add(2 * time.Minute), ReachMessage: "no answer", Access: true,
		ProgressDeadline: 4 * time.Hour, MachineTimeout: 45 * time.Minute, Worked: policy.Clock{Elapsed: 90 * time.Second, Since: at(3).Time},
		WaveOpen: true, Deferral: cluster.Deferral{Since: at(4).Time, Max: 168 * time.Hour}, BeforeStart: cluster.BeforeStartWait, UnreachableSince: start,
	}
	got := observe(cu, Reach{Message: "no answer", Access: true, WaveOpen: true, UnreachableSince: start}, workload.ClusterState{}, ours)
	if diff := cmp.Diff(want, got.Observation); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// An unreadable claim counts as another holder's, and a claim for another Cluster UID is ignored (invariant "One
// claim").
func TestObserveReadsTheClaim(t *testing.T) {
	claim := func(hub, uid, of string) string {
		return `{"v":1,"hub":"` + hub + `","rollout":"fleet/ro","uid":"` + uid + `","cluster":"` + of +
			`","since":"2026-11-30T02:00:00Z"}`
	}
	cases := map[string]struct {
		text string
		want cluster.Claim
	}{
		"none": {"", cluster.Claim{}},
		"ours": {claim("hub-1", "cu-1", "c-1"), cluster.Claim{
			State: cluster.ClaimOurs, By: "rollout fleet/ro of hub hub-1", Since: start,
		}},
		"another upgrade's": {claim("hub-1", "cu-2", "c-1"), cluster.Claim{
			State: cluster.ClaimOther, By: "rollout fleet/ro of hub hub-1", Since: start,
		}},
		"another hub's": {claim("hub-2", "cu-1", "c-1"), cluster.Claim{
			State: cluster.ClaimOther, By: "rollout fleet/ro of hub hub-2", Since: start,
		}},
		"restored from another cluster": {claim("hub-1", "cu-1", "c-0"), cluster.Claim{}},
		"unreadable":                    {"mine", cluster.Claim{State: cluster.ClaimOther, By: `an unreadable claim "mine"`}},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			w := stateWith()
			if c.text != "" {
				w.Cluster.Annotations = map[string]string{drive.ClaimKey: c.text}
			}
			if diff := cmp.Diff(c.want, observe(planned("v1.33.9"), reachable, w, ours).Observation.Claim); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestObserveReadsTheCluster(t *testing.T) {
	w := stateWith()
	w.Cluster.SpecPaused, w.Cluster.Deleting = true, true
	w.Cluster.Annotations = map[string]string{protocol.StartBeforeKey: "2026-11-30T02:00:00Z"}
	got := observe(planned("v1.33.9"), reachable, w, ours).Observation
	if !got.Present || !got.Paused || !got.Deleting || !got.Reachable || !got.StartBefore.Equal(start) {
		t.Errorf("%+v", got)
	}
	if got.Health.Status != cluster.False {
		t.Errorf("health of a cluster that is being deleted: %+v", got.Health)
	}
	w.Cluster.Annotations[protocol.StartBeforeKey] = "tomorrow"
	if got := observe(planned("v1.33.9"), reachable, w, ours).Observation; !got.StartBefore.IsZero() {
		t.Errorf("an unreadable permission is one until %s", got.StartBefore)
	}
}

func TestObserveReadsNodeGroups(t *testing.T) {
	cu := planned("v1.33.9")
	cu.Status.Owners = []fleetv1.OwnerProgress{
		{Kind: "MachineDeployment", Name: "md", GrantedAt: new(metav1.NewTime(start))},
	}
	cu.Status.Machines = []fleetv1.MachineProgress{
		{Name: "md-1", Owner: "md", StartedAt: new(metav1.NewTime(start.Add(time.Minute)))},
		{Name: "cp-1", Owner: "cp", EndedAt: new(metav1.NewTime(start.Add(2 * time.Minute)))},
	}
	plan := planFor(t, cu, cu.Spec.Owners[1], stateWith()).Format()
	w := stateWith()
	w.Groups[1].Annotations = map[string]string{
		keys.To: target, keys.Status: protocol.StatusInProgress, protocol.HolderKey: "hub-1/cu-1", protocol.PlanKey: plan,
	}
	w.Groups[0].Annotations = map[string]string{
		protocol.Provider.To: target, protocol.HolderKey: "hub-1/cu-0", protocol.PlanKey: "{}",
	}
	w.Groups[0].Paused, w.Groups[0].Health = true, capi.Verdict{Status: capi.False, Message: "2 of 3 replicas ready"}
	want := []cluster.NodeGroup{
		{
			Kind: "CK8sControlPlane", Name: "cp", Role: cluster.ControlPlane, Target: target, Version: "v1.33.9",
			Present: true, Paused: capi.PausedAnnotation, Replicas: 3, Write: cluster.WriteDue, MovedAt: start.Add(2 * time.Minute),
			Health: cluster.Verdict{Status: cluster.False, Message: "2 of 3 replicas ready"},
		},
		{
			Kind: "MachineDeployment", Name: "md", Role: cluster.Workers, Target: target, Version: "v1.33.9", Present: true,
			To: target, HasTo: true, Ours: true, PlanMatches: true, Replicas: 2,
			Health: cluster.Verdict{Status: cluster.True}, Write: cluster.WriteApplied, GrantedAt: start, MovedAt: start.Add(time.Minute),
		},
	}
	if diff := cmp.Diff(want, observe(cu, reachable, w, ours).Observation.Groups); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	w.Groups = w.Groups[:1]
	w.Groups[0].GVK.Kind = "KubeadmControlPlane"
	for _, o := range observe(cu, reachable, w, ours).Observation.Groups {
		if o.Present {
			t.Errorf("an owner that is gone, or of another kind, is there: %+v", o)
		}
	}
}

// The hub may have been down in the meantime, so the time without an observed start does not prove a blockage.
func TestMachineFinishedSinceTheLastStatusCountsAsProgress(t *testing.T) {
	cu := planned("v1.33.9")
	cu.Status.BlockedSeconds, cu.Status.BlockedSince = 60, new(metav1.NewTime(start))
	cu.Status.Owners = []fleetv1.OwnerProgress{{Kind: "CK8sControlPlane", Name: "cp", Done: 1}}
	w := stateWith(healthy("cp-1", "", "v1.33.9", release(target)), healthy("cp-2", "", "v1.33.4", nil))
	want := policy.Clock{Elapsed: time.Minute, Since: start}
	if got := observe(cu, reachable, w, ours).Observation.Blocked; got != want {
		t.Errorf("no machine has ended since: %+v", got)
	}
	w.Machines[1] = healthy("cp-2", "", "v1.33.9", release(target))
	if got := observe(cu, reachable, w, ours).Observation.Blocked; got != (policy.Clock{}) {
		t.Errorf("one has: %+v", got)
	}
}

func TestObserveReadsMachines(t *testing.T) {
	with := func(more ...map[string]string) map[string]string {
		all := map[string]string{}
		for _, m := range more {
			maps.Copy(all, m)
		}
		return all
	}
	to := map[string]string{keys.To: target}
	running := map[string]string{keys.Status: protocol.StatusInProgress, keys.ChangeID: "7"}
	attempt := func(a protocol.Attempt) map[string]string {
		return map[string]string{protocol.AttemptKey: a.Format()}
	}
	sent := protocol.Attempt{Target: target, Count: 1, SentAt: start}
	failed := protocol.Attempt{Target: target, Count: 2, SentAt: start, FailedAt: start.Add(1), LastError: "refused"}
	lost := failed
	lost.Quarantined = true
	cases := map[string]struct {
		m    capi.Machine
		want cluster.Machine
	}{
		"proven": {
			healthy("m", "md", "v1.33.9", release(target)), cluster.Machine{Verified: cluster.Verdict{Status: cluster.True}},
		},
		"the right release and an older kubelet": {
			healthy("m", "md", "v1.33.4", release(target)), cluster.Machine{},
		},
		"requested, not sent": {healthy("m", "md", "v1.33.4", to), cluster.Machine{Requested: true, Leftovers: true}},
		"requested, and sent before a crash": {
			healthy("m", "md", "v1.33.4", with(to, attempt(sent))),
			cluster.Machine{Requested: true, InFlight: true, EndsBy: start.Add(30 * time.Minute), Leftovers: true, Attempts: 1},
		},
		"running": {
			healthy("m", "md", "v1.33.4", with(to, running, attempt(sent), map[string]string{protocol.PlanKey: `{"timeout":"5m"}`})),
			cluster.Machine{Requested: true, InFlight: true, EndsBy: start.Add(5 * time.Minute), Leftovers: true, Attempts: 1},
		},
		"withdrawn while it runs": {
			healthy("m", "md", "v1.33.4", running), cluster.Machine{InFlight: true, Leftovers: true},
		},
		"failed, to be retried": {
			healthy("m", "md", "v1.33.4", with(to, attempt(failed))),
			cluster.Machine{Requested: true, Preparing: true, Leftovers: true, Attempts: 2, LastError: "refused"},
		},
		"its node is being drained": {
			healthy("m", "md", "v1.33.4", with(to, map[string]string{protocol.DrainKey: "{}"})),
			cluster.Machine{Requested: true, Preparing: true, Leftovers: true},
		},
		"given up": {
			healthy("m", "md", "v1.33.4", with(to, attempt(lost))),
			cluster.Machine{Requested: true, Leftovers: true, Attempts: 2, LastError: "refused", Quarantined: true},
		},
		"done, with our record still on it": {
			healthy("m", "md", "v1.33.9", with(release(target), attempt(sent))),
			cluster.Machine{Verified: cluster.Verdict{Status: cluster.True}, Leftovers: true, Attempts: 1},
		},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			got := observe(planned("v1.33.9"), reachable, stateWith(c.m), ours).Observation.Groups[1].Machines
			if len(got) != 1 {
				t.Fatalf("%+v", got)
			}
			c.want.Name, c.want.Kubelet, c.want.Architecture = "m", c.m.KubeletVersion, "amd64"
			c.want.Release = c.m.Annotations[keys.Release]
			if !c.want.Verified.Good() {
				if got[0].Verified.Status != cluster.False || got[0].Verified.Message == "" {
					t.Errorf("proven: %+v", got[0].Verified)
				}
				got[0].Verified = c.want.Verified
			}
			if diff := cmp.Diff(c.want, got[0]); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestAnInvalidAttemptIsTheLastError(t *testing.T) {
	m := healthy("m", "md", "v1.33.4", map[string]string{protocol.AttemptKey: "once"})
	got := observe(planned("v1.33.9"), reachable, stateWith(m), ours).Observation.Groups[1].Machines[0]
	if got.LastError == "" || !got.Leftovers || got.Quarantined {
		t.Errorf("%+v", got)
	}
}

// If the target is only a minor version, older machines are refreshed again.
func TestMachinesOfANodeGroupMustHaveTheSameKubelet(t *testing.T) {
	at := func(name, kubelet, architecture string) capi.Machine {
		m := healthy(name, "md", kubelet, release(target))
		m.Architecture = architecture
		return m
	}
	old := healthy("md-9", "md", "v1.33.12", release("channel=1.33-classic/edge"))
	cases := map[string]struct {
		version  string
		machines []capi.Machine
		proven   []string
		expected string
	}{
		"all agree": {
			"v1.33",
			[]capi.Machine{at("md-1", "v1.33.9", "amd64"), at("md-2", "v1.33.9", "amd64")},
			[]string{"md-1", "md-2"},
			"v1.33",
		},
		"one is behind": {
			"v1.33",
			[]capi.Machine{at("md-1", "v1.33.9", "amd64"), at("md-2", "v1.33.10", "amd64")},
			[]string{"md-2"},
			"v1.33.10",
		},
		"architectures are compared with themselves": {
			"v1.33",
			[]capi.Machine{at("md-1", "v1.33.9", "amd64"), at("md-2", "v1.33.10", "arm64")},
			[]string{"md-1", "md-2"},
			"v1.33",
		},
		"an unverified machine is not the reference": {
			"v1.33", []capi.Machine{at("md-1", "v1.33.9", "amd64"), old}, []string{"md-1"}, "v1.33",
		},
		"the target is a patch version that all satisfy": {
			"v1.33.9",
			[]capi.Machine{at("md-1", "v1.33.9", "amd64"), at("md-2", "v1.33.10", "amd64")},
			[]string{"md-1", "md-2"},
			"v1.33.9",
		},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			s := observe(planned(c.version), reachable, stateWith(c.machines...), ours)
			var proven []string
			for _, m := range s.Observation.Groups[1].Machines {
				if m.Verified.Good() {
					proven = append(proven, m.Name)
				}
			}
			if diff := cmp.Diff(c.proven, proven); diff != "" {
				t.Errorf("proven (-want +got):\n%s", diff)
			}
			if plan := planFor(t, s.Object, s.Groups[1], s.State); plan.ExpectedVersion != c.expected {
				t.Errorf("the plan expects %q", plan.ExpectedVersion)
			}
		})
	}
}

func TestOnlyIdleMachinesAreCleanedUp(t *testing.T) {
	running := map[string]string{keys.To: target, keys.Status: protocol.StatusInProgress, keys.ChangeID: "7"}
	s := observe(planned("v1.33.9"), reachable, stateWith(
		healthy("cp-1", "", "v1.33.9", map[string]string{protocol.HolderKey: "hub-1/cu-1"}),
		healthy("md-1", "md", "v1.33.4", running), healthy("md-2", "md", "v1.33.9", release(target)),
		healthy("md-3", "md", "v1.33.4", map[string]string{keys.To: target}),
	), ours)
	var names []string
	for _, o := range s.Observation.Groups {
		for _, m := range o.Machines {
			if m.Leftovers && !m.InFlight {
				names = append(names, m.Name)
			}
		}
	}
	if diff := cmp.Diff([]string{"cp-1", "md-3"}, names); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestPlanFor(t *testing.T) {
	cu := planned("v1.33.9")
	cu.Spec.Upgrade.MaxConcurrentMachines = 2
	cu.Spec.Upgrade.SingleControlPlane = fleetv1.SingleControlPlaneAllow
	cu.Spec.Upgrade.Machine.MaxAttempts = 5
	want := protocol.Plan{
		ExpectedVersion: "v1.33.9", Timeout: protocol.Duration(30 * time.Minute), MaxAttempts: 5,
		Backoff: protocol.Duration(time.Minute), MaxConcurrentMachines: 1, AllowSingleControlPlane: true,
	}
	if diff := cmp.Diff(want, planFor(t, cu, cu.Spec.Owners[0], stateWith())); diff != "" {
		t.Errorf("of a control plane, which is always one at a time (-want +got):\n%s", diff)
	}
	want.MaxConcurrentMachines, want.AllowSingleControlPlane = 2, false
	if diff := cmp.Diff(want, planFor(t, cu, cu.Spec.Owners[1], stateWith())); diff != "" {
		t.Errorf("of workers (-want +got):\n%s", diff)
	}
	cu.Spec.Upgrade.Drain = &fleetv1.Drain{Timeout: &metav1.Duration{Duration: time.Hour}}
	want.Drain = &protocol.Drain{Timeout: protocol.Duration(time.Hour)}
	if diff := cmp.Diff(want, planFor(t, cu, cu.Spec.Owners[1], stateWith())); diff != "" {
		t.Errorf("with drains (-want +got):\n%s", diff)
	}
}

func TestReach(t *testing.T) {
	mc := func(status metav1.ConditionStatus) *fleetv1.ManagementCluster {
		mc := &fleetv1.ManagementCluster{Name: "a", UID: "u"}
		mc.Spec.Access = fleetv1.AccessUpgrade
		if status != "" {
			mc.Status.Conditions = []metav1.Condition{{Type: fleetv1.ReadyCondition, Status: status, Reason: "R", Message: "m"}}
		}
		return mc
	}
	up, down := member.Health{State: member.Ready}, member.Health{State: member.Unreachable, Message: "refused"}
	cases := map[string]struct {
		mc      *fleetv1.ManagementCluster
		engaged bool
		health  member.Health
		want    Reach
	}{
		"reachable and accepted": {mc(metav1.ConditionTrue), true, up, Reach{Ready: true, Access: true}},
		"reachable, but without upgrade permissions": {
			func() *fleetv1.ManagementCluster {
				mc := mc(metav1.ConditionTrue)
				mc.Status.Conditions[0].Reason = fleetv1.UpgradeNotPermittedReason
				return mc
			}(), true, up, Reach{Ready: true, Message: "management cluster a is read-only: m"},
		},
		"it is not registered": {
			&fleetv1.ManagementCluster{}, false, member.Health{}, Reach{Message: "its ManagementCluster does not exist"},
		},
		"not reconciled yet": {
			mc(""), true, up, Reach{Message: "its ManagementCluster has not been reconciled yet", Access: true},
		},
		"reachable, but not accepted": {
			mc(metav1.ConditionFalse), true, up, Reach{Message: "management cluster a is not ready: m", Access: true},
		},
		"no longer reachable": {
			mc(metav1.ConditionTrue), true, down, Reach{Connecting: true, Message: "management cluster a is not ready: refused", Access: true},
		},
		"this process has not connected to it yet": {
			mc(metav1.ConditionTrue), false,
			member.Health{State: member.Connecting},
			Reach{Connecting: true, Message: "management cluster a is not ready: the hub is connecting to it", Access: true},
		},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(c.want, reachOf(c.mc, c.engaged, c.health, nil), cmp.AllowUnexported(Reach{})); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
