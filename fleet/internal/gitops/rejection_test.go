// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package gitops

import (
	"encoding/json"
	"strconv"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestOnlyADowngradeOfItsOwnClusterIsARejectedVersion(t *testing.T) {
	invalid := func(cluster, why string) string {
		return `denied the request: Cluster.cluster.x-k8s.io "` + cluster + `" is invalid: spec.topology.version: Invalid value: "v1.33.4": ` + why
	}
	const lowered, early = "version cannot be decreased", "version cannot be changed"
	condition := func(kind, message string) string {
		return `"conditions": [{"type": "` + kind + `", "status": "False", "message": ` + strconv.Quote(message) + `}]`
	}
	for name, c := range map[string]struct {
		status string
		want   bool
	}{
		"Flux":                  {condition("Ready", invalid("eu", lowered)), true},
		"Argo CD":               {condition("SyncError", invalid("eu", lowered)), true},
		"a sync that retries":   {`"operationState": {"message": ` + strconv.Quote(invalid("eu", lowered)) + `}`, true},
		"an outdated condition": {`"sync": {"status": "Synced"}, ` + condition("SyncError", invalid("eu", lowered)), false},
		"another cluster":       {condition("Ready", invalid("eu-2", lowered)), false},
		"another error":         {condition("Ready", invalid("eu", early)), false},
		"one error for each":    {condition("SyncError", invalid("eu", early)+", "+invalid("us", lowered)), false},
		"the second of two":     {condition("SyncError", invalid("us", early)+", "+invalid("eu", lowered)), true},
		"no status":             {"", false},
	} {
		var o object
		if err := json.Unmarshal([]byte(`{"status": {`+c.status+`}}`), &o); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(c.want, Tool{chain: []object{o}}.rejectsVersion("eu")); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
