// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// hashed are the types of whose JSON the hub stores a hash: in the names of Rollouts, the labels of records, digests and statuses.
type hashed interface {
	fleetv1.Target | fleetv1.MaintenanceCalendarSpec | fleetv1.CheckSpec | fleetv1.ClusterSelection | fleetv1.RolloutActionSpec
}

func reencoded[T hashed](t *testing.T, text string) string {
	t.Helper()
	var value T
	if err := json.Unmarshal([]byte(text), &value); err != nil {
		t.Fatal(err)
	}
	encoded, err := json.Marshal(value)
	if err != nil {
		t.Fatal(err)
	}
	return string(encoded)
}

// A hash changes if fields are reordered, or if one that an object lacks is encoded. So a new field needs omitempty or omitzero.
// The texts are those of release b3db34d7, or of the one that a case names: do not update them.
func TestHashedTypesKeepTheirEncoding(t *testing.T) {
	target, calendar, check := reencoded[fleetv1.Target], reencoded[fleetv1.MaintenanceCalendarSpec], reencoded[fleetv1.CheckSpec]
	clusters, action := reencoded[fleetv1.ClusterSelection], reencoded[fleetv1.RolloutActionSpec]
	for name, tc := range map[string]struct {
		reencode func(*testing.T, string) string
		text     string
	}{
		"an empty target":           {target, `{}`},
		"a target with empty parts": {target, `{"clusterAPI": {}, "follow": {"catalog": "c"}, "values": [{"name": "n", "value": "v"}]}`},
		"a target with short parts": {target, `{"clusterAPI": {"templates": {"workers": "md"}, "variables": [{"name": "n", "value": "v"}], "images": [{"value": "v"}]}}`},
		"a target with all fields": {target, `{"channel": "stable", "revision": "4002", "localPath": "/k8s.snap",
			"clusterAPI": {"clusterClass": "base", "templates": {"controlPlane": "cp", "workers": "md", "mergePools": true},
				"variables": [{"name": "n", "path": "p", "pool": "a", "value": "v"}],
				"images": [{"value": "v", "field": "f", "kind": "K", "pool": "a"}], "values": ["image"]},
			"version": "v1.33.9", "versions": ["v1.33.9"],
			"follow": {"catalog": "c", "after": "staging", "afterTimeout": "1h0m0s", "minAge": "0s", "upTo": "v1.34", "maxMinorsBehind": 0, "revisions": true},
			"valuesFrom": "c", "values": [{"name": "n", "value": "v", "clusters": {"matchLabels": {"region": "eu"}}}],
			"refreshedAfter": "2027-01-04T00:00:00Z", "minorUpgrade": "Allow", "architecture": "amd64", "onMoved": "Halt", "snapsHeld": true}`},
		"a target with the fields of 986f4f29": {target, `{"follow": {"catalog": "c", "minAge": "0s", "maxVersions": ["v1.33.9"], "upTo": "v1.34",
			"revisions": false}}`},
		"an empty calendar":           {calendar, `{}`},
		"a calendar with empty parts": {calendar, `{"windows": [{}], "exclusions": [{}], "clusterSelector": {}}`},
		"a calendar with all fields": {calendar, `{"timeZone": "UTC", "timeZoneFrom": "Cluster",
			"windows": [{"schedule": "@daily", "rrule": "FREQ=DAILY", "duration": "1h0m0s"}],
			"exclusions": [{"schedule": "@daily", "rrule": "FREQ=DAILY", "duration": "1h0m0s", "from": "2027-01-04", "to": "2027-01-05", "reason": "sale"}],
			"clusterSelector": {"matchLabels": {"region": "eu"}}}`},
		"an empty check": {check, `{}`},
		"a check with short parts": {check, `{"objects": {"apiVersion": "v1", "kind": "Pod", "expression": "true"},
			"prometheus": {"secretRef": {"name": "s"}, "query": "up"}, "job": {"cronJob": "j"}}`},
		"a check with all fields": {check, `{"builtin": "Workloads", "exemptBudgets": ["shop/db"],
			"objects": {"in": "Hub", "apiVersion": "v1", "kind": "Pod", "namespace": "shop", "name": "n", "selector": {}, "expression": "true"},
			"prometheus": {"secretRef": {"name": "s"}, "query": "up", "min": "1", "max": "2"}, "job": {"in": "Hub", "cronJob": "j"},
			"webhook": {"secretRef": {"name": "s"}}, "timeout": "1m0s"}`},
		"an empty selection":             {clusters, `{}`},
		"a selection with an empty part": {clusters, `{"except": {}}`},
		"a selection with all fields": {clusters, `{"selector": {}, "managementClusterSelector": {}, "names": ["a"], "all": true,
			"except": {"selectors": [{}], "names": ["b"]}, "continuouslyApplied": "Omit"}`},
		"an empty action": {action, `{}`},
		"an action with all fields": {action, `{"rollout": "r", "verb": "Skip", "clusters": ["a"], "policy": "p", "releases": ["v1.33.9"], "soak": "0s",
			"until": "2027-01-04T00:00:00Z", "bypass": ["Windows"], "countAsVerified": true, "reason": "why", "by": "operator", "reference": "CHG0042"}`},
	} {
		if diff := cmp.Diff(strings.Join(strings.Fields(tc.text), ""), tc.reencode(t, tc.text)); diff != "" {
			t.Errorf("%s (-stored +now):\n%s", name, diff)
		}
	}
}
