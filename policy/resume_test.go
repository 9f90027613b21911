// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"fmt"
	"testing"
	"time"
)

// resumeFleet returns one of all combinations of the states and waves of three clusters.
func resumeFleet(n int, ended time.Time) (f Fleet, exists bool) {
	draw := func(choices int) int {
		choice := n % choices
		n /= choices
		return choice
	}
	states := []Cluster{
		{Phase: Pending},
		{Phase: Deferred, Since: ended},
		{Phase: Succeeded, EndedAt: ended, Changed: true},
		{Phase: Failed, EndedAt: ended, Changed: true},
		{Phase: Skipped, EndedAt: ended, Changed: true, Skip: true},
		{Phase: Removed, EndedAt: ended},
	}
	f = Fleet{
		Committed: true, Recovers: draw(2) == 1, HasCanaries: true, Trials: Trials{Enabled: true},
		Members: map[string]Member{"": {Ready: true, Upgrade: true}},
		Waves:   []Wave{{Name: "canaries", Canary: true}, {Name: "early"}, {Name: "late"}, {Name: "catch-up", CatchUp: true}},
	}
	for i := range 3 {
		c := states[draw(len(states))]
		c.Wave = draw(i + 1)
		c.ID = fmt.Sprint(i, c.Phase, c.Wave)
		c.Path = c.ID
		f.Waves[c.Wave].Planned++
		f.Clusters = append(f.Clusters, c)
	}
	return f, n == 0
}

func TestAnAcceptedResumeEndsTheHalt(t *testing.T) {
	now := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	for n := 0; ; n++ {
		f, exists := resumeFleet(n, now.Add(-time.Minute))
		if !exists {
			return
		}
		if o := Act(f, Action{Verb: VerbResume}, now); o.Refused {
			if f.Clusters[0].Skip && f.Waves[0].Planned == 1 && f.Clusters[1].pending() && f.Clusters[2].pending() {
				t.Errorf("the rollout cannot continue after its canary was skipped: %s", o.Message)
			}
			continue
		}
		f.ResumedAt = now
		if d := Decide(f, now); d.Phase == PhaseHalted {
			t.Errorf("%s, %s, %s: %s", f.Clusters[0].ID, f.Clusters[1].ID, f.Clusters[2].ID, d.Message)
		}
	}
}
