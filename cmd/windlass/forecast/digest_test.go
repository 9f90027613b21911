// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

const approvedSpec = `{target: {channel: 1.33-classic/stable, version: v1.33.9}, clusters: {all: true}, canaries: {names: [mgmt-a/shop/a-1]}, anyTime: true,
 waves: [{name: rest, rest: true, deadline: 9h}], limits: [{perLabel: site, max: 1}], checks: [{name: a, at: AfterCluster}]}`

// digestEdits has a value for each field of a policy that changes its digest.
var digestEdits = map[string]string{
	"anyTime": "false", "calendarsByCluster": "[eu]", "calendars": "[nights]", "failureBudget": "Reserved", "priority": "5", "patchedBy": "[patches]",
	"canaries.approval.count": "1", "canaries.deadline": "1h", "canaries.soakDuration": "1h",
	"catchUp.until": "1h", "change.requestedBy": "someone", "deferral.max": "1h",
	"checkWorkloads": "false", "checks[].at": "Soak", "checks[].name": "b", "checks[].waves": "[rest]", "limits[].max": "2", "limits[].perLabel": "zone",
	"unreachable.beforeStart": "Fail", "unreachable.grace": "9h", "unreachable.maxUnknown": "9",
	"upgrade.managedTopology": "Allow", "upgrade.maxConcurrentMachines": "2", "upgrade.order": "ControlPlaneOnly", "upgrade.singleControlPlane": "Allow",
	"waves[].approval.count": "1", "waves[].deadline": "1h", "waves[].maxConcurrency": "2", "waves[].maxFailures": "1", "waves[].name": "other",
	"waves[].onDeadline": "Continue", "waves[].soakDuration": "1h",
}

// exemptFields are the other fields, by the reason why an edit needs no new approval.
var exemptFields = map[string][]string{
	"starts another Rollout, which needs its own approvals": {"target", "catchUp.behind"},
	"is read only for the plan, whose clusters the digest covers": {
		"clusters", "canaries.names", "canaries.none", "canaries.selector", "waves[].names", "waves[].percent", "waves[].rest", "waves[].selector",
	},
	"is copied at planning, so an edit does not reach the Rollout": {
		"upgrade.drain", "upgrade.hostedTimeout", "upgrade.imageCheck", "upgrade.machine", "upgrade.progressDeadline", "upgrade.workersWithin",
		"upgrade.finishInWindow", "upgrade.noDrain",
	},
	"does only what an editor may do without an approval": {"paused", "recovery"},
	"creates Rollouts with digests of their own":          {"rollback"},
	"cannot be set in a policy":                           {"checks[].default"},
	"has one value, which is the absence of perLabel":     {"limits[].per"},
	"has no effect on upgrades":                           {"announce", "change.reference", "historyLimit", "catchUp.drift", "catchUp.lateJoiners"},
}

func TestEachFieldOfAPolicyIsInTheDigestOrExempt(t *testing.T) {
	var exempt []string
	for _, fields := range exemptFields {
		exempt = append(exempt, fields...)
	}
	listed, approved := slices.Clone(exempt), digestWith(t, "{}")
	for field, edit := range digestEdits {
		for _, key := range slices.Backward(strings.Split(field, ".")) {
			if name, isList := strings.CutSuffix(key, "[]"); isList {
				key, edit = name, "["+edit+"]"
			}
			edit = "{" + key + ": " + edit + "}"
		}
		if listed = append(listed, field); digestWith(t, edit) == approved {
			t.Errorf("%s does not change the digest", edit)
		}
	}
	all := fieldsOf(reflect.TypeFor[fleetv1.RolloutPolicySpec](), "", exempt)
	if diff := cmp.Diff(slices.Sorted(slices.Values(listed)), slices.Sorted(slices.Values(all))); diff != "" {
		t.Errorf("fields (-listed +API):\n%s", diff)
	}
}

func digestWith(t *testing.T, edit string) string {
	t.Helper()
	objects, err := input.Read(nil, "testdata/fleet.yaml")
	if err != nil {
		t.Fatal(err)
	}
	type merged fleetv1.RolloutPolicySpec // Without its UnmarshalJSON, the edit keeps all other fields.
	var spec merged
	for _, text := range []string{approvedSpec, edit} {
		if err := yaml.UnmarshalStrict([]byte(text), &spec); err != nil {
			t.Fatal(err)
		}
	}
	patches := objects.Policies[0].DeepCopy()
	patches.Name = "patches"
	patches.Spec.Clusters = spec.Clusters
	objects.Policies = append(objects.Policies, patches)
	objects.Policies[0].Spec = fleetv1.RolloutPolicySpec(spec)
	r, err := forecast.Rollouts(objects, objects.Policies[0].Name, "", time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC))
	if err != nil {
		t.Fatalf("%s: %v", edit, err)
	}
	return r[0].Fleet.Digest
}

// fieldsOf returns the paths of the fields of a type of the API, without those inside the exempt ones.
func fieldsOf(of reflect.Type, prefix string, exempt []string) (all []string) {
	for field := range of.Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		inner, separator := field.Type, "."
		for ; inner.Kind() == reflect.Pointer || inner.Kind() == reflect.Slice; inner = inner.Elem() {
			if inner.Kind() == reflect.Slice {
				separator = "[]."
			}
		}
		switch {
		case name == "-":
		case inner.Kind() == reflect.Struct && inner.PkgPath() == of.PkgPath() && !slices.Contains(exempt, prefix+name):
			all = append(all, fieldsOf(inner, prefix+name+separator, exempt)...)
		default:
			all = append(all, prefix+name)
		}
	}
	return all
}
