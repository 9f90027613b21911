// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/test/clitest"
)

const (
	// viewInterval is the least time between two samples. It shares no factor with a week, so they meet each phase of a release.
	viewInterval = 53 * time.Hour
	// noticeTime is how long the hub may take to see a release in the snap store, or a check that fails or passes.
	noticeTime = 2 * time.Hour
)

// viewJudge compares what each view says with the nodes, and with the other views.
type viewJudge struct {
	*fleet
	dashboard clitest.Dashboard
	sampledAt time.Time
	// seen counts the samples in which a figure was not zero, so that the test can tell that it has compared something.
	seen map[status.Figure]int
	// seenNew counts the samples with a next upgrade for a cluster that was created during the running minor upgrade.
	seenNew int
	// seenFailedRollouts counts the ended rollouts with a failure whose pages were compared.
	seenFailedRollouts int
	// seenConditions counts the samples of policies with each condition.
	seenConditions map[string]int
}

type clusterRow struct {
	status.Row
	Next *next.Upgrade
}

func newViewJudge(f *fleet) *viewJudge {
	return &viewJudge{fleet: f, dashboard: clitest.NewDashboard(f.Env), seen: map[status.Figure]int{}, seenConditions: map[string]int{}}
}

// visit takes a sample if one is due and the hub has settled. A broken cluster gets one each day.
func (j *viewJudge) visit() {
	interval := viewInterval
	if slices.ContainsFunc(j.existing(staging, production), func(c *cluster) bool { return c.broken }) {
		interval = day
	}
	isSettled := !j.isUpgrading() && j.Clock.Since(j.movedAt) >= noticeTime && j.Clock.Since(j.disturbedAt) >= noticeTime
	if !isSettled || j.Clock.Since(j.sampledAt) < interval {
		return
	}
	j.sampledAt = j.now()
	j.announce()

	var list struct {
		Totals   status.Totals
		Clusters []clusterRow
	}
	j.decode(&list, "clusters")
	want := status.Totals{status.FigureClusters: len(j.existing(staging, production))}
	for _, row := range list.Clusters {
		c := j.cluster(row.Cluster[strings.LastIndex(row.Cluster, "/")+1:])
		j.judgeRow(c, row, want)
		j.judgeAnnouncement(c, row.Next)
	}
	for _, figure := range []status.Figure{status.FigureClusters, status.FigureBehind, status.FigureBroken, status.FigureBlocked} {
		j.compare("windlass clusters", figure, list.Totals[figure], want[figure])
		j.seen[figure] += min(1, want[figure])
	}
	j.judgeTotals(list.Totals)
	j.judgeRollouts()
	j.judgeStates(list.Clusters)
	j.judgeConditions(list.Clusters)
	j.judgeNextUpgrades(list.Clusters)
}

func (j *viewJudge) decode(into any, args ...string) {
	if err := json.Unmarshal([]byte(j.mustExecute(append(args, "-o", "json")...).stdout), into); err != nil {
		j.fail("windlass %s: %v", args[0], err)
	}
}

// judgeRow compares a row with the nodes and the ledger, and adds the cluster to the figures that should count it.
func (j *viewJudge) judgeRow(c *cluster, row clusterRow, want status.Totals) {
	runs := c.oldest()
	isLater := func(r *release) bool {
		return r.minor == runs.minor && r.number > runs.number && r.patch >= runs.patch && !r.blocked.contains(j.now())
	}
	lacks := slices.ContainsFunc(j.releases, isLater)
	if c.newest().minor != runs.minor { // A stopped minor upgrade has left it between two minor versions, where either may have a release.
		lacks = !row.BehindSince.IsZero()
	}
	blocked := runs.blocked.contains(j.now()) || c.newest().blocked.contains(j.now())
	for figure, counts := range map[status.Figure]bool{status.FigureBehind: lacks, status.FigureBroken: c.broken, status.FigureBlocked: blocked} {
		if counts {
			want[figure]++
		}
	}
	const form = "version %s, behind %t, broken %t, blocked %t"
	got := fmt.Sprintf(form, row.Version, !row.BehindSince.IsZero(), row.Health == status.Broken, row.Blocked != "")
	if nodes := fmt.Sprintf(form, runs.version(), lacks, c.broken, blocked); got != nodes {
		j.object("windlass clusters has %s for %s, but its nodes have %s", got, c.name, nodes)
	}
}

func (j *viewJudge) judgeAnnouncement(c *cluster, u *next.Upgrade) {
	var announced struct{ Release string }
	if text := j.Object(mgmt, "Cluster", c.name).GetAnnotations()[fleetv1.NextUpgradeAnnotation]; text != "" {
		if err := json.Unmarshal([]byte(text), &announced); err != nil {
			j.fail("the announcement of %s: %v", c.name, err)
		}
	}
	if listed := ptr.Deref(u, next.Upgrade{}); !listed.Started && announced.Release != listed.Release {
		j.object("%s has the announcement %q, but windlass clusters lists %q", c.name, announced.Release, listed.Release)
	}
}

// judgeTotals compares the other views with the totals of windlass clusters.
func (j *viewJudge) judgeTotals(totals status.Totals) {
	metrics := clitest.Gauges(j.t, j.Env, "windlass_fleet_clusters")
	var summary, versions struct{ Totals status.Totals }
	j.decode(&summary, "status")
	j.decode(&versions, "versions")
	for figure, want := range totals {
		j.compare("windlass status", figure, summary.Totals[figure], want)
		j.compare("the metric", figure, metrics[string(figure)], want)
		if got, found := versions.Totals[figure]; found {
			j.compare("windlass versions", figure, got, want)
		}
	}

	var report struct{ Figures struct{ Open int } }
	j.decode(&report, "report", "--since=1d")
	behind := totals[status.FigureBehind]
	j.compare("windlass report", status.FigureBehind, report.Figures.Open, behind)
	outdated := ptr.Deref(j.policy(staging).Status.Outdated, 0) + ptr.Deref(j.policy(production).Status.Outdated, 0)
	j.compare("the column BEHIND", status.FigureBehind, int(outdated), behind)

	pages := j.dashboard.Text(j.t, "/") + j.dashboard.Text(j.t, "/fleet")
	for label, figure := range map[string]status.Figure{
		"Clusters that lack a patch": status.FigureBehind, "Upgrading": status.FigureUpgrading,
		"Healthy": status.FigureHealthy, "Broken": status.FigureBroken,
	} {
		if !hasFigure(pages, label, totals[figure]) {
			j.object("the dashboard does not have %s %d:\n%s", label, totals[figure], pages)
		}
	}
}

func hasFigure(page, label string, n int) bool {
	return regexp.MustCompile(fmt.Sprintf(`\n%s %d\b`, label, n)).MatchString(page)
}

func (j *viewJudge) compare(view string, figure status.Figure, got, want int) {
	if got != want {
		j.object("%s counts %d as %s, and not %d", view, got, figure, want)
	}
}
