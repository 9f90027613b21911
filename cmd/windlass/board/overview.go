// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/report"
	"github.com/windlass-dev/windlass/fleet/advice"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// overviewEntries is how many entries a list on the overview has, so that the map stays in view.
const overviewEntries = 3

// overview is the first page.
type overview struct {
	// Headline has the broken clusters, the blocked releases and the active Freezes. Scheduled are the Freezes that have not started.
	Headline  []string
	Scheduled []status.Freeze
	Expedited []string
	Figures   figures
	Actions   truncatedList[requiredAction]
	// Rollouts have not ended.
	Rollouts, Ended truncatedList[rolloutSummary]
	Next            truncatedList[nextVersion]
	Proposals       truncatedList[proposal]
	Map             tileMap
	Fields          []field
	ByVersion       bool
	// Unread lists why the figures may be incomplete.
	Unread unread
}

// figures holds the totals at the top of the overview.
type figures struct {
	totals
	// WithDates counts the clusters whose end of life is known.
	NearEndOfLife, PastEndOfLife, WithDates, WithoutDates int
	// Lag is the longest of any cluster.
	Lag               lag
	Rollouts, Actions int
}

// totals gives templates the figures of the fleet by name.
type totals status.Totals

// Count returns a figure. A template that names an unknown one fails.
func (t totals) Count(figure status.Figure) (int, error) {
	n, found := t[figure]
	if !found {
		return 0, fmt.Errorf("unknown figure %q", figure)
	}
	return n, nil
}

func (b *board) overviewPage(r *http.Request, s *hubView) (string, any, error) {
	q, f := r.URL.Query(), s.fleet()
	groups, err := s.groups(q.Get("group"))
	colour, colourErr := oneOf(q, "color", []string{"state", "version"})
	if err = cmp.Or(err, colourErr); err != nil {
		return "", nil, err
	}
	running, ended := s.rolloutsByEnd()
	needs := first(s.report.Required, overviewEntries)
	page := overview{
		Figures: figuresOf(s), Actions: truncatedList[requiredAction]{s.requiredActions(needs.List, 2), needs.More}, ByVersion: colour == "version",
		Rollouts: s.summaries(running, overviewEntries), Ended: s.summaries(ended, max(1, overviewEntries-len(running))),
		Next:      first(slices.DeleteFunc(s.nextVersions(), nextVersion.isNone), overviewEntries),
		Expedited: first(s.report.Expedited(), overviewEntries).List,
		Proposals: s.proposals(nil, 2*overviewEntries),
		Fields: []field{
			f.groupField(q.Get("group"), true),
			newField("color", "Color by", strings.TrimPrefix(colour, "state"), []option{{Label: "State"}, {Value: "version", Label: "Version"}}),
		},
	}
	page.Headline = s.report.Headline(func(t time.Time) string { return t.UTC().Format(time.RFC3339) })
	page.Scheduled = first(slices.DeleteFunc(slices.Clone(s.report.Freezes), func(f status.Freeze) bool { return f.Active }), overviewEntries).List
	of := byState
	if page.Figures.Rollouts = len(running); page.ByVersion {
		of = f.byVersion()
	}
	page.Map, page.Unread = newTileMap(groups, of, nil), s.ReadErrors()
	catalogs := slices.DeleteFunc(slices.Clone(s.report.Required), func(item advice.Item) bool { return item.Kind != "VersionCatalog" })
	for _, c := range first(catalogs, overviewEntries).List {
		page.Unread = append(page.Unread, "VersionCatalog "+s.Qualify(c.Namespace, c.Name)+" is out of date, so newer releases may exist. See Versions.")
	}
	return "Overview", page, nil
}

func figuresOf(s *hubView) figures {
	f := figures{totals: totals(s.report.Totals), Actions: len(s.report.Required)}
	count := func(n *int, is bool) {
		if is {
			*n++
		}
	}
	for _, c := range s.fleet().clusters {
		f.Lag = max(f.Lag, c.Lag())
		count(&f.WithDates, !c.Release.EndOfLife.IsZero())
		count(&f.WithoutDates, c.Release.EndOfLife.IsZero())
		count(&f.NearEndOfLife, c.NearEndOfLife)
		count(&f.PastEndOfLife, c.NearEndOfLife && c.Release.EndOfLife.Before(s.report.Time.Time))
	}
	return f
}

// requiredAction is an entry of the list of required actions.
type requiredAction struct {
	What string
	// Link leads to its rollout, if it has one.
	Link   string
	Causes truncatedList[problem]
	Next   []advice.Step
}

// problem is a failure or a wait in separate fields. Cluster is empty if it is not about one.
type problem struct {
	Cluster, Link, Machine string
	Why                    *report.Why
	// LastError is empty if the message contains it.
	LastError string
	Next      []advice.Step
	// Whole means that long messages are not cut.
	Whole bool
}

func problemOf(c *cluster) problem {
	last := text.Unrepeated(cmp.Or(c.Report.Why, &report.Why{}).Message, c.Report.LastError)
	return problem{Cluster: c.Path, Link: c.Link(), Machine: c.Report.Machine, Why: c.Report.Why, LastError: last}
}

// requiredActions converts advice items for display, and limits the number of causes of each.
func (s *hubView) requiredActions(needs []advice.Item, causes int) (all []requiredAction) {
	for _, n := range needs {
		a := requiredAction{What: n.What, Next: withoutDryRun(n.Steps)}
		if n.Kind == "Rollout" {
			a.Link = rolloutLink(n.Namespace, n.Name)
		}
		shown := first(n.Causes, causes)
		a.Causes.More = shown.More + n.More
		for _, cause := range shown.List {
			p := problem{Cluster: cause.Cluster, Why: (*report.Why)(cause.Why)}
			if c := s.fleet().byKey[clusterKey{n.Namespace, cause.Cluster}]; c != nil {
				if p.Link = c.Link(); c.Rollout != nil && c.Rollout.Name == n.Name {
					p.Machine = c.Report.Machine
				}
			}
			a.Causes.List = append(a.Causes.List, p)
		}
		all = append(all, s.withFailure(a, n))
	}
	return all
}

// withFailure adds the fields of the one failed cluster that has halted a rollout. They replace the message of the halt, which has the same facts.
func (s *hubView) withFailure(a requiredAction, n advice.Item) requiredAction {
	if len(n.Causes) != 1 || n.Causes[0].Cluster != "" || n.Causes[0].Why == nil ||
		!policy.ReasonIs(n.Causes[0].Why.Reason, policy.NamesFailure) {
		return a
	}
	_, ro, err := s.rollout(n.Namespace, n.Name)
	if err != nil {
		return a
	}
	if failed := slices.DeleteFunc(s.fleet().in(ro), func(c *cluster) bool { return c.Progress != stateFailed }); len(failed) == 1 {
		a.Causes.List = []problem{{Why: &report.Why{Reason: n.Causes[0].Why.Reason}}, problemOf(failed[0])}
	}
	return a
}

// withoutDryRun omits the review before an approval, which its dialog shows.
func withoutDryRun(steps []advice.Step) []advice.Step {
	if len(steps) > 1 && steps[0].Verb == "approve" {
		steps = slices.Clone(steps[1:])
		steps[0].When = "Review the wave. " + steps[0].When
	}
	return steps
}

// listPage is the page of all required actions, policies or Rollouts.
type listPage[T requiredAction | policyRow | *fleetv1.Rollout] struct {
	List  []T
	Pager pager
}

func (b *board) actionsPage(r *http.Request, s *hubView) (string, any, error) {
	const size, causes = 12, 5
	needs, p, err := paged(r, s.report.Required, size)
	return "Required actions", listPage[requiredAction]{s.requiredActions(needs, causes), p}, err
}

// rolloutSummary is a rollout in a list.
type rolloutSummary struct {
	*report.Rollout
	Label, Link string
	Shares      []share
	Stages      truncatedList[stage]
	Object      *fleetv1.Rollout
}

// expectedEnd returns the forecast of a rollout, unless that time has passed, as it has while only deferred clusters are left.
func (b *board) expectedEnd(eta *metav1.Time) *moment {
	if !fleetv1.Instant(eta).After(b.Now()) {
		return nil
	}
	return b.moment(eta.Time)
}

// rolloutsByEnd returns the current rollouts that have not ended, and the others with the latest first.
func (s *hubView) rolloutsByEnd() (running, ended []*report.Rollout) {
	for i := range s.report.Rollouts {
		if ro := &s.report.Rollouts[i]; ro.EndedAt == nil {
			running = append(running, ro)
		} else {
			ended = append(ended, ro)
		}
	}
	slices.SortStableFunc(ended, func(a, b *report.Rollout) int { return b.EndedAt.Compare(a.EndedAt.Time) })
	return running, ended
}

func (s *hubView) summaries(rollouts []*report.Rollout, most int) truncatedList[rolloutSummary] {
	shown := first(rollouts, most)
	all := truncatedList[rolloutSummary]{More: shown.More}
	for _, ro := range shown.List {
		object := s.Rollout(ro.Namespace, ro.Name)
		clusters := s.fleet().in(ro)
		all.List = append(all.List, rolloutSummary{
			Rollout: ro, Label: s.Qualify(ro.Namespace, ro.Policy), Link: rolloutLink(ro.Namespace, ro.Name), Object: object,
			Shares: progressBar(clusters), Stages: first(stagesOf(object, ro, clusters), 2*overviewEntries),
		})
	}
	return all
}

// progressBar counts the clusters of a plan by progress.
func progressBar(clusters []*cluster) []share {
	return slices.DeleteFunc(sharesOf(clusters, byProgress, nil), func(s share) bool { return s.value == string(stateIneligible) })
}

func (b *board) rolloutsPage(r *http.Request, s *hubView) (string, any, error) {
	all := slices.Clone(s.Rollouts)
	slices.SortFunc(all, func(a, b *fleetv1.Rollout) int {
		return cmp.Or(policy.CompareBools(a.Status.EndedAt != nil, b.Status.EndedAt != nil), b.CreationTimestamp.Compare(a.CreationTimestamp.Time), byName(a, b))
	})
	list, p, err := paged(r, all, pageSize)
	return "Rollouts", listPage[*fleetv1.Rollout]{list, p}, err
}
