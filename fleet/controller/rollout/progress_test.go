// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// errNotLeader is the error of writes when the hub may no longer be the leader.
var errNotLeader = errors.New("the lease is old")

// twoWavePolicy returns the policy k8s with a wave for clusters a and b, and a wave for the rest.
func twoWavePolicy(concurrency int32) *fleetv1.RolloutPolicy {
	p := newPolicy("k8s")
	p.Spec.Waves = []fleetv1.Wave{
		{Name: "first", Names: []string{"mgmt-a/shop/a", "mgmt-a/shop/b"}, MaxConcurrency: new(intstr.FromInt32(concurrency))},
		{Name: "rest", Rest: new(true), MaxConcurrency: new(intstr.FromInt32(concurrency))},
	}
	return p
}

// newRollout returns a hub with a policy, its Rollout, and clusters of one management cluster.
func newRollout(t *testing.T, p *fleetv1.RolloutPolicy, clusters ...string) (h *hub, name string) {
	t.Helper()
	objects := []client.Object{p, member("mgmt-a", int32(len(clusters)))}
	for _, c := range clusters {
		objects = append(objects, newCluster(c))
	}
	h = newHub(t, objects...)
	h.reconcilePolicy()
	return h, h.allRollouts()[0].Name
}

// active returns the intents other than Wait, by the last part of the ClusterUpgrade's name.
func (h *hub) active(rollout string) map[string]fleetv1.Intent {
	h.t.Helper()
	all := map[string]fleetv1.Intent{}
	for _, cu := range h.upgrades() {
		if cu.Spec.Rollout.Name == rollout && cu.Spec.Intent != fleetv1.IntentWait {
			all[cu.Name[len(rollout)+1:]] = cu.Spec.Intent
		}
	}
	return all
}

// There are never more than two clusters in progress, even if the cache is stale and hubs restart at random.
func TestALimitHoldsWithStaleCachesAndRestarts(t *testing.T) {
	const runs, looks, limit = 12, 24, 2
	for seed := range uint64(runs) {
		random := rand.New(rand.NewPCG(seed, 50))
		p := newPolicy("k8s")
		p.Spec.Waves[0].MaxConcurrency = new(intstr.FromInt32(limit))
		var clusters []string
		for i := range 10 {
			clusters = append(clusters, fmt.Sprintf("c%d", i))
		}
		h, name := newRollout(t, p, clusters...)
		for range looks {
			switch random.IntN(5) {
			case 0:
				h.freezeCache()
			case 1:
				h.unfreezeCache()
			case 2:
				h.restart()
			case 3:
				h.finishOne(random)
			}
			if _, err := h.reconcile(name); err != nil {
				t.Fatal(err)
			}
			if n := h.inFlight(); n > limit {
				t.Fatalf("seed %d: %d clusters are in flight", seed, n)
			}
		}
	}
}

// inFlight counts the clusters that run and have not ended.
func (h *hub) inFlight() int {
	h.t.Helper()
	n := 0
	for _, cu := range h.upgrades() {
		if cu.Spec.Intent == fleetv1.IntentRun && cu.Status.Phase != fleetv1.UpgradeSucceeded {
			n++
		}
	}
	return n
}

// finishOne lets one of the clusters in progress succeed.
func (h *hub) finishOne(random *rand.Rand) {
	h.t.Helper()
	var running []string
	for _, cu := range h.upgrades() {
		if cu.Spec.Intent == fleetv1.IntentRun && cu.Status.Phase != fleetv1.UpgradeSucceeded {
			running = append(running, cu.Name)
		}
	}
	if len(running) > 0 {
		h.succeed(running[random.IntN(len(running))])
	}
}

// A stale cache causes no second start, status write or event.
func TestAStaleCacheOnlyDelaysDecisions(t *testing.T) {
	h, name := rolloutAt(t, "2026-11-30T01:00:00Z", policyWith("nights"), calendar("nights", "0 2 * * *", 4*time.Hour))
	h.settle(name)
	h.at("2026-11-30T07:00:00Z")
	h.freezeCache()
	h.settle(name)
	first := &fleetv1.Rollout{}
	h.get(name, first)
	for range 5 {
		if result, err := h.reconcile(name); err != nil || result.RequeueAfter != time.Second {
			t.Fatalf("again after %s, %v", result.RequeueAfter, err)
		}
	}
	again := &fleetv1.Rollout{}
	h.get(name, again)
	if told := h.newEvents(); len(told) != 1 || first.ResourceVersion != again.ResourceVersion || h.running() != 0 {
		t.Errorf("%d run, told %q, status %s then %s", h.running(), told, first.ResourceVersion, again.ResourceVersion)
	}
}

// The new process gets no events from before its start.
func TestTheNextWaveStartsAfterARestart(t *testing.T) {
	h, name := newRollout(t, twoWavePolicy(2), "a", "b", "c")
	h.settle(name)
	if diff := cmp.Diff(map[string]fleetv1.Intent{"a": "Run", "b": "Run"}, h.active(name)); diff != "" {
		t.Fatalf("the first wave (-want +got):\n%s", diff)
	}
	h.succeed(name + "-a")
	h.succeed(name + "-b")
	h.restart()
	if _, err := h.reconcile(name); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(map[string]fleetv1.Intent{"a": "Run", "b": "Run", "c": "Run"}, h.active(name)); diff != "" {
		t.Errorf("after the first look (-want +got):\n%s", diff)
	}
	if w := h.status(name).Waves; w[0].ClosedAt == nil || w[1].ClosedAt != nil {
		t.Errorf("closed: %s, %s", w[0].ClosedAt, w[1].ClosedAt)
	}
}

func TestAWaveIsClosedBeforeTheNextStarts(t *testing.T) {
	h, name := newRollout(t, twoWavePolicy(2), "a", "b", "c")
	h.settle(name)
	h.succeed(name + "-a")
	h.setStatus(name+"-b", func(s *fleetv1.ClusterUpgradeStatus) {
		s.Phase, s.Reason = fleetv1.UpgradeDeferred, "ClusterPaused"
	})
	h.settle(name)
	h.setStatus(name+"-b", func(*fleetv1.ClusterUpgradeStatus) {}) // It observes its new intent.
	h.settle(name)
	h.patchErr = errNotLeader
	h.setStatus(name+"-b", func(s *fleetv1.ClusterUpgradeStatus) { s.Phase, s.Reason = fleetv1.UpgradePending, "" })
	_, _ = h.reconcile(name)
	s := h.status(name)
	if s.Waves[0].ClosedAt == nil || s.Wave != "rest" {
		t.Errorf("wave %s, the first closed at %s", s.Wave, s.Waves[0].ClosedAt)
	}
}

// Cluster d is added with the labels of the wave, c is deleted.
func TestAddedAndDeletedClustersDoNotStopTheRollout(t *testing.T) {
	h, name := newRollout(t, newPolicy("k8s"), "a", "b", "c")
	h.settle(name)
	h.succeed(name + "-a")
	h.settle(name)
	h.startMachine(name + "-b")
	committed := h.plan(name)
	if err := h.live.Create(t.Context(), newCluster("d")); err != nil {
		t.Fatal(err)
	}
	h.remove("c")
	h.setStatus(name+"-c", func(s *fleetv1.ClusterUpgradeStatus) { s.Phase = fleetv1.UpgradeRemoved })
	h.settle(name)
	if s := h.status(name); s.Phase != fleetv1.RolloutProgressing || s.Wave != "rest" {
		t.Errorf("while b is in flight: %s, wave %s", s.Phase, s.Wave)
	}
	h.succeed(name + "-b")
	h.settle(name)
	s := h.status(name)
	if s.Phase != fleetv1.RolloutSucceeded || s.Progress != "2/3" || s.EndedAt == nil {
		t.Errorf("at the end: %s, %s", s.Phase, s.Progress)
	}
	if diff := cmp.Diff(committed, h.plan(name)); diff != "" || s.Waves[0].Planned != 3 {
		t.Errorf("the plan (-committed +later):\n%s", diff)
	}
}

// atTarget records that all machines of a cluster have the target.
func (h *hub) atTarget(cluster string) {
	h.t.Helper()
	wc := &fleetv1.WorkloadCluster{}
	h.get(newCluster(cluster).Name, wc)
	for _, o := range []*fleetv1.OwnerStatus{wc.Status.ControlPlane, &wc.Status.Pools[0]} {
		o.ByKubelet[0].Name, o.ByRelease[0].Name = "v1.33.9", model.Text(first)
	}
	if err := h.live.Status().Update(h.t.Context(), wc); err != nil {
		h.t.Fatal(err)
	}
}

// The policy status lists the clusters that were selected after the plan was committed, and any others that are behind.
// No new rollout starts.
func TestAClusterAddedLaterIsBehindAndNotUpgraded(t *testing.T) {
	h, name := newRollout(t, newPolicy("k8s"), "a", "b")
	behind := func() *fleetv1.ClustersBehind {
		result, err := h.policies.Reconcile(t.Context(), request("k8s"))
		if err != nil || result.RequeueAfter != time.Minute { // The list is documented to be at most a minute old.
			t.Errorf("looks again after %s, %v", result.RequeueAfter, err)
		}
		p := &fleetv1.RolloutPolicy{}
		h.get("k8s", p)
		return p.Status.Behind
	}
	h.settle(name)
	if diff := cmp.Diff(&fleetv1.ClustersBehind{}, behind()); diff != "" {
		t.Errorf("while all are coming (-want +got):\n%s", diff)
	}
	if err := h.live.Create(t.Context(), newCluster("d")); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		for _, cu := range h.upgrades() {
			h.succeed(cu.Name)
		}
		h.settle(name)
	}
	for _, cluster := range []string{"a", "b"} {
		h.atTarget(cluster)
	}
	want := &fleetv1.ClustersBehind{Count: 1, Clusters: []string{"mgmt-a/shop/d"}}
	if diff := cmp.Diff(want, behind()); diff != "" {
		t.Errorf("at the end (-want +got):\n%s", diff)
	}
	if s := h.status(name); s.Phase != fleetv1.RolloutSucceeded || len(h.upgrades()) != 2 || len(h.allRollouts()) != 1 {
		t.Errorf("%s, %d upgrades in %d Rollouts", s.Phase, len(h.upgrades()), len(h.allRollouts()))
	}
}

// holdReason returns why a ClusterUpgrade is held.
func (h *hub) holdReason(name string) *fleetv1.Waiting {
	h.t.Helper()
	cu := &fleetv1.ClusterUpgrade{}
	h.get(name, cu)
	return cu.Spec.Hold
}

// Machines in progress finish first, and deleting the Freeze continues the rollout (invariant "Every stop counts").
func TestAFreezeInTheHubNamespaceStopsEveryPolicy(t *testing.T) {
	h, name := started(t)
	h.startMachine(name + "-a")
	freeze := &fleetv1.Freeze{
		Namespace: "windlass-system", Name: "incident",
		Spec: fleetv1.FreezeSpec{Scope: fleetv1.FreezeScope{All: new(true)}, Reason: "INC0042", By: "jane"},
	}
	elsewhere := freeze.DeepCopy()
	elsewhere.Namespace = "another"
	if err := h.live.Create(t.Context(), elsewhere); err != nil {
		t.Fatal(err)
	}
	h.settle(name)
	if h.running() != 1 {
		t.Fatal("a Freeze of another namespace stops it")
	}
	if err := h.live.Create(t.Context(), freeze); err != nil {
		t.Fatal(err)
	}
	h.settle(name)
	if s := h.status(name); h.running() != 0 || h.holding() != 1 || s.Waiting == nil || s.Waiting.Reason != "Frozen" {
		t.Errorf("%d run, %d hold, waiting %+v", h.running(), h.holding(), s.Waiting)
	}
	if why := h.holdReason(name + "-a"); why == nil || why.Reason != "Frozen" || !strings.Contains(why.Message, "INC0042") {
		t.Errorf("its ClusterUpgrade is told %+v", why)
	}
	for _, paused := range []bool{true, false} { // The cluster stays held, but the reason changes.
		h.policy(func(s *fleetv1.RolloutPolicySpec) { s.Paused = paused })
		h.settle(name)
		want := map[bool]string{true: "Paused", false: "Frozen"}[paused]
		if why := h.holdReason(name + "-a"); h.holding() != 1 || why == nil || why.Reason != want {
			t.Errorf("paused %v: %d hold, it is told %+v", paused, h.holding(), why)
		}
	}
	if err := h.live.Delete(t.Context(), freeze); err != nil {
		t.Fatal(err)
	}
	h.settle(name)
	if h.running() != 1 {
		t.Errorf("%d run when it is gone", h.running())
	}
	if why := h.holdReason(name + "-a"); why != nil {
		t.Errorf("it runs and is told %+v", why)
	}
}

func TestAWaveStartsWhenItIsApproved(t *testing.T) {
	p := newPolicy("k8s")
	p.Spec.Waves[0].Approval, p.Spec.Change = &fleetv1.ApprovalGate{Count: 1}, &fleetv1.Change{RequestedBy: "joe"}
	h, name := newRollout(t, p, "a", "b")
	h.verified = false
	h.settle(name)
	s := h.status(name)
	if s.Phase != fleetv1.RolloutAwaitingApproval || s.Digest == "" || s.Settings == "" || h.running() != 0 {
		t.Fatalf("%s, digest %q, %d run", s.Phase, s.Digest, h.running())
	}
	approve := func(name, digest string) {
		a := &fleetv1.Approval{
			Namespace: namespace, Name: name,
			Spec: fleetv1.ApprovalSpec{
				Rollout: h.allRollouts()[0].Name, Wave: "rest", PlanDigest: digest, Decision: fleetv1.DecisionApproved, By: "jane",
			},
		}
		if err := h.live.Create(t.Context(), a); err != nil {
			t.Fatal(err)
		}
	}
	approve("fine", s.Digest)
	h.settle(name)
	if h.running() != 0 {
		t.Error("an Approval counts for whose author nobody vouches")
	}
	h.verified, h.verifyErr = true, errNotLeader
	h.settle(name)
	if h.running() != 0 {
		t.Error("an Approval counts though it cannot be told whether anybody vouches for its author")
	}
	if result, err := h.reconcile(name); err != nil || result.RequeueAfter == 0 || result.RequeueAfter > time.Second {
		t.Errorf("it is asked again after %s: %v", result.RequeueAfter, err)
	}
	h.verifyErr = nil
	h.settle(name)
	s = h.status(name)
	want := &fleetv1.WaveApprovals{Needed: 1, Given: 1, By: []string{"jane"}}
	if diff := cmp.Diff(want, s.Waves[0].Approvals); diff != "" || h.running() != 1 || s.Phase != fleetv1.RolloutProgressing {
		t.Errorf("%s, %d run (-want +got):\n%s", s.Phase, h.running(), diff)
	}
}

// The Rollout keeps earlier requesters in its status.
func TestARequesterCannotApproveAfterAnotherUsersEdit(t *testing.T) {
	p := newPolicy("k8s")
	p.Spec.Waves[0].Approval, p.Spec.Change = &fleetv1.ApprovalGate{Count: 1}, &fleetv1.Change{RequestedBy: "joe"}
	h, name := newRollout(t, p, "a", "b")
	h.settle(name)
	h.get("k8s", p)
	p.Spec.Change.RequestedBy = "ann"
	if err := h.live.Update(t.Context(), p); err != nil {
		t.Fatal(err)
	}
	h.settle(name)
	if diff := cmp.Diff([]string{"joe", "ann"}, h.status(name).RequestedBy); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	for i, by := range []string{"joe", "ann", "jane"} {
		a := &fleetv1.Approval{
			Namespace: namespace, Name: by,
			Spec: fleetv1.ApprovalSpec{
				Rollout: name, Wave: "rest", PlanDigest: h.status(name).Digest, Decision: fleetv1.DecisionApproved, By: by,
			},
		}
		if err := h.live.Create(t.Context(), a); err != nil {
			t.Fatal(err)
		}
		h.settle(name)
		if got := h.running(); got != i/2 {
			t.Errorf("%d run after the approval of %s", got, by)
		}
	}
}
