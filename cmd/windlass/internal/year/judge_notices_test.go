// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"encoding/json"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// noticeJudge compares each start with the window that the Cluster showed a day before.
type noticeJudge struct {
	*fleet
	readAt time.Time
	shown  map[*cluster][]notice
	// hastened counts the starts that a person has caused within that day, and the others are kept or missed.
	kept, missed, hastened int
}

type notice struct {
	at       time.Time
	Expected string
}

// visit lets the hub announce before the clock jumps.
func (j *noticeJudge) visit() {
	isCurrent := j.readAt.After(j.movedAt) && j.Clock.Since(j.readAt) < time.Hour
	if isCurrent || j.isUpgrading() || j.Clock.Since(j.movedAt) < restTime {
		return
	}
	j.readAt = j.now()
	j.Hub.Stuck = nil
	j.Settle()
	for _, c := range j.existing(staging, production) {
		n := notice{at: j.now()}
		_ = json.Unmarshal([]byte(j.Object(mgmt, "Cluster", c.name).GetAnnotations()[fleetv1.NextUpgradeAnnotation]), &n) // There may be none.
		j.shown[c] = append(j.shown[c], n)
	}
}

// judgeStart is called when the first node of a cluster gets a release.
func (j *noticeJudge) judgeStart(c *cluster, r *release) {
	var shown notice
	for _, n := range j.shown[c] {
		if j.Clock.Since(n.at) >= day {
			shown = n
		}
	}
	const layout = "Mon 2006-01-02 15:04"
	opens, _ := time.ParseInLocation(layout, shown.Expected[:min(len(layout), len(shown.Expected))], j.zoneOf(c))
	switch {
	case (period{opens, opens.Add(6 * time.Hour)}).contains(j.now()):
		j.kept++
	case r.expedited.contains(j.now()), c.broken, j.Git.OnProposal != nil: // A repair is urgent too, and a reviewer merges at any time.
		j.hastened++
	default:
		j.missed++
		j.note("  %s starts %s, but showed %q a day before", c.name, r, shown.Expected)
	}
}

func (j *noticeJudge) finish() {
	j.t.Logf("%d of %d starts were in the announced window; %d others were expedited, repairs or merges", j.kept, j.kept+j.missed, j.hastened)
	if 100*j.kept < 95*(j.kept+j.missed) {
		j.t.Error("that is less than 95%")
	}
}
