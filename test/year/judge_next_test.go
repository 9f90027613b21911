// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/test/virtual"
)

// judgeStates requires one known state for each cluster, and the same sums in windlass status and the dashboard.
func (j *viewJudge) judgeStates(rows []clusterRow) {
	counted := map[status.State]int{}
	for _, row := range rows {
		counted[row.State]++
		if isBroken := j.cluster(path.Base(row.Cluster)).broken; !slices.Contains(status.States, row.State) || isBroken != (row.State == status.StateBroken) {
			j.object("%s has the state %q; its application is broken: %t", row.Cluster, row.State, isBroken)
		}
	}
	overview := j.dashboard.Text(j.t, "/")
	for state, n := range counted {
		if !hasFigure(overview, state.Label(), n) {
			j.object("the dashboard does not have %s %d:\n%s", state.Label(), n, overview)
		}
	}
	var summary struct{ States map[status.State]int }
	j.decode(&summary, "status")
	maps.DeleteFunc(summary.States, func(_ status.State, n int) bool { return n == 0 })
	if !maps.Equal(summary.States, counted) || len(rows) != len(j.existing(staging, production)) {
		j.object("windlass status has the states %v and windlass clusters %v, for %d clusters", summary.States, counted, len(j.existing(staging, production)))
	}
}

// judgeNextUpgrades compares the next upgrades of windlass clusters with those of the other views.
func (j *viewJudge) judgeNextUpgrades(rows []clusterRow) {
	var summary struct{ NextUpgrades []*next.Upgrade }
	j.decode(&summary, "status")
	inStatus, plans := map[string]*next.Upgrade{}, map[string]*forecast.SeriesSummary{}
	for _, u := range summary.NextUpgrades {
		inStatus[u.Cluster] = u
	}
	for _, row := range rows {
		var explained struct{ Next *next.Upgrade }
		j.decode(&explained, "explain", row.Cluster)
		for view, u := range map[string]*next.Upgrade{"status": inStatus[row.Cluster], "explain": explained.Next} {
			if nameOf(u) != nameOf(row.Next) {
				j.object("windlass %s has %s for %s, but windlass clusters has %s", view, nameOf(u), row.Cluster, nameOf(row.Next))
			}
		}
		if row.Next == nil {
			continue
		}
		if page := j.dashboard.Text(j.t, "/cluster/"+virtual.Namespace+"/"+row.Cluster); !strings.Contains(page, row.Next.Release) {
			j.object("the dashboard does not name %s for %s:\n%s", row.Next.Release, row.Cluster, page)
		}
		j.judgePlan(row.Next, plans)
		if created := j.cluster(path.Base(row.Cluster)).exists.from; j.minor.lasts.contains(created) && j.minor.lasts.contains(j.now()) {
			j.seenNew++
		}
	}
}

func nameOf(u *next.Upgrade) string {
	if u == nil {
		return "no upgrade"
	}
	return fmt.Sprintf("%s by %s at %s, after %q", u.Release, u.Policy, u.Expected, u.Delays)
}

// judgePlan requires that the plan of a policy has each upgrade of that policy that has a date. plans caches them by policy.
func (j *viewJudge) judgePlan(u *next.Upgrade, plans map[string]*forecast.SeriesSummary) {
	if u.Expected.IsZero() {
		return
	}
	if plans[u.Policy] == nil {
		plans[u.Policy] = &forecast.SeriesSummary{}
		j.decode(plans[u.Policy], "plan", u.Policy)
	}
	for _, step := range stepsWith(plans[u.Policy], u.Cluster) {
		if step.Policy == u.Policy && (strings.HasPrefix(u.Release+" ", step.Version+" ") || step.RollbackOf != "") {
			return
		}
	}
	j.object("windlass plan %s lacks %s for %s", u.Policy, u.Release, u.Cluster)
}

// stepsWith returns the rollouts of a plan that include a cluster.
func stepsWith(plan *forecast.SeriesSummary, cluster string) (steps []forecast.StepSummary) {
	includes := func(w forecast.PreviewWave) bool {
		return slices.ContainsFunc(w.Clusters, func(c forecast.PreviewCluster) bool { return c.Path == cluster })
	}
	for _, step := range plan.Steps {
		if slices.ContainsFunc(step.Plan.Waves, includes) {
			steps = append(steps, step)
		}
	}
	return steps
}
