// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/fleet/model"
)

func TestWhenACatalogIsStale(t *testing.T) {
	const january = "catalog: {status: {versions: [{version: v1.33.4, firstSeen: '2026-01-01T00:00:00Z'}]}}\n"
	change := func(from, to string) string { return strings.Replace(january, from, to, 1) }
	type result struct {
		Action bool
		Newest string
	}
	for name, tc := range map[string]struct {
		days   int
		change string
		want   result
	}{
		"after 89 days":            {89, january, result{Newest: "v1.33.4"}},
		"after 90 days":            {90, january, result{Action: true}},
		"a source":                 {90, change("status:", "spec: {source: Kubernetes}, status:"), result{Newest: "v1.33.4"}},
		"a recent image":           {90, change("firstSeen:", "values: [{fingerprint: a, since: '2026-03-01T00:00:00Z'}], firstSeen:"), result{Newest: "v1.33.4"}},
		"a cluster that is behind": {90, change("v1.33.4", "v1.33.5"), result{Action: true, Newest: "v1.33.5"}},
		"no release ever":          {90, "catalog: {metadata: {creationTimestamp: '2026-01-01T00:00:00Z'}, status: {versions: []}}", result{Action: true}},
		"a paused policy":          {90, january + "policy: {spec: {paused: true}}", result{}},
		"no following policy":      {90, january + "policy: {spec: {target: {follow: null, valuesFrom: upstream}}}", result{}},
	} {
		s, now := expiringState(t, tc.change), time.Date(2026, 1, 1+tc.days, 0, 0, 0, 0, time.UTC)
		got := result{
			Action: slices.ContainsFunc(Required(s, now), func(item Item) bool { return item.Reason == catalogStale && item.Steps[0].Verb == "catalog add" }),
			Newest: model.FleetVersionsAt(s.WorkloadClusters, s.Catalogs, now)[0].Newest,
		}
		if diff := cmp.Diff(tc.want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestAnOutageOfASourceRequiresActionAfterADay(t *testing.T) {
	const failing = "conditions: [{type: Ready, status: 'False', reason: SourceUnavailable, lastTransitionTime: '2026-01-01T00:00:00Z'}]"
	for name, tc := range map[string]struct {
		hours  int
		readAt string
		want   bool
	}{
		"after 23 hours":             {23, "'2025-12-31T23:00:00Z'", false},
		"after a day":                {24, "'2025-12-31T23:00:00Z'", true},
		"only the end-of-life dates": {24, "'2026-01-01T23:00:00Z'", true},
		"never read":                 {0, "null", true},
	} {
		s := expiringState(t, "catalog: {status: {readAt: "+tc.readAt+", "+failing+"}}")
		items := Required(s, time.Date(2026, 1, 1, tc.hours, 0, 0, 0, time.UTC))
		if got := slices.ContainsFunc(items, func(item Item) bool { return item.Reason == "SourceUnavailable" }); got != tc.want {
			t.Errorf("%s: action required is %t", name, got)
		}
	}
}
