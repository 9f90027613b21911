// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// calendar returns a calendar with a window of duration d at each time of a cron schedule.
func calendar(name, schedule string, d time.Duration, change ...func(*fleetv1.MaintenanceCalendar)) *fleetv1.MaintenanceCalendar {
	cal := &fleetv1.MaintenanceCalendar{
		Namespace: "fleet", Name: name, UID: types.UID("uid-" + name), Generation: 1,
		Spec: fleetv1.MaintenanceCalendarSpec{Windows: []fleetv1.CalendarWindow{{
			Schedule: new(fleetv1.Schedule(schedule)), Duration: &metav1.Duration{Duration: d},
		}}},
	}
	for _, c := range change {
		c(cal)
	}
	return cal
}

func perCluster(cal *fleetv1.MaintenanceCalendar) {
	cal.Spec.TimeZoneFrom = fleetv1.TimeZoneFromCluster
}

func withClusterSelector(s *metav1.LabelSelector) func(*fleetv1.MaintenanceCalendar) {
	return func(cal *fleetv1.MaintenanceCalendar) { cal.Spec.ClusterSelector = s }
}

// policyWithCalendars returns a policy with these calendars.
func policyWithCalendars(names ...string) *fleetv1.RolloutPolicy {
	return &fleetv1.RolloutPolicy{
		Namespace: "fleet", Name: "k8s", UID: "uid-k8s",
		Spec: fleetv1.RolloutPolicySpec{Calendars: names, Clusters: fleetv1.ClusterSelection{All: new(true)}},
	}
}

func anyTime() *fleetv1.RolloutPolicy {
	p := policyWithCalendars()
	p.Spec.AnyTime = new(true)
	return p
}

// of returns the upgrade of a recorded cluster.
func of(wc *fleetv1.WorkloadCluster, change ...func(*fleetv1.ClusterUpgrade)) *fleetv1.ClusterUpgrade {
	cu := upgrade(wc.Spec.Cluster.Name, change...)
	cu.Spec.WorkloadCluster = fleetv1.LocalRef{Name: wc.Name, UID: wc.UID}
	return cu
}

// hubOf returns a hub with one rollout for clusters of mgmt-a.
func hubOf(p *fleetv1.RolloutPolicy, calendars []*fleetv1.MaintenanceCalendar, clusters ...*fleetv1.WorkloadCluster) model.Hub {
	h := model.Hub{
		Rollout: rollout(func(ro *fleetv1.Rollout) {
			ro.Namespace, ro.Spec.Policy = "fleet", fleetv1.LocalRef{Name: "k8s", UID: "uid-k8s"}
		}),
		Policy: p, Calendars: calendars, WorkloadClusters: clusters,
		Members: map[string]*fleetv1.ManagementCluster{"mgmt-a": member("mgmt-a", nil)},
	}
	for _, wc := range clusters {
		h.ClusterUpgrades = append(h.ClusterUpgrades, of(wc))
	}
	return h
}

// calendarsOf are, by cluster, the calendars that apply and their problems.
func calendarsOf(f policy.Fleet) map[string]map[string]string {
	all := map[string]map[string]string{}
	for _, c := range f.Clusters {
		all[c.ID] = map[string]string{}
		for _, key := range c.Calendars {
			cal := f.Calendars[key]
			switch {
			case (cal.Hours == nil) != (cal.Message != ""):
				all[c.ID][key] = "hours and a problem, or neither"
			case cal.Hours == nil:
				all[c.ID][key] = "closed"
			default:
				all[c.ID][key] = ""
			}
		}
	}
	return all
}

// An invalid calendar is closed (invariant "Windows before each start").
func TestAClusterHasThePolicysCalendarsAndThoseThatSelectIt(t *testing.T) {
	prod := seen("mgmt-a/shop/a", func(wc *fleetv1.WorkloadCluster) { wc.Labels["tier"] = "prod" })
	lab := seen("mgmt-a/shop/b")
	nights, weekends := calendar("nights", "0 2 * * *", 4*time.Hour), calendar("weekends", "0 0 * * 6", 48*time.Hour)
	misspelt := calendar("nights", "0 2 * * *", time.Hour, func(cal *fleetv1.MaintenanceCalendar) {
		cal.Spec.Unknown = []string{"spec.exclusion"}
	})
	unreadable := &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "tier", Operator: "Is"}}}
	type hours = map[string]map[string]string
	cases := map[string]struct {
		policy    *fleetv1.RolloutPolicy
		calendars []*fleetv1.MaintenanceCalendar
		want      hours
	}{
		"anyTime: true is any time": {
			anyTime(), []*fleetv1.MaintenanceCalendar{nights}, hours{"a": {}, "b": {}},
		},
		"neither calendars nor anyTime is never": {
			policyWithCalendars(), nil, hours{"a": {"": "closed"}, "b": {"": "closed"}},
		},
		"an empty list is never": {
			policyWithCalendars([]string{}...), nil, hours{"a": {"": "closed"}, "b": {"": "closed"}},
		},
		"those that the policy names": {
			policyWithCalendars("weekends", "nights"),
			[]*fleetv1.MaintenanceCalendar{nights, weekends},
			hours{"a": {"nights": "", "weekends": ""}, "b": {"nights": "", "weekends": ""}},
		},
		"one that is absent is closed": {
			policyWithCalendars("nights"),
			[]*fleetv1.MaintenanceCalendar{weekends},
			hours{"a": {"nights": "closed"}, "b": {"nights": "closed"}},
		},
		"one that cannot be read is closed, and the other is as it was": {
			policyWithCalendars("nights", "weekends"),
			[]*fleetv1.MaintenanceCalendar{calendar("nights", "* 7-24 * * 0-6", time.Hour), weekends},
			hours{"a": {"nights": "closed", "weekends": ""}, "b": {"nights": "closed", "weekends": ""}},
		},
		"one with a misspelled field is closed": {
			policyWithCalendars("nights"),
			[]*fleetv1.MaintenanceCalendar{misspelt},
			hours{"a": {"nights": "closed"}, "b": {"nights": "closed"}},
		},
		"one that binds clusters by its selector": {
			anyTime(),
			[]*fleetv1.MaintenanceCalendar{calendar("nights", "0 2 * * *", time.Hour, withClusterSelector(selector("tier", "prod")))},
			hours{"a": {"nights": ""}, "b": {}},
		},
		"one that binds clusters beside one that the policy names": {
			policyWithCalendars("weekends"),
			[]*fleetv1.MaintenanceCalendar{calendar("nights", "0 2 * * *", time.Hour, withClusterSelector(selector("tier", "prod"))), weekends},
			hours{"a": {"nights": "", "weekends": ""}, "b": {"weekends": ""}},
		},
		"one that binds clusters and cannot be read closes these": {
			anyTime(),
			[]*fleetv1.MaintenanceCalendar{calendar("nights", "0 24 * * *", time.Hour, withClusterSelector(selector("tier", "prod")))},
			hours{"a": {"nights": "closed"}, "b": {}},
		},
		"one whose selector cannot be read may bind any, and closes all": {
			anyTime(),
			[]*fleetv1.MaintenanceCalendar{calendar("nights", "0 2 * * *", time.Hour, withClusterSelector(unreadable))},
			hours{"a": {"nights": "closed"}, "b": {"nights": "closed"}},
		},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			got := calendarsOf(model.Fleet(hubOf(c.policy, c.calendars, prod, lab)))
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

// With timeZoneFrom: Cluster, 02:00 is local time everywhere.
func TestOneCalendarFollowsEachClustersTimeZone(t *testing.T) {
	zoned := func(zone string) func(*fleetv1.WorkloadCluster) {
		return func(wc *fleetv1.WorkloadCluster) { wc.Status.TimeZone = zone }
	}
	frozen := func(zone string) func(*fleetv1.ClusterUpgrade) {
		return func(cu *fleetv1.ClusterUpgrade) { cu.Spec.TimeZone = zone }
	}
	of := func(wc *fleetv1.WorkloadCluster, change ...func(*fleetv1.ClusterUpgrade)) model.Hub {
		h := hubOf(policyWithCalendars("nights"), []*fleetv1.MaintenanceCalendar{calendar("nights", "0 2 * * *", time.Hour, perCluster)}, wc)
		for _, c := range change {
			c(h.ClusterUpgrades[0])
		}
		return h
	}
	annotated := of(seen("mgmt-a/shop/a"))
	annotated.Members["mgmt-a"].Annotations = map[string]string{fleetv1.TimeZoneAnnotation: "Asia/Tokyo"}
	cases := map[string]struct {
		hub model.Hub
		key string
		// opens is the start of the next window, or empty if there is none.
		opens string
	}{
		"the zone of the cluster": {
			of(seen("mgmt-a/shop/a", zoned("Europe/Berlin"))), "nights@Europe/Berlin", "2026-12-01T01:00:00Z",
		},
		"else that of its management cluster": {annotated, "nights@Asia/Tokyo", "2026-11-30T17:00:00Z"},
		"as it was at planning": {
			of(seen("mgmt-a/shop/a", zoned("Europe/Berlin")), frozen("America/New_York")), "nights@America/New_York",
			"2026-11-30T07:00:00Z",
		},
		"a missing zone is closed": {of(seen("mgmt-a/shop/a")), "nights@", ""},
		"an invalid zone is closed, and not reported as a calendar error": {
			of(seen("mgmt-a/shop/a", zoned("Mars/Olympus"))), "nights@Mars/Olympus", "",
		},
		"one that looks like a path is closed": {
			of(seen("mgmt-a/shop/a", zoned("../../etc/passwd"))), "nights@../../etc/passwd", "",
		},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			f := model.Fleet(c.hub)
			if !slices.Equal(f.Clusters[0].Calendars, []string{c.key}) {
				t.Fatalf("calendars %q", f.Clusters[0].Calendars)
			}
			cal := f.Calendars[c.key]
			if (cal.Hours == nil) != (c.opens == "") || cal.Name != "nights" {
				t.Fatalf("%s: %s", cal.Name, cal.Message)
			}
			if c.opens == "" {
				if !strings.Contains(cal.Message, fleetv1.TimeZoneAnnotation) {
					t.Errorf("it does not say what to do: %s", cal.Message)
				}
				return
			}
			if next, _ := cal.Hours.Next(now); next.Start.UTC().Format(time.RFC3339) != c.opens {
				t.Errorf("it opens at %s", next.Start.UTC())
			}
		})
	}
}

// The cache of compiled calendars must notice the edit.
func TestEditingTheTimeZoneMovesTheNextWindowImmediately(t *testing.T) {
	at := func(text string) time.Time {
		when, err := time.Parse(time.RFC3339, text)
		if err != nil {
			t.Fatal(err)
		}
		return when
	}
	cal := calendar("nights", "0 1 * * *", time.Hour)
	kept := &model.Calendars{}
	h := hubOf(policyWithCalendars("nights"), []*fleetv1.MaintenanceCalendar{cal}, seen("mgmt-a/shop/a"))
	h.Compiled = kept
	look := func(zone string, generation int64) policy.Calendar {
		cal.Spec.TimeZone, cal.Generation = &zone, generation
		return model.Fleet(h).Calendars["nights"]
	}
	from := at("2026-09-16T12:00:00Z")
	if next, _ := look("Africa/Abidjan", 1).Hours.Next(from); !next.Start.Equal(at("2026-09-17T01:00:00Z")) {
		t.Errorf("in Abidjan it opens at %s", next.Start.UTC())
	}
	india := look("Asia/Kolkata", 2).Hours
	if next, _ := india.Next(from); !next.Start.Equal(at("2026-09-16T19:30:00Z")) {
		t.Errorf("in Kolkata it opens at %s", next.Start.UTC())
	}
	if !india.Open(at("2026-09-16T19:45:00Z")) || india.Open(at("2026-09-17T01:15:00Z")) {
		t.Error("it is not open when it should be, or open when it should not")
	}
}

func TestCalendarsAreCompiledOncePerObjectGenerationAndZone(t *testing.T) {
	kept := &model.Calendars{}
	compile := func(cal *fleetv1.MaintenanceCalendar, zone string) any {
		hours, err := kept.Compile(cal, zone)
		if err != nil {
			t.Fatal(err)
		}
		return hours
	}
	cal := calendar("nights", "0 2 * * *", time.Hour)
	first := compile(cal, "")
	if compile(cal.DeepCopy(), "Asia/Tokyo") != first {
		t.Error("compiled twice, for a zone that does not count")
	}
	edited := calendar("nights", "0 3 * * *", time.Hour)
	edited.Generation = 2
	if compile(edited, "") == first {
		t.Error("an edit was not seen")
	}
	other := calendar("nights", "0 2 * * *", time.Hour)
	other.UID = "made anew"
	if compile(other, "") == first {
		t.Error("one of the same name was taken for another")
	}
	cal = calendar("nights", "0 2 * * *", time.Hour, perCluster)
	cal.UID = "per cluster"
	berlin := compile(cal, "Europe/Berlin")
	if compile(cal, "Asia/Tokyo") == berlin || compile(cal, "Europe/Berlin") != berlin {
		t.Error("zones are mixed up")
	}
	unsaved := calendar("nights", "0 2 * * *", time.Hour)
	unsaved.UID = ""
	if compile(unsaved, "") == compile(unsaved, "") {
		t.Error("one that is in no API server was kept: nothing tells it from the next")
	}
}

// The API server would reject these objects, but may have stored them earlier.
func TestCalendarErrorsNameTheProblem(t *testing.T) {
	stored := func(change func(*fleetv1.MaintenanceCalendarSpec)) []*fleetv1.MaintenanceCalendar {
		cal := calendar("nights", "0 2 * * *", time.Hour)
		change(&cal.Spec)
		return []*fleetv1.MaintenanceCalendar{cal}
	}
	cases := map[string]struct {
		calendars []*fleetv1.MaintenanceCalendar
		wantParts []string
	}{
		"a valid calendar": {stored(func(*fleetv1.MaintenanceCalendarSpec) {}), nil},
		"a missing calendar": {
			nil, []string{"spec.calendars[0]", `"nights"`, `"fleet"`, "create it"},
		},
		"an hour of 24": {
			[]*fleetv1.MaintenanceCalendar{calendar("nights", "* 7-24 * * 0-6", time.Hour)},
			[]string{"spec.calendars[0]", "nights", "spec.windows[0].schedule", "7-24", "write"},
		},
		"no window": {
			stored(func(s *fleetv1.MaintenanceCalendarSpec) { s.Windows = nil }), []string{"spec.windows"},
		},
		"an unknown time zone": {
			stored(func(s *fleetv1.MaintenanceCalendarSpec) { s.TimeZone = new("../../etc/passwd") }),
			[]string{"spec.timeZone", "../../etc/passwd", "write"},
		},
		"an empty zone": {
			stored(func(s *fleetv1.MaintenanceCalendarSpec) { s.TimeZone = new("") }),
			[]string{"spec.timeZone", "omit it for UTC"},
		},
		"two zones": {
			stored(func(s *fleetv1.MaintenanceCalendarSpec) { s.TimeZone, s.TimeZoneFrom = new("UTC"), "Cluster" }),
			[]string{"spec.timeZone", "cannot be combined"},
		},
		"an unsupported timeZoneFrom": {
			stored(func(s *fleetv1.MaintenanceCalendarSpec) { s.TimeZoneFrom = "Moon" }),
			[]string{"spec.timeZoneFrom", "Moon", "use Cluster"},
		},
		"a window without a duration": {
			stored(func(s *fleetv1.MaintenanceCalendarSpec) { s.Windows[0].Duration = nil }),
			[]string{"spec.windows[0].duration"},
		},
		"an exclusion that cannot be read": {
			stored(func(s *fleetv1.MaintenanceCalendarSpec) {
				s.Exclusions = []fleetv1.CalendarExclusion{{From: new(fleetv1.CalendarMoment("24.12.")), To: new(fleetv1.CalendarMoment("26.12."))}}
			}),
			[]string{"spec.exclusions[0].from", "24.12."},
		},
		"an empty selector": {
			stored(func(s *fleetv1.MaintenanceCalendarSpec) { s.ClusterSelector = &metav1.LabelSelector{} }),
			[]string{"spec.clusterSelector", "for example"},
		},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			spec := &fleetv1.RolloutPolicySpec{Calendars: []string{"nights"}}
			message := (&model.Calendars{}).WrongCalendar(spec, "fleet", c.calendars)
			if (message == "") != (c.wantParts == nil) {
				t.Fatal(message)
			}
			for _, part := range c.wantParts {
				if !strings.Contains(message, part) {
					t.Errorf("it does not say %q: %s", part, message)
				}
			}
		})
	}
}
