// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// approvals requires two approvals of wave w1 for plan d1, which carol requested, and adds the given Approvals.
func approvals(words ...policy.Approval) func(*policy.Fleet) {
	return func(f *policy.Fleet) {
		f.Waves[1].Approvals, f.Digest, f.RequestedBy, f.Approvals = 2, "d1", "carol", words
	}
}

// approval returns a user's approval of wave w1 and plan d1, created the given number of hours before noon.
func approval(by string, hoursAgo int, edits ...func(*policy.Approval)) policy.Approval {
	a := policy.Approval{
		Name: by, By: by, Wave: "w1", Digest: "d1", Verified: true, At: noon.Add(-time.Duration(hoursAgo) * time.Hour),
	}
	for _, edit := range edits {
		edit(&a)
	}
	return a
}

func rejects(a *policy.Approval)     { a.Rejected, a.Reason = true, "the database is being moved" }
func unverified(a *policy.Approval)  { a.Verified = false }
func ofOtherPlan(a *policy.Approval) { a.Digest = "d0" }
func ofOtherWave(a *policy.Approval) { a.Wave = "w2" }
func kept(a *policy.Approval)        { a.Kept = true }
func expires(hours int) func(*policy.Approval) {
	return func(a *policy.Approval) { a.ExpiresAt = noon.Add(time.Duration(hours) * time.Hour) }
}

func TestApprovalsAreCountedBeforeEveryStart(t *testing.T) {
	type consented struct {
		Phase            policy.Phase
		Reason, Intents  string
		Approved         int
		Of               []string
		Recheck, Message string
	}
	waits := func(approved int, of []string, recheck string) consented {
		return consented{"AwaitingApproval", "AwaitingApproval", "", approved, of, recheck, ""}
	}
	begins := func(recheck string) consented {
		return consented{"Progressing", "Progressing", "c1=Run", 2, []string{"alice", "bob"}, recheck, ""}
	}
	rejected := consented{
		"AwaitingApproval", "ApprovalRejected", "", 1, []string{"alice"}, "", "bob rejected wave w1: the database is being moved",
	}
	for name, tc := range map[string]struct {
		words []policy.Approval
		want  consented
	}{
		"no approvals":                                     {nil, waits(0, nil, "")},
		"one of two":                                       {[]policy.Approval{approval("alice", 1)}, waits(1, []string{"alice"}, "")},
		"two approvers":                                    {[]policy.Approval{approval("alice", 1), approval("bob", 2)}, begins("")},
		"the same user counts once":                        {[]policy.Approval{approval("alice", 1), approval("alice", 2)}, waits(1, []string{"alice"}, "")},
		"the requester does not count":                     {[]policy.Approval{approval("alice", 1), approval("carol", 2)}, waits(1, []string{"alice"}, "")},
		"an unverified approval":                           {[]policy.Approval{approval("alice", 1), approval("bob", 2, unverified)}, waits(1, []string{"alice"}, "")},
		"for the plan as it was":                           {[]policy.Approval{approval("alice", 1), approval("bob", 2, ofOtherPlan)}, waits(1, []string{"alice"}, "")},
		"for another wave":                                 {[]policy.Approval{approval("alice", 1), approval("bob", 2, ofOtherWave)}, waits(1, []string{"alice"}, "")},
		"expires exactly now":                              {[]policy.Approval{approval("alice", 1), approval("bob", 2, expires(0))}, waits(1, []string{"alice"}, "")},
		"one that expires in an hour":                      {[]policy.Approval{approval("alice", 1), approval("bob", 2, expires(1))}, begins("2026-12-01T13:00:00Z")},
		"a rejection":                                      {[]policy.Approval{approval("alice", 1), approval("bob", 2, rejects)}, rejected},
		"a rejection overrides two approvals":              {[]policy.Approval{approval("alice", 1), approval("bob", 2, rejects), approval("dave", 1)}, consented{"AwaitingApproval", "ApprovalRejected", "", 2, []string{"alice", "dave"}, "", rejected.Message}},
		"rejected and then approved":                       {[]policy.Approval{approval("alice", 1), approval("bob", 2, rejects), approval("bob", 1)}, begins("")},
		"approved and then rejected":                       {[]policy.Approval{approval("alice", 1), approval("bob", 2), approval("bob", 1, rejects)}, rejected},
		"a simultaneous rejection wins":                    {[]policy.Approval{approval("alice", 1), approval("bob", 1), approval("bob", 1, rejects)}, rejected},
		"an unverified rejection counts":                   {[]policy.Approval{approval("alice", 1), approval("bob", 2), approval("bob", 1, rejects, unverified)}, rejected},
		"an unverified approval does not lift a rejection": {[]policy.Approval{approval("alice", 1), approval("bob", 2, rejects), approval("bob", 1, unverified)}, rejected},
		"an expired rejection":                             {[]policy.Approval{approval("alice", 1), approval("bob", 1, rejects, expires(-1))}, waits(1, []string{"alice"}, "")},
		"an expired approval hides an older one":           {[]policy.Approval{approval("alice", 1), approval("bob", 2), approval("bob", 1, expires(0))}, waits(1, []string{"alice"}, "")},
	} {
		t.Run(name, func(t *testing.T) {
			f := build(fleet(1, 1), sets(done), approvals(tc.words...))
			d := policy.Decide(f, noon)
			o := outcomeOf(d)
			got := consented{d.Phase, d.Reason, o.Intents, d.Waves[1].Approved, d.Waves[1].ApprovedBy, o.Recheck, ""}
			if d.Reason == policy.ReasonApprovalRejected {
				got.Message = d.Message
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
			if d.Phase == policy.PhaseAwaitingApproval && (d.Waiting == nil || !d.Waiting.RequiresAction || d.Waiting.Reason != d.Reason ||
				d.Waves[1].Waiting == nil) {
				t.Errorf("waiting is %+v, of the wave %+v", d.Waiting, d.Waves[1].Waiting)
			}
			checkStable(t, f, noon)
		})
	}
}

func TestWhatARejectionOutlasts(t *testing.T) {
	no := approval("bob", 2, rejects, ofOtherPlan, kept)
	for name, tc := range map[string]struct {
		needed    int
		approvals []policy.Approval
		blocks    bool
	}{
		"another digest":                        {1, []policy.Approval{no}, true},
		"the removal of approval":               {0, []policy.Approval{no}, true},
		"an older approval of its author":       {1, []policy.Approval{no, approval("bob", 3)}, true},
		"an approval of another wave":           {1, []policy.Approval{no, approval("bob", 1, ofOtherWave)}, true},
		"an unverified approval":                {1, []policy.Approval{no, approval("bob", 1, unverified)}, true},
		"a newer rejection that never counted":  {1, []policy.Approval{no, approval("bob", 1, rejects, ofOtherPlan)}, true},
		"not an approval of any plan":           {1, []policy.Approval{no, approval("bob", 1, ofOtherPlan)}, false},
		"not an approval without a gate":        {0, []policy.Approval{no, approval("bob", 1)}, false},
		"not the approval of a requester":       {1, []policy.Approval{approval("carol", 2, rejects, kept), approval("carol", 1)}, false},
		"not its expiry":                        {1, []policy.Approval{approval("bob", 2, rejects, ofOtherPlan, kept, expires(0))}, false},
		"one that had lapsed stays lapsed":      {1, []policy.Approval{approval("bob", 2, rejects, ofOtherPlan)}, false},
		"one of a wave without a gate is inert": {0, []policy.Approval{approval("bob", 2, rejects), approval("dave", 2, rejects, ofOtherWave, kept)}, false},
	} {
		t.Run(name, func(t *testing.T) {
			f := build(fleet(1, 1), sets(done), approvals(append(tc.approvals, approval("alice", 1))...))
			f.Waves[1].Approvals = tc.needed
			type result struct {
				Intents    string
				Rejections []string
			}
			want, d := result{Intents: "c1=Run"}, policy.Decide(f, noon)
			if tc.blocks {
				want = result{Rejections: []string{"bob"}}
			}
			if diff := cmp.Diff(want, result{outcomeOf(d).Intents, d.Waves[1].Rejections}); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

// This also holds if another user has edited the policy since, or if the policy names no requester.
func TestRequesterCannotApproveTheChange(t *testing.T) {
	for name, tc := range map[string]struct {
		requestedBy string
		before      []string
		approvals   []policy.Approval
		want        string
	}{
		"another user approves":         {"carol", nil, []policy.Approval{approval("alice", 1)}, ""},
		"an earlier requester approves": {"carol", []string{"alice"}, []policy.Approval{approval("alice", 1)}, "wave w1 has 0 of 1 approvals for plan d1"},
		"no requester": {
			"", nil,
			[]policy.Approval{approval("alice", 1), approval("bob", 1)},
			"wave w1 has 0 of 1 approvals for plan d1; no approval is valid until the policy sets spec.change.requestedBy",
		},
		"a rejection without a requester": {
			"", nil, []policy.Approval{approval("alice", 1), approval("bob", 1, rejects)}, "bob rejected wave w1: the database is being moved",
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := build(fleet(1, 1), sets(done), approvals(tc.approvals...))
			f.Waves[1].Approvals, f.RequestedBy, f.RequestedBefore = 1, tc.requestedBy, tc.before
			d := policy.Decide(f, noon)
			if (len(d.Intents) > 0) != (tc.want == "") || d.Waiting != nil && d.Waiting.Message != tc.want {
				t.Errorf("%s: %+v", d, d.Waiting)
			}
		})
	}
}

func TestExpiredApprovalBlocksOnlyNewStarts(t *testing.T) {
	f := build(fleet(1, 3),
		sets(done, "Run Progressing"), concurrency(2), approvals(approval("alice", 1), approval("bob", 1, expires(1))),
	)
	if got := outcomeOf(policy.Decide(f, noon)); got.Intents != "c2=Run" || got.Recheck != "2026-12-01T13:00:00Z" {
		t.Errorf("while it counts: %+v", got)
	}
	d := policy.Decide(f, noon.Add(time.Hour))
	if len(d.Intents) > 0 || d.Phase != policy.PhaseAwaitingApproval {
		t.Errorf("when it has expired: %s", d)
	}
}

func TestCanariesCanRequireApproval(t *testing.T) {
	f := fleet(1, 1)
	f.Waves[0].Approvals, f.Digest, f.RequestedBy = 1, "d1", "carol"
	if d := policy.Decide(f, noon); d.Phase != policy.PhaseAwaitingApproval || len(d.Intents) > 0 {
		t.Errorf("without: %s", d)
	}
	f.Approvals = []policy.Approval{{Name: "x", By: "alice", Wave: plan.CanaryWave, Digest: "d1", Verified: true}}
	if d := policy.Decide(f, noon); len(d.Intents) != 1 {
		t.Errorf("with: %s", d)
	}
}

// minApprovals makes the management cluster "bank" require n approvals of wave w1.
func minApprovals(n int) func(*policy.Fleet) {
	return func(f *policy.Fleet) { f.Waves[1].MinApprovals, f.Waves[1].MinApprovalsOf = n, "bank" }
}

func TestARequestForApprovalNamesTheValuesOfItsWave(t *testing.T) {
	const a, b = "v1.33.9 with image=a", "v1.33.9 with image=b"
	for name, tc := range map[string]struct {
		// artifacts lists what the canary installs, and then each cluster of the wave.
		artifacts []string
		approvals []policy.Approval
		want      string
	}{
		"no values":            {[]string{"v1.33.9", "v1.33.9"}, nil, "wave w1 has 0 of 1 approvals for plan d1"},
		"one image":            {[]string{a, a, a}, nil, "wave w1 has 0 of 1 approvals for plan d1 (" + a + ")"},
		"two images":           {[]string{a, a, b}, nil, "wave w1 has 0 of 1 approvals for plan d1 (" + a + ", " + b + ")"},
		"that of another wave": {[]string{a, b}, nil, "wave w1 has 0 of 1 approvals for plan d1 (" + b + ")"},
		"a rejection": {
			[]string{a, a}, []policy.Approval{approval("bob", 1, rejects)}, "bob rejected wave w1 (" + a + "): the database is being moved",
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := build(fleet(1, len(tc.artifacts)-1), sets(done), approvals(tc.approvals...))
			f.Waves[1].Approvals = 1
			for i, artifact := range tc.artifacts {
				f.Clusters[i].Artifact = artifact
			}
			if why := policy.Decide(f, noon).Waiting; why == nil || why.Message != tc.want {
				t.Errorf("got %+v, want %q", why, tc.want)
			}
		})
	}
}

func TestMinApprovalsApplyToEveryStartRegardlessOfPolicy(t *testing.T) {
	alone := func(f *policy.Fleet) { f.Waves[1].Approvals = 0 }
	first := func(f *policy.Fleet) { f.Clusters[2].Urgent = &policy.Urgent{Until: noon.Add(time.Hour)} }
	closed := func(f *policy.Fleet) { f.Waves[1].ClosedAt, f.Waves[2].ClosedAt = noon, noon }
	left := func() policy.Fleet { return afterCanary(succeeds(1, 0), succeeds(3, 0), closed) }
	for name, tc := range map[string]struct {
		fleet   policy.Fleet
		message string
	}{
		"the policy requires none": {
			build(fleet(1, 1), sets(done), approvals(), alone, minApprovals(1)),
			"wave w1 has 0 of 1 approvals for plan d1; ManagementCluster bank requires 1 (minApprovals)",
		},
		"the policy requires fewer, and has them": {
			build(fleet(1, 1), sets(done), approvals(approval("alice", 1), approval("bob", 1)), minApprovals(3)),
			"wave w1 has 2 of 3 approvals for plan d1: from alice, bob; ManagementCluster bank requires 3 (minApprovals)",
		},
		"the policy also requires more": {
			build(fleet(1, 1), sets(done), approvals(approval("alice", 1)), minApprovals(1)),
			"wave w1 has 1 of 2 approvals for plan d1: from alice",
		},
		"there are enough": {build(fleet(1, 1), sets(done), approvals(approval("alice", 1)), alone, minApprovals(1)), ""},
		"a cluster is upgraded outside its wave": {
			build(fleet(0, 1, 2), catchUp, sets("Run Progressing"), first, func(f *policy.Fleet) {
				f.Waves[2].MinApprovals, f.Waves[2].MinApprovalsOf, f.RequestedBy = 1, "bank", "carol"
			}),
			"wave w2 has 0 of 1 approvals for plan ; ManagementCluster bank requires 1 (minApprovals)",
		},
		"a cluster is left for catch-up": {
			build(left(), approvals(), alone, minApprovals(1)),
			"wave w1 has 0 of 1 approvals for plan d1; ManagementCluster bank requires 1 (minApprovals)",
		},
		"a cluster of catch-up, in a wave that was approved": {
			build(left(), approvals(approval("alice", 1)), alone, minApprovals(1)), "",
		},
		"a catch-up cluster whose wave was rejected later": {
			build(left(), approvals(approval("alice", 1), approval("bob", 1), approval("dave", 0, rejects))),
			"dave rejected wave w1: the database is being moved",
		},
	} {
		t.Run(name, func(t *testing.T) {
			d := policy.Decide(tc.fleet, noon)
			message := ""
			if d.Waiting != nil {
				message = d.Waiting.Message
			}
			for _, held := range d.Held {
				message = held.Waiting.Message
			}
			if message != tc.message || (len(d.Intents) > 0) != (message == "") {
				t.Errorf("%s: %q, want %q", d, message, tc.message)
			}
			checkStable(t, tc.fleet, noon)
		})
	}
}

func TestClusterWaitsForCompetingRolloutAndNamesIt(t *testing.T) {
	rival := func(f *policy.Fleet) { f.Clusters[1].Rival = &policy.Rival{Rollout: "shop/a-7xk2p", Priority: 10} }
	for name, tc := range map[string]timeCase{
		"the other wants it now and goes first": {
			build(fleet(1, 1), sets(done), rival), "2026-12-01T12:00:00Z",
			outcome{Waiting: "HigherPriorityRollout", Holds: "c1:HigherPriorityRollout"},
		},
		"no other cluster waits for that": {
			build(fleet(1, 2), sets(done), rival), "2026-12-01T12:00:00Z",
			outcome{Intents: "c2=Run", Waiting: "HigherPriorityRollout", Holds: "c1:HigherPriorityRollout"},
		},
		"the other has claimed it": {
			build(fleet(1, 1), sets(done, "Wait Pending ClaimedByOther")), "2026-12-01T12:00:00Z",
			outcome{Waiting: "ClaimedByOther", Holds: "c1:ClaimedByOther"},
		},
		"the other was deleted and is not idle yet": {
			build(fleet(1, 1), sets(done, "Run Pending ClaimedByOther")), "2026-12-01T12:00:00Z",
			outcome{Intents: "c1=Wait", Holds: "c1:ClaimedByOther", Waiting: "ClaimedByOther"},
		},
		"it is idle": {
			build(fleet(1, 1), sets(done, "Wait Pending")), "2026-12-01T12:00:00Z", outcome{Intents: "c1=Run"},
		},
		"a cluster in progress is not preempted": {
			build(fleet(1, 1), sets(done, "Run Progressing"), rival), "2026-12-01T12:00:00Z", outcome{},
		},
	} {
		t.Run(name, tc.check)
	}
	f := build(fleet(1, 1), sets(done), rival)
	want := "a/ns/c1: waiting for rollout shop/a-7xk2p, which has priority 10"
	if got := policy.Decide(f, noon).Waiting.Message; got != want {
		t.Errorf("message %q, want %q", got, want)
	}
}
