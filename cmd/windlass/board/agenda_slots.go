// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// A list of 500 next upgrades is unreadable, but most of them differ only in the cluster. This file groups them into slots.

const (
	// slotsInList and namesOnPage keep a page small for any fleet. A label selector shows what they omit.
	slotsInList = 12
	namesOnPage = 600
	// openNames is how many clusters of a slot are visible without opening it.
	openNames = 6
)

// slotKey is what the upgrades of a slot have in common.
type slotKey struct {
	Namespace, Policy, Rollout, Release string
	// Window is empty for clusters without a calendar, and in a list that covers several windows.
	Window string
	// Waits describes what could delay them.
	Waits                        string
	Started, Continues, Proposal bool
}

// slot is a line of the agenda.
type slot struct {
	slotKey
	// When is the period in which its clusters start.
	When     string
	Clusters int
	foldedList[slotCluster]
}

// slotCluster is a link to a cluster. Title has its path and its own expected start.
type slotCluster struct{ Name, Title, Link string }

// slotList has the slots in the order of their starts. Clusters includes the Omitted ones, whose slots did not fit.
type slotList struct {
	Slots             []slot
	Clusters, Omitted int
}

// slotter makes the lists of one page.
type slotter struct {
	// now is in the zone of the dashboard.
	now time.Time
	// upgrades counts those of all lists, which share namesOnPage.
	upgrades int
}

func newSlotter(now time.Time, upgrades int) slotter { return slotter{now, max(1, upgrades)} }

// withinDay has a slot for each window of one day.
func (s slotter) withinDay(upgrades []*next.Upgrade) slotList {
	return s.group(upgrades, true, func(t time.Time) string { return t.Format("15:04 MST") })
}

// byWindow has a slot for each window, on any day.
func (s slotter) byWindow(upgrades []*next.Upgrade) slotList {
	return s.group(upgrades, true, func(t time.Time) string { return text.When(t, s.now) })
}

// byRelease ignores windows, and names only days.
func (s slotter) byRelease(upgrades []*next.Upgrade) slotList {
	return s.group(upgrades, false, func(t time.Time) string { return text.Day(t, s.now) })
}

func (s slotter) group(upgrades []*next.Upgrade, byWindow bool, format func(time.Time) string) slotList {
	byStart := func(a, b *next.Upgrade) int {
		return cmp.Or(
			policy.CompareBools(b.Started, a.Started), policy.CompareBools(a.Expected.IsZero(), b.Expected.IsZero()),
			a.Expected.Compare(b.Expected), a.NotBefore.Compare(b.NotBefore),
		)
	}
	var order []slotKey
	members := map[slotKey][]*next.Upgrade{}
	for _, u := range slices.SortedStableFunc(slices.Values(upgrades), byStart) {
		key := slotKey{
			Namespace: u.Namespace, Policy: u.Policy, Rollout: u.Rollout, Release: u.Release, Waits: u.Waits(),
			Started: u.Started, Continues: u.Continues, Proposal: u.Proposal,
		}
		if byWindow {
			key.Window = windowOf(u, s.now)
		}
		if members[key] == nil {
			order = append(order, key)
		}
		members[key] = append(members[key], u)
	}
	list := slotList{Clusters: len(upgrades), Omitted: len(upgrades)}
	for _, key := range first(order, slotsInList).List {
		list.Slots = append(list.Slots, s.slot(key, members[key], format))
		list.Omitted -= len(members[key])
	}
	return list
}

// windowDay matches a day in Upgrade.Window, whose form programs read.
var windowDay = regexp.MustCompile(`\w{3} \d{4}-\d\d-\d\d`)

// windowOf returns the window of an upgrade in the zone of its calendar, with its days as people read them.
func windowOf(u *next.Upgrade, now time.Time) string {
	return windowDay.ReplaceAllStringFunc(u.Window, func(match string) string {
		day, err := time.Parse("Mon "+time.DateOnly, match)
		if err != nil {
			return match
		}
		return text.Day(day, now)
	})
}

// slot describes upgrades that are sorted by their starts.
func (s slotter) slot(key slotKey, upgrades []*next.Upgrade, format func(time.Time) string) slot {
	named := convert(first(upgrades, max(1, len(upgrades)*namesOnPage/s.upgrades)), func(u *next.Upgrade) slotCluster {
		return slotCluster{path.Base(u.Cluster), u.Cluster + ": " + u.Brief(s.now), clusterLink(u.Namespace, u.Cluster)}
	})
	return slot{key, s.period(upgrades, format), len(upgrades), fold(named, openNames)}
}

// period describes the starts of sorted upgrades. Without an estimate, it has the earliest start that the hub has promised.
func (s slotter) period(upgrades []*next.Upgrade, format func(time.Time) string) string {
	earliest, latest, zone := upgrades[0], upgrades[len(upgrades)-1], s.now.Location()
	switch {
	case earliest.Started:
		return "In progress"
	case earliest.Expected.IsZero() && earliest.NotBefore.After(s.now):
		return "Not before " + text.When(earliest.NotBefore.In(zone), s.now)
	case earliest.Expected.IsZero():
		return "No date"
	}
	from := format(earliest.Expected.In(zone))
	if latest.Expected.IsZero() {
		return from + " or later"
	}
	if to := format(latest.Expected.In(zone)); to != from {
		return strings.TrimSuffix(from, latest.Expected.In(zone).Format(" MST")) + " to " + to
	}
	return from
}
