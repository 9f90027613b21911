// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
)

// The hub applies most defaults itself, so they are not in the schema. A field's comment states them in one of two forms.
var (
	// defaultSentence matches "Default 10m." and "Default: no limit.".
	defaultSentence = regexp.MustCompile(` Default:? (.+?)\.( |$)`)
	// defaultValue matches "Halt (default)" and "Report (default: list them)".
	defaultValue = regexp.MustCompile(`(\w+) \(default[:)]`)
)

func specTable(schema apiextensionsv1.JSONSchemaProps) string {
	return "| Field | Type | Required | Default | Description |\n|---|---|---|---|---|\n" + strings.Join(rows(schema, ""), "")
}

// statusTable describes only the top level. The fields below it are left to kubectl explain.
func statusTable(schema apiextensionsv1.JSONSchemaProps) string {
	var table strings.Builder
	table.WriteString("| Field | Description |\n|---|---|\n")
	for _, name := range slices.Sorted(maps.Keys(schema.Properties)) {
		field := schema.Properties[name]
		if field.Items != nil {
			name += "[]"
		}
		fmt.Fprintf(&table, "| `%s` | %s |\n", name, cell(field.Description)+enumValues(field))
	}
	return table.String()
}

// cell escapes a text for a table cell.
func cell(text string) string {
	return strings.NewReplacer("|", `\|`, "<", "&lt;").Replace(strings.Join(strings.Fields(text), " "))
}

// rows describes the fields below a schema, depth first, each by its path.
func rows(schema apiextensionsv1.JSONSchemaProps, prefix string) []string {
	var all []string
	for _, name := range slices.Sorted(maps.Keys(schema.Properties)) {
		field := schema.Properties[name]
		path, element, required := prefix+name, field, ""
		if field.Items != nil {
			path, element = path+"[]", *field.Items.Schema
		}
		if isRequired(schema, name) {
			required = "yes"
		}
		text, value := splitDefault(field)
		line := fmt.Sprintf("| `%s` | %s | %s | %s | %s |", path, typeName(field), required, value, text+enumValues(element))
		all = append(all, strings.Join(strings.Fields(line), " ")+"\n")
		// Kubernetes documents the fields of LabelSelector.
		if typeName(element) == "object" {
			all = append(all, rows(element, path+".")...)
		}
	}
	return all
}

// isRequired also finds the fields that a CEL rule requires, which the API uses for better error messages.
func isRequired(parent apiextensionsv1.JSONSchemaProps, name string) bool {
	return slices.Contains(parent.Required, name) || slices.ContainsFunc(parent.XValidations, func(v apiextensionsv1.ValidationRule) bool {
		return strings.TrimSuffix(v.Rule, " && size(self."+name+") > 0") == "has(self."+name+")"
	})
}

func typeName(schema apiextensionsv1.JSONSchemaProps) string {
	_, selector := schema.Properties["matchLabels"]
	switch {
	case schema.Items != nil:
		return "[]" + typeName(*schema.Items.Schema)
	case selector:
		return "LabelSelector"
	case schema.XIntOrString:
		return "integer or string"
	case schema.Format == "date-time":
		return "time"
	}
	return schema.Type
}

// splitDefault returns the description of a field and its default, both escaped for a table cell.
func splitDefault(field apiextensionsv1.JSONSchemaProps) (text, value string) {
	text = cell(field.Description)
	if m := defaultValue.FindStringSubmatch(text); m != nil {
		value = m[1]
	}
	if m := defaultSentence.FindStringSubmatch(text); m != nil {
		text, value = strings.Replace(text, m[0], m[2], 1), m[1]
	}
	if field.Default != nil {
		value = strings.Trim(string(field.Default.Raw), `"`)
	}
	return text, value
}

func enumValues(schema apiextensionsv1.JSONSchemaProps) string {
	if len(schema.Enum) == 0 {
		return ""
	}
	values := make([]string, 0, len(schema.Enum))
	for _, v := range schema.Enum {
		values = append(values, "`"+strings.Trim(string(v.Raw), `"`)+"`")
	}
	return " Values: " + strings.Join(values, ", ") + "."
}
