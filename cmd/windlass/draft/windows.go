// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	policytext "github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/window"
)

// ownZones is the value of Request.Zone with which each cluster has the window in its own time zone.
const ownZones = "cluster"

var (
	weekdays      = []string{"sunday", "monday", "tuesday", "wednesday", "thursday", "friday", "saturday"}
	windowPattern = regexp.MustCompile(`^(.*?)\s*(\d\d?):([0-5]\d)\s*-\s*(\d\d?):([0-5]\d)$`)
)

// calendar returns the manifest of the requested windows, and its object. Both are empty without a window.
func (r Request) calendar(existing []*fleetv1.MaintenanceCalendar) (string, []*fleetv1.MaintenanceCalendar, error) {
	if r.Window == "" {
		if r.Zone != "" {
			return "", nil, errors.New("--zone requires --window, for example --window 'Sat 22:00-04:00'")
		}
		return "", nil, nil
	}
	data := struct {
		Name, Namespace, Zone string
		Windows               []string
	}{Name: strings.TrimPrefix(r.Name+"-maintenance", "-"), Namespace: r.Namespace}
	for n, base := 2, data.Name; model.ByName(existing)[data.Name] != nil; n++ {
		data.Name = fmt.Sprint(base, "-", n)
	}
	if !strings.EqualFold(r.Zone, ownZones) {
		data.Zone = cmp.Or(r.Zone, "UTC")
	}
	for part := range strings.SplitSeq(r.Window, ";") {
		w, ok := parseWindow(part)
		if !ok {
			return "", nil, fmt.Errorf("--window %q must have days and at least 15 minutes, for example 'Sat 22:00-04:00', 'Mon-Fri 01:00-05:00' or 'daily 02:00-04:00'", part)
		}
		if _, _, err := window.Compile(window.Spec{TimeZone: data.Zone, Windows: []window.Recurrence{w}}); err != nil {
			return "", nil, fmt.Errorf("--zone %q is not a time zone; use a region such as Europe/Berlin, UTC, or cluster for that of each cluster", r.Zone)
		}
		data.Windows = append(data.Windows, fmt.Sprintf("{schedule: %q, duration: %s} # %s", w.Schedule, policytext.Setting(w.Duration), strings.Join(strings.Fields(part), " ")))
	}
	var b strings.Builder
	if err := policyTemplate.ExecuteTemplate(&b, "calendar", data); err != nil {
		return "", nil, err
	}
	objects, err := input.Read(strings.NewReader(b.String()), input.Stdin)
	return b.String(), objects.Calendars, err
}

// parseWindow reads days and local times. An end that is not after the start is on the next day.
func parseWindow(input string) (w window.Recurrence, ok bool) {
	parts := windowPattern.FindStringSubmatch(strings.ToLower(strings.TrimSpace(strings.ReplaceAll(input, "–", "-"))))
	if parts == nil {
		return w, false
	}
	const day = 24 * time.Hour
	start, _ := time.ParseDuration(parts[2] + "h" + parts[3] + "m") // The pattern admits only digits.
	end, _ := time.ParseDuration(parts[4] + "h" + parts[5] + "m")
	days, ok := parseDays(parts[1])
	w.Schedule = fmt.Sprintf("%d %d * * %s", int(start.Minutes())%60, int(start.Hours()), days)
	if w.Duration = end - start; w.Duration <= 0 {
		w.Duration += day
	}
	return w, ok && start < day && end <= day && w.Duration >= window.MinDuration
}

// parseDays returns the cron field for days and ranges of them, such as "fri-sun,wed".
func parseDays(input string) (field string, ok bool) {
	if input == "daily" {
		return "*", true
	}
	number := func(name string) int {
		name = strings.TrimSpace(name)
		return slices.IndexFunc(weekdays, func(day string) bool { return len(name) >= 3 && strings.HasPrefix(day, name) })
	}
	var days []string
	for part := range strings.SplitSeq(input, ",") {
		from, to, isRange := strings.Cut(part, "-")
		if !isRange {
			to = from
		}
		first, last := number(from), number(to)
		if first < 0 || last < 0 {
			return "", false
		}
		for n := range (last-first+7)%7 + 1 {
			days = append(days, strconv.Itoa((first+n)%7))
		}
	}
	slices.Sort(days)
	return strings.Join(slices.Compact(days), ","), true
}

// addZoneGaps names the clusters for which the requested calendar would be closed.
func (r Request) addZoneGaps(result *Result, objects *model.Snapshot) {
	members := model.ByName(objects.ManagementClusters)
	for _, wc := range objects.WorkloadClusters {
		if strings.EqualFold(r.Zone, ownZones) && model.Zone(wc, members[wc.Spec.ManagementCluster]) == "" {
			result.add(findings.DraftGap, wc.Path(), "the calendar is closed for it until the Cluster or its ManagementCluster has an annotation such as "+
				fleetv1.TimeZoneAnnotation+"=Europe/Berlin")
		}
	}
}

const anyTime = "anyTime: true"

// windowsField returns the line of a policy with its calendars: the requested one, or else all that have a selector. That includes those
// which select no cluster now, since the cause may be a mistyped label. Such a cluster waits until that is corrected.
func (r Request) windowsField(objects *model.Snapshot) string {
	if r.calendarName != "" {
		return "calendars: [" + scalar(r.calendarName) + "]"
	}
	var names []string
	for _, c := range objects.Calendars {
		if c.Spec.ClusterSelector != nil {
			names = append(names, c.Name)
		}
	}
	const maxCalendars = 50 // the limit of calendarsByCluster
	if used := slices.Concat(model.SelectingCalendars(objects.Calendars, objects.WorkloadClusters)...); len(names) > maxCalendars && len(used) > 0 {
		names = used
	}
	for i, name := range names {
		names[i] = scalar(name)
	}
	switch {
	case len(names) > 0:
		return "calendarsByCluster: [" + strings.Join(slices.Compact(slices.Sorted(slices.Values(names))), ", ") + "]"
	case len(objects.Calendars) > 0:
		return anyTime + " # or calendars: [" + objects.Calendars[0].Name + "]"
	}
	return anyTime + " # or draft again with --window"
}

// afterTimeout returns follow.afterTimeout of the policy which follows a drafted one.
func (d draft) afterTimeout(objects *model.Snapshot, now time.Time) (string, error) {
	p, err := d.parse()
	if err != nil {
		return "", err
	}
	includeWaiting(p)
	const shortest = 7 * 24 * time.Hour
	return policytext.Setting(max(shortest, findings.TimeoutFor(findings.TimeToVerify(p, nil, *objects, now)))), nil
}
