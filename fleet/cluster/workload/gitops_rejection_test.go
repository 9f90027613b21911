// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"encoding/json"
	"strconv"
	"testing"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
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

func TestOnlyARefusalOfItsOwnObjectsIsThatOfTheGuard(t *testing.T) {
	refusal := func(object, version string) string {
		return "denied request: Windlass has upgraded this. To go back on purpose, which replaces machines, first run: kubectl annotate " + object +
			" --overwrite fleet.windlass.dev/allow-version=" + version
	}
	written := []ToolField{{Kind: "Cluster", Name: "eu"}, {Kind: "MachineDeployment", Name: "eu-md"}}
	refused := func(version string) fleetv1.GitOpsStatus {
		return fleetv1.GitOpsStatus{RefusedByGuard: true, RefusedVersion: version}
	}
	const pool = "machinedeployment eu-md -n shop"
	for name, c := range map[string]struct {
		message string
		want    fleetv1.GitOpsStatus
	}{
		"a pool":                {refusal(pool, "v1.33.4+rke2r1") + "\n", refused("v1.33.4+rke2r1")},
		"a Cluster":             {refusal("clusters.cluster.x-k8s.io eu -n shop", "v1.33.4") + " (retried 5 times).", refused("v1.33.4")},
		"the end of a sentence": {refusal(pool, "v1.33.4") + ". Retrying", refused("v1.33.4")},
		"no version":            {refusal(pool, ""), refused("")},
		"the second of two":     {refusal("machinedeployment us-md -n shop", "v1.32.1") + "," + refusal(pool, "v1.33.4"), refused("v1.33.4")},
		"another namespace":     {message: refusal("machinedeployment eu-md -n web", "v1.33.4")},
		"another kind":          {message: refusal("machinepool eu-md -n shop", "v1.33.4")},
		"another error":         {message: "dry-run failed"},
	} {
		var o object
		if err := json.Unmarshal([]byte(`{"status": {"conditions": [{"type": "Ready", "message": `+strconv.Quote(c.message)+`}]}}`), &o); err != nil {
			t.Fatal(err)
		}
		var got fleetv1.GitOpsStatus
		Tool{chain: []object{o}}.AddGuardRefusal(&got, "shop", written)
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
