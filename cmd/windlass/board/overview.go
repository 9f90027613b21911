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

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
)

// overviewEntries is how many entries a list on the overview has, so that the map stays in view.
const overviewEntries = 3

// overview is the first page.
type overview struct {
	Headline headline
	Figures  figures
	Actions  truncatedList[requiredAction]
	// Rollouts have not ended.
	Rollouts, Ended truncatedList[*show.Rollout]
	Next            truncatedList[nextVersion]
	// Commands freeze the fleet.
	Commands  []advice.Step
	Expedited []string
	Proposals truncatedList[show.Proposal]
	Map       tileMap
	Fields    []field
	ByVersion bool
	// Unread lists why the figures may be incomplete.
	Unread unread
}

// figures holds the numbers at the top of the overview.
type figures struct {
	totals
	// States add up to the fleet.
	States []share
	// NearEndOfLife includes PastEndOfLife.
	NearEndOfLife, PastEndOfLife int
	// Lag is the longest of any cluster.
	Lag time.Duration
}

// usualStates have a figure even if it is zero, so that a reader finds them in the same place every day.
var usualStates = []status.State{status.StateBroken, status.StateNeedsAction, status.StateUpgrading, status.StateWaiting, status.StateUpToDate}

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
	page := overview{
		Headline: headlineOf(&s.report), Figures: figuresOf(s), Actions: s.requiredActions(s.report.Required, overviewEntries, 2), ByVersion: colour == "version",
		Rollouts: first(running, overviewEntries), Ended: first(ended, max(1, overviewEntries-len(running))),
		Next:      first(slices.DeleteFunc(s.nextVersions(), nextVersion.isNone), overviewEntries),
		Expedited: first(s.report.Expedited(), overviewEntries).List,
		Proposals: first(s.report.Proposals, 2*overviewEntries),
		Fields: []field{
			f.groupField(q.Get("group"), true),
			newField("color", "Color by", strings.TrimPrefix(colour, "state"), []option{{Label: "State"}, {Value: "version", Label: "Version"}}),
		},
	}
	// A Freeze in the hub's own namespace applies to all others.
	if namespace := cmp.Or(s.Namespace, b.HubNamespace); len(f.clusters) > 0 {
		page.Commands = s.accepted(namespace, advice.Step{Verb: "freeze", Flags: []string{"--all"}})
	}
	of := byState
	if page.ByVersion {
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
	f := figures{totals: totals(s.report.Totals)}
	for _, state := range status.States {
		if s.report.States[state] > 0 || slices.Contains(usualStates, state) {
			f.States = append(f.States, share{stateCategory(state), s.report.States[state], link("/clusters", nil, "state", string(state))})
		}
	}
	for _, c := range s.fleet().clusters {
		f.Lag = max(f.Lag, c.Lag())
		if c.NearEndOfLife {
			f.NearEndOfLife++
		}
		if c.NearEndOfLife && c.Release.Compared.EndOfLife.Before(s.report.Time.Time) {
			f.PastEndOfLife++
		}
	}
	return f
}

// listPage is the page of all required actions, policies or Rollouts.
type listPage[T requiredAction | policyRow | *fleetv1.Rollout] struct {
	List  []T
	Pager pager
}

// expectedEnd returns the forecast of a rollout, which does not include the last soak. It is nil if that time has passed, as it has
// while only deferred clusters are left.
func (b *board) expectedEnd(ro *show.Rollout) *moment {
	eta := fleetv1.Instant(ro.Object.Status.ETA)
	if !hasForecast(ro) || ro.Upgrades.Done == ro.Upgrades.Total || !eta.After(b.Now()) {
		return nil
	}
	return b.moment(eta)
}

// rolloutsByEnd returns the current rollouts that have not ended, and the others with the latest first.
func (s *hubView) rolloutsByEnd() (running, ended []*show.Rollout) {
	for i := range s.report.Rollouts {
		if ro := &s.report.Rollouts[i]; ro.EndedAt == nil {
			running = append(running, ro)
		} else {
			ended = append(ended, ro)
		}
	}
	slices.SortStableFunc(ended, func(a, b *show.Rollout) int { return b.EndedAt.Compare(a.EndedAt.Time) })
	return running, ended
}

func (b *board) rolloutsPage(r *http.Request, s *hubView) (string, any, error) {
	all := slices.Clone(s.Rollouts)
	slices.SortFunc(all, func(a, b *fleetv1.Rollout) int {
		return cmp.Or(policy.CompareBools(a.Status.EndedAt != nil, b.Status.EndedAt != nil), b.CreationTimestamp.Compare(a.CreationTimestamp.Time), byName(a, b))
	})
	list, p, err := paged(r, all, pageSize)
	return "Rollouts", listPage[*fleetv1.Rollout]{list, p}, err
}
