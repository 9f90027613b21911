// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/history"
	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/status"
)

// rolloutEntries is how many entries a list on the page of a rollout has.
const rolloutEntries = 8

// rolloutView is the page of one rollout.
type rolloutView struct {
	*show.Rollout

	// Commands are the steps that apply in the current phase.
	Commands  []advice.Step
	Problems  truncatedList[problem]
	Proposals truncatedList[show.Proposal]
	Pipeline  []gatedWave
	Map       tileMap
	Chart     chart
	Timeline  timeline
	// Unfinished are the clusters that are in progress or next. All leads to the table of all.
	Unfinished clusterTable
	All        string
	// Earlier are the names of the other rollouts of the policy that have a record.
	Earlier truncatedList[string]
	Unread  unread
	Freezes []*status.Freeze
	// HasPolicy is false once that is deleted.
	HasPolicy bool
}

func (b *board) rolloutPage(r *http.Request, s *hubView) (string, any, error) {
	ro, err := s.rollout(r.PathValue("namespace"), r.PathValue("name"))
	if err != nil {
		return "", nil, err
	}
	clusters, q, p := s.fleet().in(ro), url.Values{"rollout": {ro.Namespace + "/" + ro.Name}}, s.Policy(ro.Namespace, ro.Policy)
	troubled := slices.DeleteFunc(slices.Clone(clusters), func(c *cluster) bool { return !c.hasProblem() })
	proposals := slices.DeleteFunc(slices.Clone(s.report.Proposals), func(x show.Proposal) bool { return x.Namespace != ro.Namespace || x.Rollout != ro.Name })
	page := rolloutView{
		Rollout: ro, HasPolicy: p != nil, Commands: s.stepsFor(ro), Problems: convert(first(troubled, rolloutEntries), s.problemWithSteps),
		Proposals: first(proposals, pageSize), Map: newTileMap(wavesOf(ro, clusters), byStage, q), Unfinished: plainTable(unfinished(clusters)),
		All: link("/clusters", q, "sort", "progress"), Unread: s.ReadErrors(),
	}
	if ro.EndedAt == nil {
		page.Freezes = s.freezesOf(p)
	}
	page.Pipeline, err = s.gatedPipeline(r.Context(), ro)
	page.Unread.add(err)
	page.Timeline, page.Chart = b.timelineAndChart(ro, s.Fleet(ro.Object), s.UpgradesIn(ro.Object))
	records, err := history.Rollouts(r.Context(), s.hub, ro.Namespace, ro.Policy)
	page.Unread.add(err)
	page.Earlier = first(slices.DeleteFunc(records, func(other string) bool { return other == ro.Name }), pageSize)
	return ro.Name, page, nil
}

// hasForecast reports whether the stored predictions apply. They take approvals for granted, but pass no rejection.
func hasForecast(ro *show.Rollout) bool {
	return !ro.IsOver() && !slices.ContainsFunc(ro.Object.Status.Waves, func(w fleetv1.WaveStatus) bool { return len(w.Rejections) > 0 })
}

// problemWithSteps describes a cluster that has failed or requires action.
func (s *hubView) problemWithSteps(c *cluster) problem {
	p := problemOf(c)
	p.Next = withoutDryRun(advice.ForCluster(s.State, c.Rollout.Object, s.upgradeOf(c.Rollout, c.Name), s.report.Time.Time))
	return p
}

// unfinished returns the clusters that are in progress, and then those that wait.
func unfinished(clusters []*cluster) []*cluster {
	open := slices.DeleteFunc(slices.Clone(clusters), func(c *cluster) bool { return !c.Stage().IsPlanned() })
	slices.SortStableFunc(open, compareStages)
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
	if err := record.TextIn(&text, b.Zone); err != nil {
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
