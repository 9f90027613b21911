// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"encoding/json"
	"fmt"
	"os"
	"strconv"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"
)

var plurals = []string{
	"approvals", "checks", "clusterrepositories", "freezes", "maintenancecalendars", "managementclusters", "rolloutactions", "rolloutpolicies",
	"versioncatalogs",
}

// schemasCommand generates config/schemas: a JSON schema for each kind that users write, for editors and linters.
func schemasCommand([]string) error {
	for _, plural := range plurals {
		if err := writeSchema(plural); err != nil {
			return fmt.Errorf("%s: %w", plural, err)
		}
	}
	return nil
}

func writeSchema(plural string) error {
	data, err := os.ReadFile("config/chart/templates/crds/fleet.windlass.dev_" + plural + ".yaml")
	if err != nil {
		return err
	}
	var crd apiextensionsv1.CustomResourceDefinition
	if err := yaml.Unmarshal(data, &crd); err != nil {
		return err
	}
	served := crd.Spec.Versions[0]
	schema := forEditors(*served.Schema.OpenAPIV3Schema)
	schema.Schema = "http://json-schema.org/draft-07/schema#"
	schema.Properties["apiVersion"] = constant(crd.Spec.Group + "/" + served.Name)
	schema.Properties["kind"] = constant(crd.Spec.Names.Kind)
	schema.Properties["status"] = apiextensionsv1.JSONSchemaProps{Type: "object", Description: "Only the hub writes the status."}
	if data, err = json.MarshalIndent(schema, "", "  "); err != nil {
		return err
	}
	return os.WriteFile("config/schemas/"+crd.Spec.Names.Singular+"_"+served.Name+".json", append(data, '\n'), 0o600)
}

func constant(value string) apiextensionsv1.JSONSchemaProps {
	return apiextensionsv1.JSONSchemaProps{Type: "string", Enum: []apiextensionsv1.JSON{{Raw: []byte(strconv.Quote(value))}}}
}

// forEditors forbids unknown fields, and drops the CEL rules, which only an API server evaluates.
func forEditors(s apiextensionsv1.JSONSchemaProps) apiextensionsv1.JSONSchemaProps {
	s.XValidations = nil
	for name, property := range s.Properties {
		s.Properties[name] = forEditors(property)
		s.AdditionalProperties = &apiextensionsv1.JSONSchemaPropsOrBool{}
	}
	if s.Items != nil {
		s.Items.Schema = new(forEditors(*s.Items.Schema))
	}
	return s
}
