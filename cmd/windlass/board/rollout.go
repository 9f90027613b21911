// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"net/http"
	"net/url"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/history"
	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/status"
)

// rolloutEntries is how many entries a list on the page of a rollout has.
const rolloutEntries = 8

// rolloutView is the page of one rollout.
type rolloutView struct {
	*show.Rollout

	ETA    *metav1.Time
	Shares []share
	// Commands are the steps that apply in the current phase.
	Commands  []advice.Step
	Problems  truncatedList[problem]
	Proposals truncatedList[proposal]
	Stages    []stage
	Map       tileMap
	Chart     chart
	Timeline  timeline
	// Unfinished are the clusters that are in progress or next. All leads to the table of all.
	Unfinished clusterTable
	All        string
	// Earlier are the names of the other rollouts of the policy that have a record.
	Earlier   truncatedList[string]
	HasRecord bool
	Unread    unread
	Freezes   []*status.Freeze
	// HasPolicy is false once that is deleted.
	HasPolicy bool
}

func (b *board) rolloutPage(r *http.Request, s *hubView) (string, any, error) {
	ro, reported, err := s.rollout(r.PathValue("namespace"), r.PathValue("name"))
	if err != nil {
		return "", nil, err
	}
	clusters, q := s.fleet().in(reported), url.Values{"rollout": {ro.Namespace + "/" + ro.Name}}
	page := rolloutView{
		HasPolicy: s.Policy(ro.Namespace, ro.Spec.Policy.Name) != nil,
		Rollout:   reported, Shares: progressBar(clusters), Commands: s.stepsFor(reported), Problems: s.problemsOf(clusters), Unread: s.ReadErrors(),
		Map: newTileMap(wavesOf(reported, clusters), byProgress, q), Unfinished: s.plainTable(unfinished(clusters)),
		All: link("/clusters", q, "sort", "progress"), HasRecord: ro.Status.EndedAt != nil && s.simulated == nil,
	}
	if hasForecast(ro) && reported.Upgrades.Done < reported.Upgrades.Total { // The forecast does not include the last soak.
		page.ETA = ro.Status.ETA
	}
	if ro.Status.EndedAt == nil {
		page.Freezes = s.freezesOf(s.Policy(ro.Namespace, ro.Spec.Policy.Name))
	}
	f := s.Fleet(ro)
	results, err := checkResults(r.Context(), s, ro)
	page.Unread.add(err)
	page.Proposals = s.proposals(reported, pageSize)
	page.Stages = stagesOf(ro, reported, clusters)
	addGates(page.Stages, ro, results, b.Now())
	page.Timeline, page.Chart = b.timelineAndChart(ro, f, s.UpgradesIn(ro))
	records, err := history.Rollouts(r.Context(), s.hub, ro.Namespace, ro.Spec.Policy.Name)
	page.Unread.add(err)
	page.Earlier = first(slices.DeleteFunc(records, func(other string) bool { return other == ro.Name }), pageSize)
	return ro.Name, page, nil
}

// hasForecast reports whether predictions apply. A halted rollout has none.
func hasForecast(ro *fleetv1.Rollout) bool {
	return ro.Status.EndedAt == nil && ro.Status.Phase != fleetv1.RolloutHalted && !outcome.Ended(ro.Status.Phase)
}

// problemsOf returns the clusters that have failed or require action, with their next steps.
func (s *hubView) problemsOf(clusters []*cluster) truncatedList[problem] {
	shown := first(slices.DeleteFunc(slices.Clone(clusters), func(c *cluster) bool { return c.Progress != progressFailed && c.Progress != progressAction }), rolloutEntries)
	problems := truncatedList[problem]{More: shown.More}
	for _, c := range shown.List {
		p := problemOf(c)
		p.Next = withoutDryRun(advice.ForCluster(s.State, s.Rollout(c.Namespace, c.Rollout.Name), s.upgradeOf(c), s.report.Time.Time))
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

// stepsFor returns the steps that a stopped rollout requires, and the optional ones that it accepts now.
func (s *hubView) stepsFor(ro *show.Rollout) (steps []advice.Step) {
	if ro.Phase == string(fleetv1.RolloutCancelled) {
		return s.accepted(ro.Namespace, advice.Step{Verb: "restart", Args: []string{ro.Name}})
	}
	if len(ro.Required) > 0 && ro.Why.Until == fleetv1.UntilAct && ro.EndedAt == nil {
		steps = slices.Clone(withoutDryRun(ro.Required[0].Steps))
	}
	if ro.EndedAt != nil || ro.IsOver() && len(steps) > 0 {
		return steps
	}
	of := func(verb string) advice.Step { return advice.Step{Verb: verb, Args: []string{ro.Name}} }
	optional := []advice.Step{of("promote"), {Verb: "freeze", Flags: []string{"--policy=" + ro.Policy}}, of("cancel")}
	if ro.Phase == string(fleetv1.RolloutAwaitingApproval) {
		optional = slices.Insert(optional, 0, of("reject"))
	}
	return append(steps, slices.DeleteFunc(s.accepted(ro.Namespace, optional...), func(o advice.Step) bool {
		return slices.ContainsFunc(steps, func(required advice.Step) bool { return required.Verb == o.Verb })
	})...)
}

// recordPage shows the audit record of a rollout that has ended.
func (b *board) recordPage(r *http.Request, s *hubView) (string, any, error) {
	name := r.PathValue("name")
	if s.simulated != nil {
		return "", nil, notFound("A simulation has no records.")
	}
	record, err := history.LoadRollout(r.Context(), s.hub, r.PathValue("namespace"), name)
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
