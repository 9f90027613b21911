// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package diagnose_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy/window"
)

func TestAWindowThatDiffersFromThatOfTheHubIsAWarning(t *testing.T) {
	warning := func(onHub, here string) []string {
		return []string{"calendar nights: a window in Europe/Berlin is " + onHub + " on the hub (time zone data 2020a from /usr/share/zoneinfo), but " +
			here + " on this machine (" + window.ZoneData() + ")"}
	}
	for name, c := range map[string]struct {
		// rules is the zone whose rules the hub has for Berlin.
		rules    string
		computed time.Time
		edited   bool
		want     []string
	}{
		"the same rules":    {rules: "Europe/Berlin", computed: now},
		"an old status":     {rules: "Europe/Berlin", computed: now.AddDate(0, -2, 0)},
		"an edited spec":    {rules: "Europe/London", computed: now, edited: true},
		"the hub is later":  {rules: "Europe/London", computed: now, want: warning("Sat 2026-12-05 04:00 UTC – 06:00 UTC", "Sat 2026-12-05 03:00 UTC – 05:00 UTC")},
		"the hub is sooner": {rules: "Europe/Athens", computed: now, want: warning("Sat 2026-12-05 02:00 UTC – 04:00 UTC", "Sat 2026-12-05 03:00 UTC – 05:00 UTC")},
		"a clock change that the hub lacks": {
			rules: "Africa/Lagos", computed: time.Date(2027, 3, 15, 0, 0, 0, 0, time.UTC),
			want: warning("Sat 2027-04-03 03:00 UTC – 05:00 UTC", "Sat 2027-04-03 02:00 UTC – 04:00 UTC"),
		},
	} {
		t.Run(name, func(t *testing.T) {
			cal := &fleetv1.MaintenanceCalendar{}
			text := `{metadata: {namespace: fleet, name: nights}, spec: {timeZoneFrom: Cluster, windows: [{schedule: "0 4 * * 6", duration: 2h}]}}`
			if err := yaml.UnmarshalStrict([]byte(text), cal); err != nil {
				t.Fatal(err)
			}
			onHub, err := new(model.Calendars).Compile(cal, c.rules)
			if err != nil {
				t.Fatal(err)
			}
			cal.Status, _ = outcome.Calendar(cal, []outcome.Hours{{Zone: "Europe/Berlin", Calendar: onHub}}, nil, c.computed)
			cal.Status.ZoneData = "2020a from /usr/share/zoneinfo"
			if c.edited {
				cal.Generation++
			}
			w := newFixture(t)
			w.more = append(w.more, cal)
			var got []string
			for _, warning := range w.diagnose(t).Warnings {
				if problem, _, found := strings.Cut(warning, ". The hub's time applies"); found {
					got = append(got, problem)
				}
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
