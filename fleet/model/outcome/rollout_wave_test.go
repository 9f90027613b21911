// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
)

// early returns the status of the second wave after a decision.
func (c *rolloutHistory) early(n int, w policy.Wave, state policy.WaveState) fleetv1.WaveStatus {
	f := policy.Fleet{Waves: planned()}
	w.Name, w.Planned = "early", 3
	f.Waves[1] = w
	d := progressing()
	d.Waves[1] = state
	return c.decide(n, f, d).Waves[1]
}

func TestAWaveShowsTheLimitsThatApplyNow(t *testing.T) {
	got := newRolloutHistory().early(1, policy.Wave{MaxConcurrency: 7, MaxFailures: 3}, policy.WaveState{})
	if got.MaxConcurrency != 7 || got.MaxFailures != 3 || got.Planned != 3 {
		t.Errorf("%+v", got)
	}
}

func TestAWaveShowsRequiredAndGivenApprovals(t *testing.T) {
	var many []string
	for i := range 12 {
		many = append(many, fmt.Sprint("jane", i))
	}
	for name, c := range map[string]struct {
		state policy.WaveState
		want  *fleetv1.WaveApprovals
	}{
		"it needs none": {policy.WaveState{ApprovedBy: []string{"jane"}}, nil},
		"it needs two":  {policy.WaveState{Approvals: 2}, &fleetv1.WaveApprovals{Needed: 2}},
		"names, at most ten": {
			policy.WaveState{Approvals: 2, Approved: 12, ApprovedBy: many},
			&fleetv1.WaveApprovals{Needed: 2, Given: 12, By: many[:10]},
		},
	} {
		if diff := cmp.Diff(c.want, newRolloutHistory().early(1, policy.Wave{}, c.state).Approvals); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestAClosedWaveKeepsItsApprovers(t *testing.T) {
	for _, closed := range []bool{false, true} {
		c := newRolloutHistory()
		c.early(1, policy.Wave{}, policy.WaveState{Approvals: 1, Approved: 1, ApprovedBy: []string{"jane"}})
		want := &fleetv1.WaveApprovals{Needed: 1}
		if closed {
			want.Given, want.By = 1, []string{"jane"}
		}
		withdrawn := c.early(2, policy.Wave{}, policy.WaveState{Approvals: 1, Closed: closed})
		if diff := cmp.Diff(want, withdrawn.Approvals); diff != "" {
			t.Errorf("closed: %t (-want +got):\n%s", closed, diff)
		}
	}
}

// A management cluster raises minApprovals after the wave was closed.
func TestAClosedWaveShowsApprovalsThatItsDeferredClustersNeed(t *testing.T) {
	c := newRolloutHistory()
	c.early(1, policy.Wave{}, policy.WaveState{Approvals: 1, Approved: 1, ApprovedBy: []string{"jane"}, Closed: true})
	for minute, by := range [][]string{{"jane"}, {"jane", "joe"}} {
		want := &fleetv1.WaveApprovals{Needed: 2, Given: int32(len(by)), By: by}
		got := c.early(2+minute, policy.Wave{}, policy.WaveState{Approvals: 2, Approved: len(by), ApprovedBy: by, Closed: true})
		if diff := cmp.Diff(want, got.Approvals); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
	}
}

func TestAStoredSoakNeverEndsEarly(t *testing.T) {
	const part = 300 * time.Millisecond
	got := newRolloutHistory().early(1, policy.Wave{}, policy.WaveState{
		SoakClock: policy.Clock{Elapsed: time.Minute + part, Since: minute(5).Add(part)}, SoakUntil: minute(9).Add(part),
	}).Soak
	second := func(n int) *fleetv1.WaveSoak {
		next := func(n int) *metav1.Time { return new(metav1.NewTime(minute(n).Add(time.Second))) }
		return &fleetv1.WaveSoak{ElapsedSeconds: 60, Since: next(n), Until: next(9)}
	}
	if diff := cmp.Diff(second(5), got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if soak := newRolloutHistory().early(1, policy.Wave{Soak: time.Hour}, policy.WaveState{}).Soak; soak != nil {
		t.Errorf("before it begins: %+v", soak)
	}
}

func TestADeadlineCountsWhileWorkIsAllowed(t *testing.T) {
	c := newRolloutHistory()
	var stored policy.Clock
	step := func(n int, works bool) *fleetv1.WaveDeadline {
		state := policy.WaveState{DeadlineRuns: works}
		if works {
			state.DeadlineAt = minute(60)
		}
		d := c.early(n, policy.Wave{Deadline: time.Hour, DeadlineClock: stored}, state).Deadline
		if stored = (policy.Clock{}); d != nil {
			stored.Elapsed = time.Duration(d.ElapsedSeconds) * time.Second
			if d.Since != nil {
				stored.Since = d.Since.Time
			}
		}
		return d
	}
	for _, s := range []struct {
		minute int
		works  bool
		want   *fleetv1.WaveDeadline
	}{
		{0, false, nil},
		{1, true, &fleetv1.WaveDeadline{Since: at(1), At: at(60)}},
		{5, true, &fleetv1.WaveDeadline{Since: at(1), At: at(60)}},
		{7, false, &fleetv1.WaveDeadline{ElapsedSeconds: 360}},
		{20, false, &fleetv1.WaveDeadline{ElapsedSeconds: 360}},
		{30, true, &fleetv1.WaveDeadline{ElapsedSeconds: 360, Since: at(30), At: at(60)}},
		{31, false, &fleetv1.WaveDeadline{ElapsedSeconds: 420}},
	} {
		if diff := cmp.Diff(s.want, step(s.minute, s.works)); diff != "" {
			t.Errorf("minute %d (-want +got):\n%s", s.minute, diff)
		}
	}
	if d := newRolloutHistory().early(1, policy.Wave{}, policy.WaveState{DeadlineRuns: true}).Deadline; d != nil {
		t.Errorf("without a deadline: %+v", d)
	}
}

// The time stays the same, even if a cluster returns later.
func TestAWaveIsClosedOnce(t *testing.T) {
	c := newRolloutHistory()
	before := *c.ro.Status.DeepCopy()
	if got := c.early(1, policy.Wave{}, policy.WaveState{}); got.ClosedAt != nil || outcome.Closes(before, c.ro.Status) {
		t.Errorf("closed at %s", got.ClosedAt)
	}
	if got := c.early(2, policy.Wave{}, policy.WaveState{Closed: true}); !got.ClosedAt.Equal(at(2)) || !outcome.Closes(before, c.ro.Status) {
		t.Errorf("closed at %s", got.ClosedAt)
	}
	before = *c.ro.Status.DeepCopy()
	for n, closed := range map[int]bool{3: true, 4: false} {
		if got := c.early(n, policy.Wave{}, policy.WaveState{Closed: closed}); !got.ClosedAt.Equal(at(2)) || outcome.Closes(before, c.ro.Status) {
			t.Errorf("minute %d: closed at %s", n, got.ClosedAt)
		}
	}
}

func TestAnEmptyCatchUpWaveIsHidden(t *testing.T) {
	c := newRolloutHistory()
	decide := func(n int, state policy.WaveState) fleetv1.RolloutStatus {
		d := progressing()
		state.Name = "catch-up"
		d.Waves = append(d.Waves, state)
		return c.decide(n, policy.Fleet{}, d)
	}
	if s := decide(1, policy.WaveState{}); len(s.Waves) != 2 || s.Total != 4 {
		t.Errorf("at first: %d waves, total %d", len(s.Waves), s.Total)
	}
	s := decide(2, policy.WaveState{Phase: policy.WaveProgressing, Succeeded: 1})
	want := fleetv1.WaveStatus{
		Name: "catch-up", Phase: fleetv1.WaveProgressing, Succeeded: 1, MaxConcurrency: 2, MaxFailures: 1, StartedAt: at(2),
	}
	if len(s.Waves) != 3 {
		t.Fatalf("%d waves", len(s.Waves))
	}
	if diff := cmp.Diff(want, s.Waves[2]); diff != "" || s.Progress != "2/4" || s.Plan.Total != 4 {
		t.Errorf("%s of %d planned (-want +got):\n%s", s.Progress, s.Plan.Total, diff)
	}
	if s = decide(3, policy.WaveState{}); len(s.Waves) != 3 {
		t.Error("it is gone again")
	}
}

// At most twenty are listed (invariant "Bounded objects and writes").
func TestDeferredClustersAreListed(t *testing.T) {
	var f policy.Fleet
	for i := range 30 {
		f.Clusters = append(f.Clusters, policy.Cluster{
			ID: fmt.Sprint("id", i), Path: fmt.Sprintf("c-%02d", i), Phase: policy.Deferred, Reason: policy.ReasonMemberUnreachable,
		})
	}
	f.Clusters[0].Phase = policy.Pending
	f.Clusters[2].Path, f.Clusters[3].Reason = "c-01", ""
	d := progressing()
	d.ClusterWaits = []policy.ClusterWait{{ID: "id1", Waiting: policy.Waiting{Until: minute(7)}}}
	got := newRolloutHistory().decide(1, f, d).DeferredClusters
	if len(got) != fleetv1.MaxDeferred {
		t.Fatalf("%d are listed", len(got))
	}
	want := []fleetv1.DeferredCluster{
		{Name: "c-01", Reason: "MemberUnreachable", Until: at(7)}, {Name: "c-03", Reason: "Deferred"}, {Name: "c-04", Reason: "MemberUnreachable"},
	}
	if diff := cmp.Diff(want, got[:3]); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestEventsDescribeMissedWindowsAndRemovedCalendars(t *testing.T) {
	missed := outcome.WindowMissed(policy.Missed{
		Reason: policy.ReasonHubDown, Message: strings.Repeat("m", 2000),
	})
	if missed.Type != "Warning" || missed.What != "WindowMissed" || missed.Action != policy.ReasonHubDown || len([]rune(missed.Message)) > 1024 ||
		!strings.HasPrefix(missed.Message, "mmm") {
		t.Errorf("%+v", missed)
	}
	if free := outcome.AnyTime(2); free.What != "AnyTime" || free.Action == "" || !strings.Contains(free.Message, "2 pending clusters") {
		t.Errorf("%+v", free)
	}
}

func TestDeferredClustersOfAClosedWaveCountOnce(t *testing.T) {
	d := progressing()
	d.Waves[1] = policy.WaveState{Name: "early", Phase: policy.WaveSucceeded, Planned: 3, Succeeded: 1, Deferred: 2, Closed: true}
	d.Waves = append(d.Waves, policy.WaveState{Name: "catch-up", Phase: policy.WaveProgressing, Active: 1, Deferred: 1})
	got := newRolloutHistory().decide(1, policy.Fleet{}, d)
	if got.Deferred != 1 || got.Waves[1].Deferred != 2 {
		t.Errorf("%d of the rollout are put off, %d of the wave were", got.Deferred, got.Waves[1].Deferred)
	}
}

func TestAHaltDoesNotStartTheWave(t *testing.T) {
	d := progressing()
	d.Phase, d.Waves[1] = policy.PhaseHalted, policy.WaveState{Name: "early", Phase: policy.WaveHalted, Planned: 3, Pending: 3}
	if got := newRolloutHistory().decide(1, policy.Fleet{}, d).Waves[1]; got.StartedAt != nil {
		t.Errorf("began at %s", got.StartedAt)
	}
}

func TestWaveKeepsTheSoakThatItHad(t *testing.T) {
	at := metav1.NewTime(time.Date(2027, 1, 4, 0, 0, 0, 0, time.UTC))
	for name, tc := range map[string]struct {
		closedAt *metav1.Time
		ends     bool
		want     time.Duration
	}{
		"an open wave follows an edit":        {want: 2 * time.Hour},
		"a closed wave ignores it":            {closedAt: &at, want: time.Hour},
		"so does a rollout that it has ended": {ends: true, want: time.Hour},
	} {
		t.Run(name, func(t *testing.T) {
			ro := &fleetv1.Rollout{}
			ro.Status.Waves = []fleetv1.WaveStatus{{Name: "eu", SoakSeconds: 3600, ClosedAt: tc.closedAt}}
			edited := policy.Fleet{Waves: []policy.Wave{{Name: "eu", Soak: 2 * time.Hour}}}
			got := outcome.Rollout(ro, edited, policy.Decision{Ended: tc.ends}, at.Time)
			if diff := cmp.Diff(tc.want, time.Duration(got.Waves[0].SoakSeconds)*time.Second); diff != "" {
				t.Error(diff)
			}
		})
	}
}
