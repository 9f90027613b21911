// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// The control plane of eu has these machines, in the order of their upgrade.
const memberA, memberB, memberC = "eu-cp-1", "eu-cp-2", "eu-cp-3"

// requester is one way to request the upgrade of a control plane. Without keys, a hub does.
type requester struct {
	keys    protocol.Keys
	refresh fleetv1.Refresh
}

var requesters = map[string]requester{
	"our key":                   {keys: protocol.Own},
	"Canonical's key":           {keys: protocol.Provider},
	"a hub":                     {refresh: fleetv1.RefreshK8sd},
	"a hub, with the providers": {refresh: fleetv1.RefreshProvider},
}

type quorumFixture struct {
	*fixture
	requester
}

func withEachRequester(t *testing.T, scenario func(quorumFixture)) {
	t.Helper()
	for name, r := range requesters {
		t.Run(name, func(t *testing.T) { scenario(newQuorumFixture(t, r)) })
	}
}

func newQuorumFixture(t *testing.T, r requester) quorumFixture {
	t.Helper()
	eu := virtual.Cluster{Name: "eu", ControlPlane: 3}
	if r.refresh != "" {
		f := quorumFixture{newFixture(t, virtual.ManagementCluster{Refresh: r.refresh}, eu), r}
		f.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
		f.Run(time.Minute)
		return f
	}
	f := quorumFixture{&fixture{Env: virtual.New(t, fakeapi.Start), t: t}, r}
	f.Releases["channel="+channel] = newVersion
	f.AddManagementCluster(mgmt, virtual.ManagementCluster{Agent: true, WithoutCanonicalControllers: r.keys == protocol.Provider})
	f.AddCluster(mgmt, eu)
	f.StartAgent(mgmt)
	return f
}

func (f quorumFixture) hasHub() bool { return f.refresh != "" }

func (f quorumFixture) requestAll(drains bool) {
	if f.hasHub() {
		f.apply(inPlace(), keepQuorum, func(s *fleetv1.RolloutPolicySpec) {
			s.Recovery = fleetv1.RecoveryAutomatic
			if drains {
				s.Upgrade.Drain = &fleetv1.Drain{Timeout: &metav1.Duration{Duration: 10 * time.Minute}}
			}
		})
		return
	}
	annotations := map[string]string{f.keys.To: "channel=" + channel}
	if drains {
		annotations[protocol.PlanKey] = `{"drain":{}}`
	}
	f.Annotate(mgmt, virtual.Canonical, "eu-cp", annotations)
}

// requestMachine uses our key beside a hub.
func (f quorumFixture) requestMachine(name string) {
	key := protocol.Own.To
	if f.keys == protocol.Provider {
		key = f.keys.To
	}
	f.Annotate(mgmt, "Machine", name, map[string]string{key: "channel=" + channel})
}

func (f quorumFixture) requests() []int {
	return []int{len(f.Node(memberA).Requests), len(f.Node(memberB).Requests), len(f.Node(memberC).Requests)}
}

func (f quorumFixture) wantRequests(after time.Duration, want ...int) {
	f.t.Helper()
	f.Run(after)
	if diff := cmp.Diff(want, f.requests()); diff != "" {
		f.t.Fatalf("refreshes of each member (-want +got):\n%s\n%s", diff, f.reports())
	}
}

func (f quorumFixture) awaitRequest(node string) {
	f.t.Helper()
	if !f.RunUntil(time.Minute, func() bool { return len(f.Node(node).Requests) > 0 }) {
		f.t.Fatalf("%s is not refreshed:\n%s", node, f.reports())
	}
}

// reports returns the state of the hub's upgrade, or else the events.
func (f quorumFixture) reports() string {
	if f.hasHub() {
		return f.state("eu")
	}
	return strings.Join(slices.Concat(f.Events["eu-cp"], f.Events[memberA]), "\n")
}

func (f quorumFixture) wantReport(pattern string) {
	f.t.Helper()
	if !regexp.MustCompile(pattern).MatchString(f.reports()) {
		f.t.Fatalf("nothing matches %q:\n%s", pattern, f.reports())
	}
}

func (f quorumFixture) wantUpgraded(nodes ...string) {
	f.t.Helper()
	f.Run(30 * time.Minute)
	for _, node := range nodes {
		if kubelet := f.NodeState(node).Kubelet; kubelet != newVersion {
			f.t.Errorf("%s runs %s:\n%s", node, kubelet, f.reports())
		}
	}
	for _, left := range f.Leftovers(mgmt) {
		if isOfUser := !f.hasHub() && left == "CK8sControlPlane eu-cp: "+protocol.PlanKey; !isOfUser {
			f.t.Errorf("left behind: %s", left)
		}
	}
	f.wantNoErrors()
}

func TestARetryWaitsForAMemberThatDiesDuringItsBackoff(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	// The Machine shows the first death before the retry is due, and the second only after that.
	for _, untilDeath := range []time.Duration{time.Second, 40 * time.Second} {
		withEachRequester(t, func(f quorumFixture) {
			f.script(memberA, virtual.FailsAtOnce, virtual.Succeeds)
			f.requestAll(false)
			f.awaitRequest(memberA)
			f.Run(untilDeath)
			f.SwitchOff(memberC)
			f.wantRequests(5*time.Minute, 1, 0, 0)
			f.wantReport("node eu-cp-3 .* may be switched off")
			f.wantRequests(3*time.Hour, 1, 0, 0)
			f.SwitchOn(memberC)
			f.wantUpgraded(memberA, memberB, memberC)
		})
	}
}

func TestARefreshWaitsForAMemberThatDiesDuringItsDrain(t *testing.T) {
	t.Parallel()
	withEachRequester(t, func(f quorumFixture) {
		if f.refresh == fleetv1.RefreshProvider {
			f.RevokeWorkloadAccess(mgmt) // The permission to drain is enough.
		}
		f.EditNode(memberA, func(n *virtual.Node) { n.DisruptionBudget = "web" })
		f.requestAll(true)
		f.Run(2 * time.Minute)
		f.SwitchOff(memberC)
		f.Run(20 * time.Second)
		f.EditNode(memberA, func(n *virtual.Node) { n.DisruptionBudget = "" })
		f.wantRequests(5*time.Minute, 0, 0, 0)
		if _, cordoned := f.Object(mgmt, "Machine", memberA).GetAnnotations()[protocol.DrainKey]; cordoned {
			f.t.Error("the node stays cordoned while it waits")
		}
		f.SwitchOn(memberC)
		f.wantUpgraded(memberA, memberB, memberC)
	})
}

func TestARetryInTheNextWindowWaitsForAMemberThatHasJustDied(t *testing.T) {
	t.Parallel()
	for _, keys := range []protocol.Keys{protocol.Own, protocol.Provider} {
		f := newQuorumFixture(t, requester{keys: keys})
		f.Annotate(mgmt, "Cluster", "eu", map[string]string{protocol.StartBeforeKey: protocol.FormatStartBefore(f.Clock.Now().Add(time.Minute))})
		f.script(memberA, virtual.FailsAtOnce, virtual.Succeeds)
		f.requestAll(false)
		f.wantRequests(3*time.Hour, 1, 0, 0)
		f.SwitchOff(memberC)
		f.Annotate(mgmt, "Cluster", "eu", nil, protocol.StartBeforeKey)
		f.wantRequests(time.Hour, 1, 0, 0)
		f.SwitchOn(memberC)
		f.wantUpgraded(memberA, memberB, memberC)
	}
}

func TestARetryWaitsForAMemberThatIsMissing(t *testing.T) {
	t.Parallel()
	withEachRequester(t, func(f quorumFixture) {
		f.NoScaling = true
		f.script(memberA, virtual.FailsAtOnce, virtual.Succeeds)
		f.requestAll(false)
		f.awaitRequest(memberA)
		f.RemoveObject(mgmt, "Machine", memberC)
		f.wantRequests(5*time.Minute, 1, 0, 0)
		f.wantReport("only 2 of its 3 machines")
	})
}

func TestNothingIsRefreshedBesideAMemberThatDiedBeforeTheRequest(t *testing.T) {
	t.Parallel()
	withEachRequester(t, func(f quorumFixture) {
		f.SwitchOff(memberC)
		f.Run(20 * time.Second)
		f.requestAll(false)
		f.wantRequests(5*time.Minute, 0, 0, 0)
		f.wantReport("node eu-cp-3 .* may be switched off")
		if f.hasHub() {
			f.wantRequests(25*time.Hour, 0, 0, 0)
			f.wantAdvice("eu-cp-3")
		}
		f.SwitchOn(memberC)
		f.wantUpgraded(memberA, memberB, memberC)
	})
}

func TestAMemberThatStaysReadyWithoutRenewingItsLeaseRequiresAction(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	withEachRequester(t, func(f quorumFixture) {
		f.LeaderTime = 30 * 24 * time.Hour // Nothing marks the Node.
		f.requestAll(false)
		f.awaitRequest(memberA)
		f.SwitchOff(memberC)
		f.wantRequests(3*time.Minute, 1, 0, 0)
		f.wantReport("node eu-cp-3 .* has not renewed its Lease")
		if f.hasHub() {
			f.wantRequests(25*time.Hour, 1, 0, 0)
			f.wantAdvice("eu-cp-3")
		}
		f.SwitchOn(memberC)
		f.Run(24 * time.Hour)
		f.wantUpgraded(memberA, memberB, memberC)
	})
}

func TestTheConditionsDecideWhereTheLeasesCannotBeRead(t *testing.T) {
	t.Parallel()
	for name, hideLeases := range map[string]func(quorumFixture){
		"without workload access": func(f quorumFixture) { f.RevokeWorkloadAccess(mgmt) },
		"without the permission":  func(f quorumFixture) { f.StartFault(mgmt, "eu", virtual.LeaseForbidden) },
		"without a connection":    func(f quorumFixture) { f.StartFault(mgmt, "eu", virtual.LeaseUnreadable) },
	} {
		t.Run(name, func(t *testing.T) {
			f := newQuorumFixture(t, requester{refresh: fleetv1.RefreshProvider})
			hideLeases(f)
			f.requestAll(false)
			f.RunUntil(5*time.Minute, func() bool { return f.refreshes() > 0 })
			f.wantRequests(0, 1, 0, 0)
			f.EditNode(memberC, func(n *virtual.Node) { n.NotReady = true })
			f.wantRequests(time.Hour, 1, 0, 0)
			f.EditNode(memberC, func(n *virtual.Node) { n.NotReady = false })
			f.wantUpgraded(memberA, memberB, memberC)
		})
	}
}

func TestADeathThatBreaksTheConnectionIsNotOverlooked(t *testing.T) {
	t.Parallel()
	withEachRequester(t, func(f quorumFixture) {
		f.SwitchOff(memberC)
		f.StartFault(mgmt, "eu", virtual.LeaseUnreadable) // The load balancer still sends connections to that node.
		f.requestAll(false)
		f.wantRequests(time.Hour, 0, 0, 0)
	})
}

// withoutJudge returns a fixture for requests that no hub has claimed.
func (f quorumFixture) withoutJudge() quorumFixture {
	f.fixture = &fixture{Env: f.Fork(f.t), t: f.t}
	if f.hasHub() {
		f.StartHub()
	} else {
		f.StartAgent(mgmt)
	}
	return f
}

func TestARequestOnAMachineWaitsForItsTurn(t *testing.T) {
	t.Parallel()
	withEachRequester(t, func(f quorumFixture) {
		f = f.withoutJudge()
		f.SwitchOff(memberC)
		f.requestMachine(memberA)
		f.wantRequests(time.Hour, 0, 0, 0)
		if f.refresh != fleetv1.RefreshProvider { // That engine records no events.
			if events := slices.Concat(f.Events["eu-cp"], f.Events[memberA]); !strings.Contains(strings.Join(events, "\n"), "node eu-cp-3") {
				f.t.Errorf("no event names the node: %q", events)
			}
		}

		f.OnRefresh = func(node, _ string) {
			if _, protected := f.Object(mgmt, "Machine", node).GetAnnotations()[capi.SkipRemediationAnnotation]; !protected {
				f.t.Errorf("%s is refreshed without skip-remediation", node)
			}
			if lock := "ConfigMap " + protocol.LockName("eu") + ": lock"; f.refresh != fleetv1.RefreshProvider && !slices.Contains(f.Leftovers(mgmt), lock) {
				f.t.Errorf("%s is refreshed without the lock", node)
			}
			for _, other := range f.Nodes() {
				if state := f.NodeState(other); other != node && (state.Refreshing || !state.Ready) {
					f.t.Errorf("%s is refreshed while %s is down", node, other)
				}
			}
		}
		f.requestMachine(memberB)
		f.requestMachine(memberC)
		f.SwitchOn(memberC)
		f.wantUpgraded(memberA, memberB, memberC)
		f.wantRequests(0, 1, 1, 1)
	})
}

func TestOurKeyOnTheOnlyControlPlaneMachineNeedsNoPlan(t *testing.T) {
	t.Parallel()
	f := newEngineAlone(t, protocol.Own, 1)
	f.set(memberA, f.keys.To, nextChannel)
	f.want(time.Minute, memberA, "done", 1)
}
