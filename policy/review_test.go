// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
)

func review(i int, r policy.Review, intent policy.Intent, phase policy.ClusterPhase, reason string) func(*policy.Fleet) {
	return func(f *policy.Fleet) {
		c := &f.Clusters[i]
		c.Review, c.Intent, c.Phase, c.Reason, c.Since = r, intent, phase, reason, noon.Add(-time.Hour)
	}
}

// reviewSummary has the phase, the intents that change, the holds, and whether the rollout has ended.
func reviewSummary(d policy.Decision) string {
	words := []string{string(d.Phase)}
	for _, change := range d.Intents {
		words = append(words, fmt.Sprintf("%s=%s", change.ID, change.Intent))
	}
	for _, hold := range d.Held {
		words = append(words, hold.ID+":"+hold.Waiting.Reason)
	}
	if d.Ended {
		words = append(words, "ended")
	}
	return strings.Join(words, " ")
}

func TestTheIntentsOfProposals(t *testing.T) {
	var (
		open      = review(0, policy.ReviewOpen, policy.Run, policy.Progressing, policy.ReasonWaitingForMerge)
		timedOut  = review(0, policy.ReviewOpen, policy.Wait, policy.Deferred, policy.ReasonReviewTimedOut)
		frozen    = freezes(policy.Freeze{Name: "stop", All: true})
		closed    = nights(t, 2)
		paused    = func(f *policy.Fleet) { f.Paused = true }
		cancelled = func(f *policy.Fleet) { f.Cancelled = true }
		halted    = func(f *policy.Fleet) { f.Blocked = "it is blocked" }
		suspended = func(f *policy.Fleet) { f.CatalogHold = &policy.Waiting{Reason: policy.ReasonVersionSuspended} }
		withdrawn = func(f *policy.Fleet) { f.CatalogHold = &policy.Waiting{Reason: policy.ReasonVersionWithdrawn} }
		cleanedUp = func(f *policy.Fleet) { f.Clusters[0].Settled = true }
		due       = review(0, policy.ReviewDue, policy.Wait, policy.Pending, "")
	)
	for name, tc := range map[string]struct {
		edit func(*policy.Fleet)
		want string
	}{
		"a proposal waits for no window":       {with(due, closed), "Progressing c0=Run"},
		"it waits for a Freeze":                {with(due, frozen), "Progressing"},
		"a review keeps its slot":              {open, "Progressing"},
		"a closed window does not hold it":     {with(open, closed), "Progressing"},
		"windows apply after the merge":        {with(review(0, policy.ReviewMerged, policy.Run, policy.Progressing, ""), closed), "Progressing c0=Hold c0:WindowClosed"},
		"a Freeze keeps the branch":            {with(open, frozen), "Progressing c0=Hold c0:Frozen"},
		"a pause keeps the branch":             {with(open, paused), "Paused c0=Hold c0:Paused"},
		"a halt withdraws it":                  {with(open, halted), "Halted c0=Hold c0:ProposalWithdrawn"},
		"a suspension withdraws it":            {with(open, suspended), "Paused c0=Hold c0:ProposalWithdrawn"},
		"a withdrawn release withdraws it":     {with(open, withdrawn), "Paused c0=Hold c0:ProposalWithdrawn"},
		"a timeout frees the slot":             {timedOut, "Progressing c1=Run"},
		"a Freeze is reported without a slot":  {with(timedOut, frozen), "Progressing c0:Frozen"},
		"the end waits for the withdrawal":     {with(timedOut, cancelled), "Cancelled c0:ProposalWithdrawn"},
		"the end follows the withdrawal":       {with(timedOut, cancelled, cleanedUp), "Cancelled c0:ProposalWithdrawn ended"},
		"a late merge gets the next free slot": {review(1, policy.ReviewMerged, policy.Wait, policy.Pending, ""), "Progressing c1=Run"},
	} {
		t.Run(name, func(t *testing.T) {
			f := build(fleet(0, 2), catchUp, func(f *policy.Fleet) { f.HasCanaries = false }, tc.edit)
			if diff := cmp.Diff(tc.want, reviewSummary(policy.Decide(f, noon))); diff != "" {
				t.Errorf("decision (-want +got):\n%s", diff)
			}
		})
	}
}

func TestAReviewThatHasTimedOutInAllSlotsRequiresAction(t *testing.T) {
	for reason, want := range map[string]string{policy.ReasonReviewTimedOut: policy.ReasonReviewTimedOut, policy.ReasonWaitingForMerge: policy.ReasonMaxConcurrency} {
		d := policy.Decide(build(fleet(2), review(0, policy.ReviewOpen, policy.Run, policy.Holding, reason)), noon)
		if diff := cmp.Diff(want, d.Waiting.Reason); diff != "" {
			t.Errorf("the wait behind %s (-want +got):\n%s", reason, diff)
		}
	}
}

func TestADeletedProposalCanBeRetriedBeforeItsSlotIsFreed(t *testing.T) {
	f := build(fleet(1), is(0, "Run Deferred ProposalDeleted settled"))
	if o := policy.Act(f, policy.Action{Name: "again", Verb: policy.VerbRetry, Clusters: []string{"a/ns/c0"}}, noon); o.Refused {
		t.Errorf("refused: %s", o.Message)
	}
}
