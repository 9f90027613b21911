// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
)

func TestSpecTable(t *testing.T) {
	text := apiextensionsv1.JSONSchemaProps{Type: "string", Description: "name of\nit: a | b, <c>"}
	mode := apiextensionsv1.JSONSchemaProps{
		Type: "string", Description: "mode.", Default: &apiextensionsv1.JSON{Raw: []byte(`"Off"`)},
		Enum: []apiextensionsv1.JSON{{Raw: []byte(`"On"`)}, {Raw: []byte(`"Off"`)}},
	}
	object := func(fields map[string]apiextensionsv1.JSONSchemaProps) apiextensionsv1.JSONSchemaProps {
		return apiextensionsv1.JSONSchemaProps{Type: "object", Description: "an object.", Properties: fields}
	}
	inner := object(map[string]apiextensionsv1.JSONSchemaProps{"name": text})
	inner.Required = []string{"name"}
	list := apiextensionsv1.JSONSchemaProps{
		Type: "array", Description: "a list.", Items: &apiextensionsv1.JSONSchemaPropsOrArray{Schema: &inner},
	}
	got := specTable(object(map[string]apiextensionsv1.JSONSchemaProps{
		"waves": list, "mode": mode,
		"max":      {XIntOrString: true, Description: "max. Default 0.5. It is rounded."},
		"onMoved":  {Type: "string", Description: "Halt (default) or Continue."},
		"until":    {Type: "string", Format: "date-time", Description: "until. Default: no end."},
		"selector": object(map[string]apiextensionsv1.JSONSchemaProps{"matchLabels": text}),
	}))
	want := "| Field | Type | Required | Default | Description |\n|---|---|---|---|---|\n" +
		"| `max` | integer or string | | 0.5 | max. It is rounded. |\n" +
		"| `mode` | string | | Off | mode. Values: `On`, `Off`. |\n" +
		"| `onMoved` | string | | Halt | Halt (default) or Continue. |\n" +
		"| `selector` | LabelSelector | | | an object. |\n" +
		"| `until` | time | | no end | until. |\n" +
		"| `waves[]` | []object | | | a list. |\n" +
		"| `waves[].name` | string | yes | | name of it: a \\| b, &lt;c> |\n"
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("table (-want +got):\n%s", diff)
	}
}

func TestStatusTableHasOnlyTheTopLevel(t *testing.T) {
	type fields = map[string]apiextensionsv1.JSONSchemaProps
	wave := apiextensionsv1.JSONSchemaProps{Type: "object", Description: "a wave.", Properties: fields{"name": {Type: "string"}}}
	got := statusTable(apiextensionsv1.JSONSchemaProps{Properties: fields{
		"phase": {Type: "string", Description: "phase of\n<it>.", Enum: []apiextensionsv1.JSON{{Raw: []byte(`"Halted"`)}}},
		"wave":  wave,
		"waves": {Type: "array", Description: "a list.", Items: &apiextensionsv1.JSONSchemaPropsOrArray{Schema: &wave}},
	}})
	want := "| Field | Description |\n|---|---|\n" +
		"| `phase` | phase of &lt;it>. Values: `Halted`. |\n" +
		"| `wave` | a wave. |\n" +
		"| `waves[]` | a list. |\n"
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("table (-want +got):\n%s", diff)
	}
}

func TestOnlyUnconditionalRulesMakeAFieldRequired(t *testing.T) {
	for rule, want := range map[string]bool{
		"has(self.waves)":                         true,
		"has(self.waves) && size(self.waves) > 0": true,
		"has(self.waves) || has(self.all)":        false,
		"has(self.target)":                        false,
	} {
		parent := apiextensionsv1.JSONSchemaProps{XValidations: apiextensionsv1.ValidationRules{{Rule: rule}}}
		if got := isRequired(parent, "waves"); got != want {
			t.Errorf("%s: got %t, want %t", rule, got, want)
		}
	}
}

func TestReplaceSection(t *testing.T) {
	const page = "before\n<!-- fields of spec, generated -->\nold\n<!-- end of spec -->\nafter\n"
	got, err := replaceSection(page, "fields", "spec", "new\n")
	want := "before\n<!-- fields of spec, generated -->\nnew\n<!-- end of spec -->\nafter\n"
	if diff := cmp.Diff(want, got); diff != "" || err != nil {
		t.Errorf("page (-want +got):\n%s\n%v", diff, err)
	}
	if _, err := replaceSection(page, "fields", "status", "new\n"); err == nil {
		t.Error("a page without the markers of status was accepted")
	}
}
