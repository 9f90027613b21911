// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"net/http"
	"net/url"
	"slices"
	"sort"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy/text"
)

// agendaDays is the length of the agenda, including today.
const agendaDays = 14

// agenda is the page that answers what is upgraded in the next two weeks. Each cluster appears once, with its next upgrade.
type agenda struct {
	Search, Label string
	// Clusters counts those that match both, and Scheduled the part of them that Days has.
	Clusters, Scheduled int
	Days                []agendaDay
	// Freezes cover some of those clusters.
	Freezes   []*status.Freeze
	Approvals truncatedList[awaitedApproval]
	// Later are expected after the last day. Undated have no expected time.
	Later, Undated slotList
	Unread         unread
}

// agendaDay is one day in the zone of the dashboard.
type agendaDay struct {
	ID, Title, Weekday, Date string
	slotList
	// Frozen counts the clusters that a Freeze covers during a part of the day.
	Frozen int
}

func agendaPage(r *http.Request, s *hubView) (string, any, error) {
	if s.simulated != nil {
		return "", nil, notFound("A simulation has no agenda. The page of each rollout shows its forecast.")
	}
	q := r.URL.Query()
	page := agenda{Search: q.Get("search"), Label: q.Get("label"), Unread: s.ReadErrors()}
	selected, err := s.selectClusters(url.Values{"search": {page.Search}, "label": {page.Label}})
	var clusters []*status.Cluster
	var upgrades []*next.Upgrade
	for _, c := range selected {
		clusters = append(clusters, c.Cluster)
		if u := c.NextInList(); u != nil {
			upgrades = append(upgrades, u)
		}
	}
	page.Clusters = len(clusters)
	page.Approvals = first(s.awaitedApprovals(sets.New(clusters...)), pageSize)
	now := s.status.Time
	page.addUpgrades(upgrades, now)
	page.Freezes = freezesIn(s.status, clusters)
	page.countFrozen(clusters, now)
	return "Agenda", page, err
}

// startOfDay returns the midnight that is some days after that of a time, also across a change of daylight saving time.
func startOfDay(t time.Time, days int) time.Time {
	return time.Date(t.Year(), t.Month(), t.Day()+days, 0, 0, 0, 0, t.Location())
}

// addUpgrades creates the days. An upgrade that is in progress belongs to today.
func (a *agenda) addUpgrades(upgrades []*next.Upgrade, now time.Time) {
	var undated, later []*next.Upgrade
	byDay := make([][]*next.Upgrade, agendaDays)
	for _, u := range upgrades {
		switch i := sort.Search(agendaDays, func(day int) bool { return u.Expected.Before(startOfDay(now, day+1)) }); {
		case u.Expected.IsZero() && !u.Started:
			undated = append(undated, u)
		case i == agendaDays:
			later = append(later, u)
		default:
			byDay[i] = append(byDay[i], u)
			a.Scheduled++
		}
	}
	slots := newSlotter(now, len(upgrades))
	for i, ofDay := range byDay {
		start := startOfDay(now, i)
		day := agendaDay{
			ID: "day-" + start.Format(time.DateOnly), Title: text.Day(start, now), Weekday: start.Format("Mon"), Date: start.Format("2 Jan"),
			slotList: slots.withinDay(ofDay),
		}
		if i == 0 {
			day.Title = "Today, " + day.Title
			day.Weekday = "Today"
		}
		a.Days = append(a.Days, day)
	}
	a.Later = slots.byRelease(later)
	a.Undated = slots.byRelease(undated)
}

// countFrozen sets Frozen for each day.
func (a *agenda) countFrozen(clusters []*status.Cluster, now time.Time) {
	for i := range a.Days {
		start, end := startOfDay(now, i), startOfDay(now, i+1)
		applies := func(f *status.Freeze) bool {
			hasEnded := !f.Until.IsZero() && !f.Until.After(start)
			return !hasEnded && f.From.Before(end)
		}
		for _, c := range clusters {
			if slices.ContainsFunc(c.Progress.Freezes, applies) {
				a.Days[i].Frozen++
			}
		}
	}
}
