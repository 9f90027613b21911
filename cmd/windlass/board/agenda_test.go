// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/fleet/view/status"
)

func TestTheAgendaGroupsUpgradesByDayAndWindow(t *testing.T) {
	at := func(cluster string, d time.Duration, window string) *next.Upgrade {
		return &next.Upgrade{Cluster: "m/shop/" + cluster, Release: "v1.33.9", Expected: noon.Add(d), Window: window}
	}
	const day = 24 * time.Hour
	upgrades := []*next.Upgrade{
		at("second", 15*time.Hour, "night"), at("first", 14*time.Hour, "night"), at("elsewhere", 20*time.Hour, "morning"),
		at("last", 13*day+11*time.Hour, ""), at("too-late", 13*day+12*time.Hour, ""),
		{Cluster: "m/shop/running", Started: true, Expected: noon.Add(-2 * day)},
		{Cluster: "m/shop/held", NotBefore: noon.Add(day), Delays: []string{"staging"}},
	}
	for name, c := range map[string]struct {
		zone *time.Location
		want []string
	}{
		"in UTC": {time.UTC, []string{
			"Today, Tue 1 Dec: In progress: running", "Wed 2 Dec: 02:00 to 03:00 UTC: first second", "Wed 2 Dec: 08:00 UTC: elsewhere",
			"Mon 14 Dec: 23:00 UTC: last", "later: Tue 15 Dec: too-late", "undated: Not before Wed 2 Dec 12:00 UTC: held",
		}},
		"in the zone of its reader": {time.FixedZone("EST", -5*3600), []string{
			"Today, Tue 1 Dec: In progress: running", "Today, Tue 1 Dec: 21:00 to 22:00 EST: first second", "Wed 2 Dec: 03:00 EST: elsewhere",
			"Mon 14 Dec: 18:00 to 19:00 EST: last too-late", "undated: Not before Wed 2 Dec 07:00 EST: held",
		}},
	} {
		t.Run(name, func(t *testing.T) {
			var a agenda
			a.addUpgrades(upgrades, noon.In(c.zone))
			var got []string
			for _, d := range append(a.Days, agendaDay{Title: "later", slotList: a.Later}, agendaDay{Title: "undated", slotList: a.Undated}) {
				for _, s := range d.Slots {
					words := []string{d.Title + ":", s.When + ":"}
					for _, cluster := range s.Open {
						words = append(words, cluster.Name)
					}
					got = append(got, strings.Join(words, " "))
				}
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestAWindowHasTheDaysThatPeopleRead(t *testing.T) {
	got := windowOf(&next.Upgrade{Window: "Sat 2026-12-05 22:00 CET – Sun 2026-12-06 04:00 CET"}, noon)
	if want := "Sat 5 Dec 22:00 CET – Sun 6 Dec 04:00 CET"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestTheAgendaShowsAFreezeOnItsDays(t *testing.T) {
	midnight := func(days int) time.Time { return startOfDay(noon, days) }
	for name, c := range map[string]struct {
		freeze     status.Freeze
		frozenDays int
	}{
		"scheduled":        {status.Freeze{From: midnight(2), Until: midnight(5)}, 3},
		"without an end":   {status.Freeze{Active: true}, agendaDays},
		"after the agenda": {status.Freeze{From: midnight(agendaDays)}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			var a agenda
			a.addUpgrades(nil, noon)
			a.countFrozen([]*status.Cluster{{Progress: status.Progress{Freezes: []*status.Freeze{&c.freeze}}}}, noon)
			frozenDays := 0
			for _, d := range a.Days {
				frozenDays += d.Frozen
			}
			if frozenDays != c.frozenDays {
				t.Errorf("%d frozen days, want %d", frozenDays, c.frozenDays)
			}
		})
	}
}

func TestTheAgendaIsFilteredByLabel(t *testing.T) {
	b := sampleBoard(t)
	b.sharing = &Sharing{}
	for selector, want := range map[string]map[string][]string{
		"region=eu":   {".upgrades .names a": {"running"}, ".fortnight em": {"3 frozen"}},
		"region=mars": {".names a": nil, "main p.card": {"No cluster matches. Clear the filter"}},
	} {
		t.Run(selector, func(t *testing.T) { visit(t, b, "/agenda?label="+url.QueryEscape(selector)).expect(t, want) })
	}
}

func TestTheAgendaFindsAClusterByName(t *testing.T) {
	visit(t, sampleBoard(t), "/agenda?search=running").expect(t, map[string][]string{".upgrades .names a": {"running"}, ".fortnight em": {"1 frozen"}})
}

func TestAnAgendaAccountsForEachClusterOfALargeFleet(t *testing.T) {
	var upgrades []*next.Upgrade
	for i := range 5000 {
		upgrades = append(upgrades, &next.Upgrade{Cluster: fmt.Sprint("m/shop/c", i), Expected: noon, Window: fmt.Sprint(i % 50)})
	}
	list := newSlotter(noon, len(upgrades)).withinDay(upgrades)
	named, counted := 0, list.Omitted
	for _, s := range list.Slots {
		named += len(s.Open) + len(s.Folded.List)
		counted += s.Folded.More
	}
	if named > namesOnPage || named+counted != len(upgrades) {
		t.Errorf("it names %d clusters, and counts %d more", named, counted)
	}
}

func TestTheAgendaAndAnApprovalStaySmall(t *testing.T) {
	b, _ := newTest(t, large(2000, 50, 40), sampleObjects()...)
	for _, path := range []string{"/agenda", "/approval/fleet/prod-1?wave=wave-19"} {
		if got := sendRequest(b, http.MethodGet, path, nil); got.Code != http.StatusOK || got.Body.Len() > maxPageBytes {
			t.Errorf("%s: status %d with %d bytes, at most %d", path, got.Code, got.Body.Len(), maxPageBytes)
		}
	}
}
