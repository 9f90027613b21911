// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

// noticeJudge compares each start with the window or day that the Cluster showed a day before. With pull requests, the start is the proposal.
type noticeJudge struct {
	*fleet
	readAt time.Time
	shown  map[*cluster][]notice
	// proposed has the release of the last pull request of each cluster.
	proposed map[*cluster]*release
	// hastened and commanded count the unannounced starts that a person has caused within that day. The others are kept or missed.
	kept, missed, hastened, commanded int
}

type notice struct {
	announcement
	NotBefore, at time.Time
}

// announcement has the fields of the annotation that say when.
type announcement struct {
	Release, Expected string
	Proposal          bool
}

// visit lets the hub announce before the clock jumps.
func (j *noticeJudge) visit() {
	isCurrent := j.readAt.After(j.movedAt) && j.Clock.Since(j.readAt) < time.Hour
	if isCurrent || j.isUpgrading() || j.Clock.Since(j.movedAt) < restTime {
		return
	}
	j.readAt = j.now()
	j.announce()
	for _, c := range j.existing(staging, production) {
		n := notice{at: j.now()}
		_ = json.Unmarshal([]byte(j.Object(mgmt, "Cluster", c.name).GetAnnotations()[fleetv1.NextUpgradeAnnotation]), &n) // There may be none.
		j.shown[c] = append(j.shown[c], n)
		if n.Proposal {
			j.stopClockForProposal(n.NotBefore)
		}
	}
}

// stopClockForProposal keeps the clock from jumping past the times at which a pull request may become due. It otherwise stops only
// for windows, so the hub would propose up to a day later than a real one.
func (j *noticeJudge) stopClockForProposal(notBefore time.Time) {
	times := []time.Time{notBefore}
	for _, p := range virtual.List[*fleetv1.RolloutPolicy](j.Env) {
		for _, step := range p.Status.Steps {
			times = append(times, fleetv1.Instant(step.NotBefore))
		}
	}
	for _, ro := range virtual.List[*fleetv1.Rollout](j.Env) {
		if why := ro.Status.Waiting; why != nil && why.Reason == policy.ReasonCanaryDeferred { // Another cluster then takes its place.
			times = append(times, fleetv1.Instant(why.Until))
		}
	}
	for _, at := range times {
		if at.After(j.now()) && !slices.ContainsFunc(j.agenda, func(a appointment) bool { return a.at.Equal(at) }) {
			j.schedule(at.Sub(j.now()), func() {})
		}
	}
}

// judgeStart is called when the first node of a cluster gets a release. After a pull request, a reviewer has chosen that time.
func (j *noticeJudge) judgeStart(c *cluster, r *release) {
	if j.proposed[c] == r {
		return
	}
	j.count(c, r)
}

// judgeProposal is called when the hub pushes a branch.
func (j *noticeJudge) judgeProposal(b virtual.GitBranch) {
	c, file := j.cluster(b.Cluster), b.File(virtual.FileOf(b.Cluster))
	r := j.releases[slices.IndexFunc(j.releases, func(r *release) bool { return strings.Contains(file, strconv.Quote(r.id)) })]
	j.proposed[c] = r
	j.count(c, r)
}

// period returns the window that an announcement names, or the day of its pull request.
func (a announcement) period(zone *time.Location) period {
	if a.Proposal {
		starts, _ := time.Parse("Mon 2006-01-02 (UTC)", a.Expected)
		return period{starts, starts.Add(day)}
	}
	const layout = "Mon 2006-01-02 15:04"
	opens, _ := time.ParseInLocation(layout, a.Expected[:min(len(layout), len(a.Expected))], zone)
	return period{opens, opens.Add(6 * time.Hour)}
}

// shownADayAgo allows a minute for reading the annotation, since a pull request in staging follows its release by exactly a day (minAge).
func (j *noticeJudge) shownADayAgo(c *cluster) (shown notice) {
	for _, n := range j.shown[c] {
		if j.Clock.Since(n.at) >= day-time.Minute {
			shown = n
		}
	}
	return shown
}

func (j *noticeJudge) count(c *cluster, r *release) {
	shown := j.shownADayAgo(c)
	switch {
	case shown.period(j.zoneOf(c)).contains(j.now()):
		j.kept++
	case r.expedited.contains(j.now()), c.broken: // A repair is urgent too.
		j.hastened++
	case j.Clock.Since(j.clearedAt(c, r)) < day:
		j.commanded++
		j.note("  %s starts %s less than a day after the command for that", c.name, r)
	default:
		j.missed++
		j.note("  %s starts %s, but showed %+v a day before", c.name, r, shown.announcement)
	}
}

// clearedAt returns when a user has last let an upgrade to a release continue, by applying a policy or with an approval.
func (j *noticeJudge) clearedAt(c *cluster, r *release) (last time.Time) {
	if r.minor > c.oldest().minor {
		return j.minor.clearedAt
	}
	for _, given := range j.reviews {
		if strings.HasPrefix(given.rollout, c.tier+"-") && !given.unasked {
			last = given.at
		}
	}
	return last
}

func (j *noticeJudge) finish() {
	j.t.Logf("%d of %d starts were announced a day before; %d others were expedited or repairs, and %d followed an apply or an approval",
		j.kept, j.kept+j.missed, j.hastened, j.commanded)
	if 100*j.kept < 95*(j.kept+j.missed) {
		j.t.Error("that is less than 95%")
	}
}
