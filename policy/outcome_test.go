// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
)

type decided struct {
	Phase   policy.Phase
	Reason  string
	Current string
	Intents string
	Waiting string
}

func summary(d policy.Decision) decided {
	got := decided{Phase: d.Phase, Reason: d.Reason, Current: d.Current}
	var intents []string
	for _, change := range d.Intents {
		intents = append(intents, change.ID+"="+string(change.Intent))
	}
	got.Intents = strings.Join(intents, " ")
	if d.Waiting != nil {
		got.Waiting = d.Waiting.Reason
	}
	return got
}

type stateCase struct {
	sizes []int
	edit  func(*policy.Fleet)
	want  decided
}

func (r stateCase) check(t *testing.T) {
	t.Helper()
	f := fleet(r.sizes...)
	if r.edit != nil {
		r.edit(&f)
	}
	if diff := cmp.Diff(r.want, summary(policy.Decide(f, noon))); diff != "" {
		t.Errorf("decision (-want +got):\n%s", diff)
	}
}

// timeCase is a test case that checks waits and start deadlines at a given time.
type timeCase struct {
	fleet policy.Fleet
	now   string
	want  outcome
}

func (r timeCase) check(t *testing.T) {
	t.Helper()
	d := policy.Decide(r.fleet, utc(r.now))
	if diff := cmp.Diff(r.want, outcomeOf(d)); diff != "" {
		t.Errorf("decision (-want +got):\n%s\n%s", diff, d)
	}
	checkStable(t, r.fleet, utc(r.now))
}

// outcome summarizes the starts and waits of a decision.
type outcome struct {
	// Intents has the form "c1=Run until 2026-12-05T05:00:00Z".
	Intents string
	// Waiting is the wave's reason, followed by its expiry or by "act" if action is required.
	Waiting string
	// Holds lists the waits of individual clusters in the same form.
	Holds   string
	Recheck string
}

func outcomeOf(d policy.Decision) outcome {
	var o outcome
	for _, change := range d.Intents {
		o.Intents = spaced(o.Intents, change.ID+"="+string(change.Intent))
		if !change.NotAfter.IsZero() {
			o.Intents += " until " + change.NotAfter.Format(time.RFC3339Nano)
		}
	}
	if d.Waiting != nil {
		o.Waiting = short(*d.Waiting)
	}
	for _, hold := range d.ClusterWaits {
		o.Holds = spaced(o.Holds, hold.ID+":"+short(hold.Waiting))
	}
	if !d.Recheck.IsZero() {
		o.Recheck = d.Recheck.Format(time.RFC3339Nano)
	}
	return o
}

func short(w policy.Waiting) string {
	switch {
	case w.RequiresAction:
		return w.Reason + " act"
	case w.Until.IsZero():
		return w.Reason
	}
	return w.Reason + " until " + w.Until.Format(time.RFC3339Nano)
}

func spaced(text, more string) string {
	if text == "" {
		return more
	}
	return text + " " + more
}

// checkStable checks that the decision does not change before Recheck.
func checkStable(t interface {
	Helper()
	Fatalf(string, ...any)
}, f policy.Fleet, now time.Time,
) {
	t.Helper()
	d := policy.Decide(f, now)
	ahead := 400 * 24 * time.Hour
	if !d.Recheck.IsZero() {
		ahead = d.Recheck.Sub(now)
	}
	for _, later := range []time.Duration{1, ahead / 7, ahead / 2, ahead - time.Nanosecond} {
		if later <= 0 || later >= ahead {
			continue
		}
		if diff := cmp.Diff(d, policy.Decide(f, now.Add(later))); diff != "" {
			t.Fatalf("%s after %s, before %s, the decision is another (-first +later):\n%s", later, now, d.Recheck, diff)
		}
	}
}

// The required action of the halt has the advice.
func TestAHaltQuotesTheWholeFaultWithoutItsAdvice(t *testing.T) {
	f := build(fleet(1, 1), is(0, "Run Failed settled"))
	fault := "machine m has no Node, and " + strings.Repeat("a condition is long, ", 30) + "too"
	f.Clusters[0].Fault = fault
	f.Clusters[0].Message = fault + ". Correct it in the catalog"
	want := "canary a/ns/c0 failed: " + fault + "; 1 other cluster was not started"
	if diff := cmp.Diff(want, policy.Decide(f, noon).Message); diff != "" {
		t.Errorf("message (-want +got):\n%s", diff)
	}
}
