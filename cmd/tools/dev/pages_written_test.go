// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"os"
	"regexp"
	"strings"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"
)

// A row such as "| `status.reason`, `message` | …" names status.reason and status.message.
var (
	fieldRow = regexp.MustCompile("(?m)^\\| (`(spec|status)\\.[^|]*)")
	quoted   = regexp.MustCompile("`(?:(?:spec|status)\\.)?([^`]+)`")
)

func TestThePagesThatAreNotGeneratedNameExistingFields(t *testing.T) {
	const root = "../../../"
	for _, kind := range writtenByHub {
		plural := strings.ToLower(kind) + "s"
		var crd apiextensionsv1.CustomResourceDefinition
		if err := yaml.Unmarshal(mustRead(t, root+"config/chart/templates/crds/fleet.windlass.dev_"+plural+".yaml"), &crd); err != nil {
			t.Fatal(err)
		}
		rows := fieldRow.FindAllStringSubmatch(string(mustRead(t, root+"docs/reference/api/"+plural+".md")), -1)
		if len(rows) == 0 {
			t.Errorf("the page of %s lists no field", kind)
		}
		for _, row := range rows {
			part := crd.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties[row[2]]
			for _, name := range quoted.FindAllStringSubmatch(row[1], -1) {
				if !hasProperty(part, name[1]) {
					t.Errorf("%s has no field %s.%s", kind, row[2], name[1])
				}
			}
		}
	}
}

func hasProperty(schema apiextensionsv1.JSONSchemaProps, path string) bool {
	name, rest, isNested := strings.Cut(path, ".")
	field, found := schema.Properties[name]
	return found && (!isNested || hasProperty(field, rest))
}

func mustRead(t *testing.T, file string) []byte {
	t.Helper()
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return data
}
