// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

const (
	text   = "channel=1.33-classic/stable"
	old    = "v1.33.4"
	latest = "v1.33.9"
)

// owner returns a node group with n machines at the old version.
func owner(role cluster.Role, kind, name string, n int) cluster.NodeGroup {
	o := cluster.NodeGroup{
		Kind: kind, Name: name, Role: role, Target: text, Version: latest, Present: true, Replicas: n,
		Health: cluster.Verdict{Status: cluster.True},
	}
	for i := range n {
		o.Machines = append(o.Machines, cluster.Machine{
			Name: fmt.Sprintf("%s-%d", name, i), Kubelet: old, Architecture: "amd64", Release: "channel=1.33-classic/old",
			Verified: cluster.Verdict{Status: cluster.False, Message: "old"},
		})
	}
	return o
}

// idle returns a healthy, untouched cluster with three control plane machines, two machines in pool-a and one in pool-b.
func idle() cluster.Observation {
	return cluster.Observation{
		Intent: policy.Run, Reachable: true, Access: true, Present: true, Health: cluster.Verdict{Status: cluster.True},
		Groups: []cluster.NodeGroup{
			owner(cluster.Workers, "MachineDeployment", "pool-b", 1),
			owner(cluster.Workers, "MachineDeployment", "pool-a", 2),
			owner(cluster.ControlPlane, "CK8sControlPlane", "cp", 3),
		},
		ProviderOrders: []cluster.ProviderOrders{{Group: "MachineDeployment/pool-b"}, {Group: "MachineDeployment/pool-a"}, {Group: "CK8sControlPlane/cp"}},
	}
}

func find(o *cluster.Observation, name string) *cluster.NodeGroup {
	for i := range o.Groups {
		if o.Groups[i].Name == name {
			return &o.Groups[i]
		}
	}
	return nil
}

// edit modifies the observation of a test case.
type edit = func(*cluster.Observation)

func claimed(o *cluster.Observation) {
	o.Claim.State, o.StartedAt, o.StartBefore = cluster.ClaimOurs, noon, noon.Add(time.Hour)
}

func foreign(o *cluster.Observation) {
	o.Claim = cluster.Claim{State: cluster.ClaimOther, By: "shop/other-7xk2p"}
}
func unclaimed(o *cluster.Observation)   { o.Claim = cluster.Claim{} }
func unreachable(o *cluster.Observation) { o.Reachable, o.ReachMessage = false, "no route to host" }
func paused(o *cluster.Observation)      { o.Paused = true }
func intent(i policy.Intent) edit        { return func(o *cluster.Observation) { o.Intent = i } }
func storedPhase(p policy.ClusterPhase) edit {
	return func(o *cluster.Observation) { o.Phase, o.Reason = p, "Before" }
}

func proven(since time.Time) edit { return func(o *cluster.Observation) { o.VerifiedSince = since } }

func health(s cluster.Status) edit {
	return func(o *cluster.Observation) { o.Health = cluster.Verdict{Status: s} }
}

func permitted(until time.Time) edit { return func(o *cluster.Observation) { o.StartBefore = until } }
func order(order policy.Order) edit  { return func(o *cluster.Observation) { o.Order = order } }
func notAfter(until time.Time) edit  { return func(o *cluster.Observation) { o.NotAfter = until } }
func heldFor(reason string) edit {
	return func(o *cluster.Observation) { o.Hold = policy.Waiting{Reason: reason, Message: "of alice"} }
}

func granted(name string) edit {
	return func(o *cluster.Observation) {
		found := find(o, name)
		found.To, found.HasTo, found.Ours, found.PlanMatches, found.GrantedAt = text, true, true, true, noon
	}
}

// grantedBefore records an earlier upgrade request that has since been removed.
func grantedBefore(name string) edit {
	return change(name, func(o *cluster.NodeGroup) { o.GrantedAt = noon.Add(-time.Hour) })
}

func finished(names ...string) edit {
	return func(o *cluster.Observation) {
		for _, name := range names {
			found := find(o, name)
			found.To, found.HasTo = "", false
			for i := range found.Machines {
				m := &found.Machines[i]
				m.Release, m.Kubelet, m.Verified = text, latest, cluster.Verdict{Status: cluster.True}
			}
		}
	}
}

func change(name string, do func(*cluster.NodeGroup)) edit {
	return func(o *cluster.Observation) { do(find(o, name)) }
}

// size scales a node group down to n machines.
func size(name string, n int) edit {
	return change(name, func(o *cluster.NodeGroup) { o.Replicas, o.Machines = n, o.Machines[:n] })
}

func machine(name string, i int, do func(*cluster.Machine)) edit {
	return func(o *cluster.Observation) { do(&find(o, name).Machines[i]) }
}
func busy(m *cluster.Machine) { m.InFlight, m.Requested, m.Leftovers = true, true, true }
func quarantined(m *cluster.Machine) {
	m.Quarantined, m.Requested, m.Leftovers, m.Attempts, m.LastError = true, true, true, 3, "snap refused"
}
func hasLeftovers(m *cluster.Machine) { m.Leftovers = true }

type row struct {
	edits []edit
	// want is "Phase Reason" or "Phase Reason Action" or "Phase Reason Action Group".
	want string
}

func (r row) check(t *testing.T) {
	t.Helper()
	o := idle()
	for _, edit := range r.edits {
		edit(&o)
	}
	step := cluster.Next(o, noon)
	got := fmt.Sprintf("%s %s", step.Phase, step.Reason)
	if step.Action != cluster.None {
		got += " " + string(step.Action)
	}
	if step.Group != "" {
		got += " " + step.Group
	}
	if diff := cmp.Diff(r.want, got); diff != "" {
		t.Errorf("step (-want +got):\n%s\n%+v", diff, step)
	}
	if step.Message == "" && r.want != "" && !o.Phase.Ended() {
		t.Errorf("%s says nothing", got)
	}
}

func TestClaimPrecedesEveryOtherWrite(t *testing.T) {
	for name, tc := range map[string]row{
		"it is taken right before the first write":      {nil, "Progressing Starting TakeClaim"},
		"never over another's":                          {[]edit{foreign}, "Pending ClaimedByOther"},
		"a waiting cluster reports another claim":       {[]edit{foreign, intent(policy.Wait)}, "Pending ClaimedByOther"},
		"the claim is lost before any request":          {[]edit{claimed, foreign}, "Pending ClaimedByOther"},
		"a started cluster holds if it loses the claim": {[]edit{claimed, granted("cp"), foreign}, "Holding ClaimedByOther"},
		"if it vanished it is taken again": {
			[]edit{claimed, granted("cp"), unclaimed}, "Holding Starting TakeClaim",
		},
		"it is taken again for cleanup": {
			[]edit{claimed, granted("cp"), unclaimed, intent(policy.Withdraw)}, "Holding CleaningUp TakeClaim",
		},
		"permission comes next": {
			[]edit{claimed, permitted(time.Time{})}, "Progressing Starting SetPermission",
		},
		"then the control plane": {
			[]edit{claimed}, "Progressing Starting GrantOwner CK8sControlPlane/cp",
		},
		"a waiting cluster is cleaned up": {
			[]edit{claimed, granted("cp"), intent(policy.Wait)}, "Holding CleaningUp WithdrawOwner CK8sControlPlane/cp",
		},
		"a waiting cluster releases its claim": {
			[]edit{claimed, permitted(time.Time{}), intent(policy.Wait)}, "Holding CleaningUp ReleaseClaim",
		},
		"withdrawn before the start under another claim": {[]edit{foreign, intent(policy.Withdraw)}, "Skipped Withdrawn"},
	} {
		t.Run(name, tc.check)
	}
}

func TestUnknownStateIsNeitherSuccessNorFailure(t *testing.T) {
	for name, tc := range map[string]row{
		"unreachable before the start": {[]edit{unreachable}, "Pending MemberUnreachable"},
		"unreachable while waiting":    {[]edit{unreachable, intent(policy.Wait)}, "Pending MemberUnreachable"},
		"unreachable in progress": {
			[]edit{claimed, granted("cp"), unreachable}, "Holding MemberUnreachable",
		},
		"absent and unreachable is not removed": {
			[]edit{unreachable, func(o *cluster.Observation) { o.Present = false }}, "Pending MemberUnreachable",
		},
		"absent and reachable is removed": {
			[]edit{func(o *cluster.Observation) { o.Present = false }}, "Removed ClusterRemoved",
		},
		"unreachable and withdrawn before the start": {[]edit{unreachable, intent(policy.Withdraw)}, "Skipped Withdrawn"},
		"unreachable and withdrawn in progress": {
			[]edit{claimed, unreachable, intent(policy.Withdraw)}, "Holding MemberUnreachable",
		},
		"a failure stays one": {[]edit{claimed, storedPhase(policy.Failed), unreachable}, "Failed Before"},
		"a success stays one": {
			[]edit{storedPhase(policy.Succeeded), func(o *cluster.Observation) { o.Settled, o.Present = true, false }},
			"Succeeded Before",
		},
		"a read-only management cluster": {
			[]edit{func(o *cluster.Observation) { o.Access = false }}, "Pending AccessReadOnly",
		},
		"unknown health is not health": {[]edit{health(cluster.Unknown)}, "Pending HealthUnknown"},
		"bad health blocks the start":  {[]edit{health(cluster.False)}, "Pending ClusterUnhealthy"},
		"while it waits, too": {
			[]edit{health(cluster.False), intent(policy.Wait)}, "Pending ClusterUnhealthy",
		},
		"bad health blocks the next node group": {
			[]edit{claimed, granted("cp"), finished("cp"), health(cluster.False)}, "Holding ClusterUnhealthy",
		},
		"bad health does not stop a node group in progress": {
			[]edit{claimed, granted("cp"), machine("cp", 0, busy), health(cluster.False)}, "Progressing Upgrading",
		},
		"the right release with an older kubelet is not done": {
			[]edit{claimed, finished("cp"), machine("cp", 1, func(m *cluster.Machine) {
				m.Kubelet, m.Verified = old, cluster.Verdict{Status: cluster.False}
			})},
			"Progressing Starting GrantOwner CK8sControlPlane/cp",
		},
		"a machine at target that is not healthy is waited for": {
			[]edit{
				claimed, granted("cp"), finished("cp"),
				machine("cp", 1, func(m *cluster.Machine) { m.Verified = cluster.Verdict{} }),
			},
			"Progressing MachineNotProven",
		},
		"a machine too few is waited for": {
			[]edit{claimed, granted("cp"), finished("cp"), change("cp", func(o *cluster.NodeGroup) { o.Replicas = 5 })},
			"Progressing OwnerScaling",
		},
		"no success without node groups": {
			[]edit{func(o *cluster.Observation) { o.Groups = nil }}, "Pending OwnerMissing",
		},
		"no success with a missing node group": {
			[]edit{
				claimed, granted("cp"), finished("cp", "pool-a", "pool-b"),
				change("pool-b", func(o *cluster.NodeGroup) { o.Present = false }),
			},
			"Holding OwnerMissing",
		},
	} {
		t.Run(name, tc.check)
	}
}

func TestNodeGroupsAreUpgradedOneAtATimeControlPlaneFirst(t *testing.T) {
	for name, tc := range map[string]row{
		"the control plane goes first": {[]edit{claimed}, "Progressing Starting GrantOwner CK8sControlPlane/cp"},
		"workers wait for it": {
			[]edit{claimed, granted("cp"), machine("cp", 2, busy)}, "Progressing Upgrading",
		},
		"then pools, by name": {
			[]edit{claimed, granted("cp"), finished("cp")}, "Progressing Starting GrantOwner MachineDeployment/pool-a",
		},
		"one after the other": {
			[]edit{claimed, granted("cp"), finished("cp"), granted("pool-a")}, "Progressing Upgrading",
		},
		"the last": {
			[]edit{claimed, granted("cp"), granted("pool-a"), finished("cp", "pool-a")},
			"Progressing Starting GrantOwner MachineDeployment/pool-b",
		},
		"a pool of none is done": {
			[]edit{
				claimed, granted("cp"), finished("cp"),
				change("pool-a", func(o *cluster.NodeGroup) { o.Replicas, o.Machines = 0, nil }),
			},
			"Progressing Starting GrantOwner MachineDeployment/pool-b",
		},
		"only workers": {
			[]edit{claimed, order(policy.WorkersOnly)}, "Progressing Starting GrantOwner MachineDeployment/pool-a",
		},
		"only the control plane": {
			[]edit{claimed, order(policy.ControlPlaneOnly), finished("cp")}, "Verifying Confirming",
		},
		"not while another node group is in progress": {
			[]edit{claimed, granted("pool-a"), machine("pool-a", 0, busy)}, "Progressing WaitingForOwner",
		},
		"a paused node group is not changed": {
			[]edit{claimed, granted("cp"), finished("cp"), change("pool-a", func(o *cluster.NodeGroup) { o.Paused = "an annotation" })},
			"Holding OwnerPaused",
		},
		"a node group with another plan": {
			[]edit{claimed, granted("cp"), change("cp", func(o *cluster.NodeGroup) { o.PlanMatches = false })},
			"Progressing Starting GrantOwner CK8sControlPlane/cp",
		},
		"a node group that the engine just finished is not requested again immediately": {
			[]edit{claimed, granted("cp"), change("cp", func(o *cluster.NodeGroup) { o.HasTo = false })},
			"Progressing MachineNotProven",
		},
	} {
		t.Run(name, tc.check)
	}
}

func TestCleanupRevokesNodeGroupsBeforeMachinesAndLeavesNothing(t *testing.T) {
	for name, tc := range map[string]row{
		"the target of a node group in progress is not changed": {
			[]edit{
				claimed, granted("cp"), machine("cp", 0, busy),
				change("cp", func(o *cluster.NodeGroup) { o.To = "channel=other" }),
			},
			"Holding WaitingForOwner",
		},
		"another client's target is not changed": {[]edit{machine("cp", 0, busy)}, "Pending ForeignUpgrade"},
		"a quarantined machine revokes the node group's request": {
			[]edit{claimed, granted("cp"), machine("cp", 0, quarantined)},
			"Failed MachineQuarantined WithdrawOwner CK8sControlPlane/cp",
		},
		"the last request is revoked first": {
			[]edit{claimed, granted("cp"), granted("pool-a"), intent(policy.Withdraw)},
			"Holding CleaningUp WithdrawOwner MachineDeployment/pool-a",
		},
		"then the permission ends": {
			[]edit{claimed, storedPhase(policy.Failed), machine("cp", 0, quarantined)}, "Failed Before SetPermission",
		},
		"then machines in progress finish": {
			[]edit{claimed, storedPhase(policy.Failed), machine("cp", 1, busy)}, "Failed Before",
		},
		"then the rest goes": {[]edit{claimed, storedPhase(policy.Failed), machine("cp", 1, hasLeftovers)}, "Failed Before Settle"},
		"then the claim": {
			[]edit{claimed, storedPhase(policy.Failed), permitted(time.Time{})}, "Failed Before ReleaseClaim",
		},
		"then cleanup is complete": {[]edit{storedPhase(policy.Failed)}, "Failed Before"},
		"withdrawn":                {[]edit{claimed, unclaimed, intent(policy.Withdraw)}, "Skipped Withdrawn"},
		"withdrawn in progress":    {[]edit{claimed, machine("cp", 1, busy), intent(policy.Withdraw)}, "Holding CleaningUp"},
		"withdrawn and paused": {
			[]edit{claimed, paused, granted("cp"), intent(policy.Withdraw)},
			"Holding CleaningUp WithdrawOwner CK8sControlPlane/cp",
		},
		"another client's failed machine does not fail the upgrade": {
			[]edit{machine("cp", 1, func(m *cluster.Machine) { m.Quarantined = true })}, "Progressing Starting TakeClaim",
		},
		"another client's annotations cause no claim on an upgraded cluster": {
			[]edit{finished("cp", "pool-a", "pool-b"), machine("cp", 1, hasLeftovers), proven(noon.Add(-time.Minute))},
			"Succeeded UpgradedElsewhere",
		},
		"another client's annotations are kept": {
			[]edit{machine("cp", 1, hasLeftovers), intent(policy.Wait)}, "Pending Waiting",
		},
	} {
		t.Run(name, tc.check)
	}
}

func TestPermissionFollowsTheIntent(t *testing.T) {
	for name, tc := range map[string]row{
		"a hold shortens the permission": {
			[]edit{claimed, granted("cp"), intent(policy.Hold)}, "Holding OnHold SetPermission",
		},
		"once": {
			[]edit{claimed, granted("cp"), permitted(noon), intent(policy.Hold)}, "Holding OnHold",
		},
		"a hold also applies to a paused cluster": {
			[]edit{claimed, granted("cp"), paused, intent(policy.Hold)}, "Holding OnHold SetPermission",
		},
		"a hold reports its reason": {
			[]edit{claimed, granted("cp"), permitted(noon), intent(policy.Hold), heldFor("Frozen")}, "Holding Frozen",
		},
		"a hold before the start": {[]edit{intent(policy.Hold)}, "Pending OnHold"},
		"a hold after all is done ends": {
			[]edit{claimed, permitted(noon), granted("cp"), finished("cp", "pool-a", "pool-b"), intent(policy.Hold)},
			"Verifying Confirming",
		},
		"the end of the intent is a hold": {
			[]edit{claimed, granted("cp"), permitted(noon), notAfter(noon)}, "Holding WindowEnded",
		},
		"a paused cluster gets no write":                {[]edit{claimed, paused}, "Holding ClusterPaused"},
		"a cluster paused before the start is deferred": {[]edit{paused}, "Deferred ClusterPaused"},
		"renewed at half time": {
			[]edit{claimed, granted("cp"), permitted(noon.Add(30 * time.Minute))}, "Progressing Upgrading SetPermission",
		},
		"not before": {
			[]edit{claimed, granted("cp"), permitted(noon.Add(31 * time.Minute))}, "Progressing Upgrading",
		},
		"not beyond the intent": {
			[]edit{claimed, granted("cp"), permitted(noon.Add(5 * time.Minute)), notAfter(noon.Add(5 * time.Minute))},
			"Progressing Upgrading",
		},
		"shortened when the intent ends earlier": {
			[]edit{claimed, granted("cp"), permitted(noon.Add(50 * time.Minute)), notAfter(noon.Add(5 * time.Minute))},
			"Progressing Upgrading SetPermission",
		},
		"shortened when it reaches too far": {
			[]edit{claimed, granted("cp"), permitted(noon.Add(50 * time.Hour))}, "Progressing Upgrading SetPermission",
		},
	} {
		t.Run(name, tc.check)
	}
}

func TestEverythingIsConfirmedThenCleanedUpBeforeSuccess(t *testing.T) {
	all := finished("cp", "pool-a", "pool-b")
	marks := []edit{claimed, granted("cp"), granted("pool-a"), granted("pool-b"), all}
	for name, tc := range map[string]row{
		"verified for the first time": {marks, "Verifying Confirming"},
		"not long enough":             {append(marks, proven(noon.Add(-9*time.Second))), "Verifying Confirming"},
		"long enough":                 {append(marks, proven(noon.Add(-10*time.Second))), "Verifying CleaningUp Settle"},
		"then the claim": {
			[]edit{claimed, permitted(time.Time{}), all, proven(noon.Add(-time.Minute))},
			"Verifying CleaningUp ReleaseClaim",
		},
		"then it has succeeded": {[]edit{all, grantedBefore("cp"), proven(noon.Add(-time.Minute))}, "Succeeded Proven"},
		"a cluster that was already at the target was upgraded elsewhere": {
			[]edit{all, proven(noon.Add(-time.Minute))}, "Succeeded UpgradedElsewhere",
		},
		"the engine is not done yet": {
			append(marks, change("pool-b", func(o *cluster.NodeGroup) { o.HasTo, o.To = true, text })),
			"Progressing Upgrading",
		},
		"a machine has a new request": {append(marks, machine("cp", 0, busy)), "Progressing Upgrading"},
	} {
		t.Run(name, tc.check)
	}
	o := idle()
	all(&o)
	find(&o, "pool-a").Machines[0].Architecture, find(&o, "pool-a").Machines[0].Kubelet = "arm64", "v1.33.10"
	o.VerifiedSince = noon.Add(-time.Minute)
	want := map[string]string{"amd64": "v1.33.9", "arm64": "v1.33.10"}
	if diff := cmp.Diff(want, cluster.Next(o, noon).Versions); diff != "" {
		t.Errorf("versions reached (-want +got):\n%s", diff)
	}
}

func TestStalledEngineIsReported(t *testing.T) {
	o := idle()
	claimed(&o)
	granted("cp")(&o)
	early := cluster.Next(o, noon.Add(59*time.Second))
	late := cluster.Next(o, early.Recheck)
	if early.Reason != policy.ReasonUpgrading || late.Reason != policy.ReasonEngineSilent ||
		!strings.Contains(late.Message, "CK8sControlPlane/cp") {
		t.Errorf("early %v, late %v: %s", early, late, late.Message)
	}
	find(&o, "cp").MovedAt = noon.Add(time.Minute)
	if moved := cluster.Next(o, early.Recheck); moved.Reason != policy.ReasonUpgrading {
		t.Errorf("after a machine ended: %v", moved)
	}
	find(&o, "cp").EngineWaits = "RolloutRunning: control plane cp is replacing its machines"
	if waits := cluster.Next(o, noon); waits.Reason != policy.ReasonEngineWaits ||
		waits.Message != "CK8sControlPlane/cp: RolloutRunning: control plane cp is replacing its machines" {
		t.Errorf("while the engine waits: %v: %s", waits, waits.Message)
	}
	find(&o, "cp").EngineError = "plan: unknown field"
	if wrong := cluster.Next(o, noon); wrong.Reason != policy.ReasonEngineError ||
		!strings.Contains(wrong.Message, "unknown field") {
		t.Errorf("with an error: %v: %s", wrong, wrong.Message)
	}
}

func TestStepCarriesTheFieldsThatTheCallerStores(t *testing.T) {
	o := idle()
	first := cluster.Next(o, noon)
	if !first.Starts || first.Settled || !first.Recheck.Equal(noon) || first.Wait(noon) != time.Millisecond {
		t.Errorf("the first write: %+v", first)
	}
	claimed(&o)
	permitted(time.Time{})(&o)
	if step := cluster.Next(o, noon.Add(time.Millisecond)); !step.Until.Equal(noon.Add(time.Hour)) || step.Starts {
		t.Errorf("the permission: %+v", step)
	}
	o = idle()
	o.Intent = policy.Wait
	if step := cluster.Next(o, noon); !step.Settled || step.Wait(noon) != 0 || step.String() != "Pending(Waiting)" {
		t.Errorf("a waiting cluster: %+v", step)
	}
	claimed(&o)
	o.Intent = policy.Run
	granted("cp")(&o)
	machine("cp", 1, quarantined)(&o)
	step := cluster.Next(o, noon)
	want := "Failed(MachineQuarantined) do=WithdrawOwner owner=CK8sControlPlane/cp machine=cp-1"
	if step.String() != want || step.LastError != "snap refused" || step.Settled {
		t.Errorf("a failure: %s %+v", step, step)
	}
}

func TestNextMachineIsReportedWhileNoneIsInProgress(t *testing.T) {
	for name, c := range map[string]struct {
		edits []edit
		want  string
	}{
		"the first one":        {nil, "cp-0"},
		"the one that is next": {[]edit{finished("cp")}, "pool-a-0"},
		"one that failed": {
			[]edit{claimed, granted("cp"), machine("cp", 1, func(m *cluster.Machine) { m.LastError = "refused" })}, "cp-1",
		},
		"an unverified machine": {
			[]edit{finished("cp"), machine("cp", 2, func(m *cluster.Machine) { m.Verified = cluster.Verdict{} })}, "cp-2",
		},
		"the node group that lacks a machine": {
			[]edit{finished("cp", "pool-a", "pool-b"), change("pool-b", func(o *cluster.NodeGroup) { o.Replicas = 2 })},
			"MachineDeployment/pool-b",
		},
		"none if all are verified": {[]edit{finished("cp", "pool-a", "pool-b")}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			o := idle()
			for _, edit := range c.edits {
				edit(&o)
			}
			if got := cluster.Next(o, noon).NextMachine; got != c.want {
				t.Errorf("machine %q, want %q", got, c.want)
			}
		})
	}
}

func TestHeldClusterReportsReasonAndExpiryFromTheRollout(t *testing.T) {
	o := idle()
	for _, edit := range []edit{claimed, granted("cp"), permitted(noon), intent(policy.Hold)} {
		edit(&o)
	}
	o.Hold = policy.Waiting{Reason: policy.ReasonWindowClosed, Message: "closed until then", Until: noon.Add(time.Hour)}
	step := cluster.Next(o, noon)
	if step.Reason != policy.ReasonWindowClosed || step.Message != "closed until then" ||
		!step.WaitUntil.Equal(noon.Add(time.Hour)) || step.RequiresAction {
		t.Errorf("with an end: %+v", step)
	}
	o.Hold.Until = time.Time{}
	if step := cluster.Next(o, noon); !step.RequiresAction || !step.WaitUntil.IsZero() {
		t.Errorf("without an end a person must act: %+v", step)
	}
}
