// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package plan_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy/plan"
)

// Approvals name a hash of these encodings. Each test starts from JSON, so that Go names can change. The values are those of
// release b3db34d7, or of the one that a case names: do not update them.

func reencoded[T plan.Plan | plan.Target](t *testing.T, text string) string {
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

func withoutSpace(text string) string { return strings.Join(strings.Fields(text), "") }

func TestThePartsOfThePlanHashKeepTheirEncoding(t *testing.T) {
	for name, tc := range map[string]struct {
		reencode func(*testing.T, string) string
		text     string
	}{
		"a plan with all fields": {reencoded[plan.Plan], `{
			"Waves": [{"Name": "canaries", "Canary": true,
				"Clusters": [{"ID": "a-1", "Path": "mgmt/shop/a", "Member": "mgmt", "Position": 1, "Recheck": true}],
				"Planned": 1, "Selected": 2, "MaxConcurrency": 3, "MaxFailures": 4}],
			"Ineligible": [{"ID": "b-1", "Path": "mgmt/shop/b", "Reason": "Downgrade", "Message": "newer"}],
			"AtTarget": ["mgmt/shop/c"], "Proven": {"amd64": "v1.33.9"}, "Patch": 5, "Minor": 6, "Total": 7, "Hash": "abc"}`},
		"a plan with zero values": {reencoded[plan.Plan], `{
			"Waves": [{"Name": "", "Canary": false, "Clusters": [{"ID": "", "Path": "", "Member": "", "Position": 0}],
				"Planned": 0, "Selected": 0, "MaxConcurrency": 0, "MaxFailures": 0}],
			"Ineligible": [{"ID": "", "Path": "", "Reason": "", "Message": ""}],
			"AtTarget": null, "Proven": null, "Patch": 0, "Minor": 0, "Total": 0, "Hash": ""}`},
		"a target with all fields": {reencoded[plan.Target], `{
			"Text": "revision=4002", "Version": "v1.33.9", "Architecture": "amd64", "MinorUpgrade": true, "OnMovedHalt": true,
			"RefreshedAfter": "2027-01-04T00:00:00Z", "Replaces": true, "ClusterClass": "base", "ControlPlaneTemplate": "cp",
			"WorkerTemplate": "md", "MergePools": true, "Values": "abc"}`},
		"a target with zero values": {
			reencoded[plan.Target], `{"Text": "", "Version": "", "Architecture": "", "MinorUpgrade": false, "OnMovedHalt": false}`,
		},
	} {
		if diff := cmp.Diff(withoutSpace(tc.text), tc.reencode(t, tc.text)); diff != "" {
			t.Errorf("%s (-stored +now):\n%s", name, diff)
		}
	}
}

func TestStoredSettingsKeepTheirDigest(t *testing.T) {
	for name, tc := range map[string]struct{ stored, wantDigest string }{
		"no field": {`{}`, "9912b61b7d7563d5561c49c10969b2cff640c139dbcc3764769742924403bbcc"},
		"only required fields": {
			`{"waves": [{"name": "rest"}], "trials": {}, "limits": [{}], "calendars": [{"name": "nights"}], "checks": [{"name": "up", "at": "Soak"}]}`,
			"50bf3ad2f05baa116777b8d8345f3807893f52cdb5736edca61710803a2a7fda",
		},
		"all fields": {`{
			"waves": [{"name": "rest", "maxConcurrency": 2, "maxFailures": 3, "soak": 4, "approvals": 5, "deadline": 6, "deadlineContinue": true}],
			"trials": {"soak": 7, "approvals": 8}, "limits": [{"label": "region", "max": 9}], "reserveBudget": true, "anyTime": true,
			"byCluster": ["eu"], "patchedBy": ["patches"], "calendars": [{"name": "eu", "hash": "abc", "bound": true}],
			"calendarChanges": 10, "lastCalendarChange": "us", "maxUnknown": 11, "grace": 12, "beforeStart": "Wait", "deferralMax": 13,
			"catchUpFor": 14, "onMovedHalt": true, "order": "WorkersFirst", "machinesAtOnce": 15, "singleControlPlane": "Allow",
			"allowManagedTopology": true, "priority": 16, "requestedBy": "editor",
			"checks": [{"name": "up", "at": "Soak", "waves": ["rest"], "hash": "def"}]}`, "d3c059c5916df0854d1a78f3f73f51ae36b3fdbf81563228338b8110cf6e42e2"},
		"the fields of 986f4f29": {
			`{"byCluster": ["eu"], "regional": ["apac", "us"], "patchedBy": ["patches"]}`,
			"9ac36c590a09924e3719e8ba944215de9c16af5e7c2108dedb2cd420805a38c6",
		},
	} {
		t.Run(name, func(t *testing.T) {
			settings, err := plan.ParseSettings(tc.stored)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(withoutSpace(tc.stored), settings.Text()); diff != "" {
				t.Errorf("the text (-stored +now):\n%s", diff)
			}
			if got := plan.Digest("uid", "hash", settings); got != tc.wantDigest {
				t.Errorf("the digest is %s, want %s", got, tc.wantDigest)
			}
		})
	}
}
