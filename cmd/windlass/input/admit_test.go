// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package input_test

import (
	"fmt"
	"maps"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
)

// object returns a Windlass object whose spec is base, with the top-level fields of change applied.
func object(t *testing.T, kind, name, base, change string) map[string]any {
	t.Helper()
	parse := func(text string) map[string]any {
		data, err := yaml.YAMLToJSONStrict([]byte(text))
		if err != nil {
			t.Fatal(err)
		}
		m := map[string]any{}
		if err := json.Unmarshal(data, &m); err != nil {
			t.Fatal(err)
		}
		return m
	}
	o := parse(fmt.Sprintf("{apiVersion: fleet.windlass.dev/v1alpha1, kind: %s, metadata: {name: %q}}", kind, name))
	spec := parse(base)
	maps.Copy(spec, parse(change))
	o["spec"] = spec
	return o
}

const (
	policyHeader = `{target: {channel: 1.33-classic/stable}, clusters: {all: true}, canaries: {none: true},
  waves: [{name: rest, rest: true}], anyTime: true}`
	memberHeader   = `{kubeconfigSecretRef: {name: mgmt-a}}`
	calendarHeader = `{windows: [{schedule: 0 2 * * 6, duration: 4h}]}`
)

func TestErrorsMatchTheAPIServer(t *testing.T) {
	for name, tc := range map[string]struct {
		kind, name, base, change string
		want                     []string
	}{
		"nothing is wrong": {"RolloutPolicy", "p", policyHeader, `{}`, nil},
		"a value of no type": {"RolloutPolicy", "p", policyHeader, `{paused: sometimes}`, []string{`spec.paused: Invalid value: "string": spec.paused in body must be of type boolean: "string"; ` +
			`paused suspends the policy: no cluster or machine starts`}},
		"a required field":     {"ManagementCluster", "m", `{}`, `{}`, []string{"spec.kubeconfigSecretRef: Required value"}},
		"not a value allowed":  {"ManagementCluster", "m", memberHeader, `{engine: Robot}`, []string{`spec.engine: Unsupported value: "Robot": supported values: "Hub", "Agent", "Provider"`}},
		"a rule":               {"RolloutPolicy", "p", policyHeader, `{historyLimit: 101}`, []string{"spec.historyLimit: Invalid value: 101: spec.historyLimit: must be 0 to 100, for example 5"}},
		"a rule of two fields": {"RolloutPolicy", "p", policyHeader, `{calendars: [nights]}`, []string{"spec.calendars: Forbidden: spec.calendars: cannot be combined with anyTime"}},
		"a null that stands for nothing": {
			"RolloutPolicy", "p", policyHeader, `{canaries: {none: null}}`,
			[]string{"spec.canaries: Invalid value: canaries: exactly one of names, selector and none is required, " +
				"for example names: [mgmt-a/shop/eu-1], or none: true"},
		},
		"a name that is too long": {"ManagementCluster", "mgmt.eu", memberHeader, `{}`, []string{"metadata: Invalid value: metadata.name: must be a DNS label of at most 40 characters, for example mgmt-eu-1"}},
		"two waves of one name":   {"RolloutPolicy", "p", policyHeader, `{waves: [{name: a, percent: 5}, {name: a, rest: true}]}`, []string{`spec.waves[1]: Duplicate value: {"name":"a"}`}},
		"a calendar's duration": {
			"MaintenanceCalendar", "c", calendarHeader, `{windows: [{schedule: 0 2 * * 6, duration: 4 h}]}`, []string{`spec.windows[0].duration: Invalid value: "4 h": windows[].duration: must be a duration from 15m to 744h, for example 4h, 90m`},
		},
	} {
		t.Run(name, func(t *testing.T) {
			o := object(t, tc.kind, tc.name, tc.base, tc.change)
			errs, err := input.Admit(o)
			if err != nil {
				t.Fatal(err)
			}
			var got []string
			for _, e := range errs {
				got = append(got, input.FieldErrorText(o, e))
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestDefaultsMatchTheAPIServer(t *testing.T) {
	o := object(t, "ManagementCluster", "m", memberHeader, `{}`)
	if errs, err := input.Admit(o); err != nil || len(errs) > 0 {
		t.Fatalf("%v %v", errs, err)
	}
	want := map[string]any{"kubeconfigSecretRef": map[string]any{"name": "mgmt-a"}, "access": "ReadOnly", "engine": "Hub", "refresh": "Provider"}
	if diff := cmp.Diff(want, o["spec"]); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestOnlyTheTypesOfAStatusAreChecked(t *testing.T) {
	o := object(t, "ManagementCluster", "m", memberHeader, `{}`)
	o["status"] = map[string]any{"observedGeneration": "three", "news": int64(1)}
	if errs, err := input.Admit(o); err != nil || len(errs) > 0 {
		t.Errorf("%v %v", errs, err)
	}
	errs, err := input.CheckShape(o)
	if err != nil || len(errs) != 1 || errs[0].Field != "status.observedGeneration" || errs[0].Type != field.ErrorTypeTypeInvalid {
		t.Errorf("%v %v", errs, err)
	}
}

func TestAnUnknownKindIsAnError(t *testing.T) {
	if _, err := input.Admit(map[string]any{"apiVersion": "apps/v1", "kind": "Deployment"}); err == nil {
		t.Error("it is taken for one of the hub's")
	}
}
