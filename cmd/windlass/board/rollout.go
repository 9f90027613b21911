// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"net/http"
	"net/url"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/audit"
	"github.com/windlass-dev/windlass/cmd/windlass/report"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
)

// rolloutEntries is how many entries a list on the page of a rollout has.
const rolloutEntries = 8

// rollout is the page of one rollout.
type rollout struct {
	*report.Rollout

	ETA    *metav1.Time
	Shares []share
	// Commands are those that make sense now.
	Commands []string
	Problems few[problem]
	Stages   []stage
	Map      tileMap
	Chart    chart
	Timeline timeline
	// Unfinished are the clusters that are in progress or next. All leads to the table of all.
	Unfinished clusterTable
	All        string
	// Earlier are the names of the other rollouts of the policy that have a record.
	Earlier   few[string]
	HasRecord bool
	Unread    unread
}

func (b *board) rolloutPage(r *http.Request, s *snapshot) (string, any, error) {
	ro, reported, err := s.rollout(r.PathValue("namespace"), r.PathValue("name"))
	if err != nil {
		return "", nil, err
	}
	clusters, q := s.fleet().in(reported), url.Values{"rollout": {ro.Namespace + "/" + ro.Name}}
	page := rollout{
		Rollout: reported, Shares: progressBar(clusters), Commands: commandsFor(reported), Problems: problemsOf(clusters),
		Map: newTileMap(wavesOf(reported, clusters), byProgress, q), Unfinished: plainTable(unfinished(clusters)),
		All: link("/clusters", q, "sort", "progress"), HasRecord: ro.Status.EndedAt != nil && s.simulated == nil,
	}
	if hasForecast(ro) {
		page.ETA = ro.Status.ETA
	}
	h := observe.Hub{
		Rollout: ro, Policies: inNamespace(s.input.Policies, ro.Namespace), Upgrades: inNamespace(s.input.ClusterUpgrades, ro.Namespace),
		WorkloadClusters: inNamespace(s.input.WorkloadClusters, ro.Namespace), Members: map[string]*fleetv1.ManagementCluster{}, Compiled: &b.compiled,
		Catalogs: s.catalogs,
	}
	for _, mc := range inNamespace(s.input.ManagementClusters, ro.Namespace) {
		h.Members[mc.Name] = mc
	}
	h.Calendars, h.Freezes = b.schedules(r.Context(), s, ro.Namespace, &page.Unread)
	h.Relate()
	f := observe.Fleet(h)
	results, err := checkResults(r.Context(), s, ro)
	page.Unread.add(err)
	page.Stages = stagesOf(ro, reported, clusters)
	addGates(page.Stages, ro, f.Waves, results, b.Now())
	page.Timeline, page.Chart = b.course(ro, f, h.Upgrades)
	records, err := audit.Rollouts(r.Context(), s.hub, ro.Namespace, ro.Spec.Policy.Name)
	page.Unread.add(err)
	page.Earlier = first(slices.DeleteFunc(records, func(other string) bool { return other == ro.Name }), pageSize)
	return ro.Name, page, nil
}

// hasForecast reports whether predictions apply. A halted rollout has none.
func hasForecast(ro *fleetv1.Rollout) bool {
	return ro.Status.EndedAt == nil && !report.Over(string(ro.Status.Phase))
}

// problemsOf returns the clusters that have failed or require action, with their next steps.
func problemsOf(clusters []*cluster) few[problem] {
	shown := first(slices.DeleteFunc(slices.Clone(clusters), func(c *cluster) bool { return c.Progress != stateFailed && c.Progress != stateAction }), rolloutEntries)
	problems := few[problem]{More: shown.More}
	for _, c := range shown.List {
		p := problemOf(c)
		p.Next = withoutDryRun(report.WaysFor(*c.Rollout, *c.Report))
		problems.List = append(problems.List, p)
	}
	return problems
}

// unfinished returns the clusters that are in progress, and then those that wait.
func unfinished(clusters []*cluster) []*cluster {
	open := slices.DeleteFunc(slices.Clone(clusters), func(c *cluster) bool { return !c.Progress.planned() })
	slices.SortStableFunc(open, func(a, b *cluster) int { return a.Progress.rank() - b.Progress.rank() })
	return first(open, rolloutEntries).List
}

func command(namespace string, words ...string) string {
	return "windlass " + strings.Join(append(words, "-n", namespace), " ")
}

// commandsFor returns the commands that a rollout accepts now.
func commandsFor(ro *report.Rollout) (commands []string) {
	of := func(verb string) string { return command(ro.Namespace, verb, ro.Name) }
	switch {
	case ro.EndedAt != nil:
		return nil
	case ro.Phase == string(fleetv1.RolloutHalted):
		for _, way := range report.WaysOn(*ro) {
			commands = append(commands, way.Command)
		}
		return commands
	case ro.Phase == string(fleetv1.RolloutAwaitingApproval):
		commands = []string{of("approve"), of("reject")}
	case ro.Why.Reason == policy.ReasonSoaking, ro.Why.Reason == policy.ReasonSoakStopped, ro.Why.Reason == policy.ReasonSoakWaitsForCheck:
		commands = []string{of("promote")}
	}
	return append(commands, command(ro.Namespace, "freeze", "--policy="+ro.Policy), of("cancel"))
}

// recordPage shows the audit record of a rollout that has ended.
func (b *board) recordPage(r *http.Request, s *snapshot) (string, any, error) {
	name := r.PathValue("name")
	if s.simulated != nil {
		return "", nil, notFound("A simulation has no records.")
	}
	record, err := audit.Load(r.Context(), s.hub, r.PathValue("namespace"), name)
	if err != nil {
		return "", nil, err
	}
	var text strings.Builder
	if err := record.Text(&text); err != nil {
		return "", nil, err
	}
	const lines = 600
	shown, p, err := paged(r, slices.Collect(strings.Lines(text.String())), lines)
	return "Record of " + name, recordText{strings.Join(shown, ""), p}, err
}

// recordText is a page of a record.
type recordText struct {
	Text  string
	Pager pager
}
