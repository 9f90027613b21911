// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"
)

// crdFacts describes the names, printer columns and fields of the CRDs.
func crdFacts(root string) ([]string, error) {
	files, err := filepath.Glob(filepath.Join(root, "config/chart/templates/crds/*.yaml"))
	if err != nil {
		return nil, err
	}
	var facts []string
	for _, file := range files {
		var crd apiextensionsv1.CustomResourceDefinition
		if err := readYAML(file, &crd); err != nil {
			return nil, err
		}
		names := crd.Spec.Names
		for _, name := range slices.Concat([]string{crd.Name}, names.ShortNames, names.Categories) {
			facts = append(facts, "crd "+names.Kind+" name "+name)
		}
		for _, v := range crd.Spec.Versions {
			kind := "crd " + v.Name + "." + names.Kind
			for _, column := range v.AdditionalPrinterColumns {
				facts = append(facts, kind+" column "+column.Name)
			}
			facts = append(facts, fieldFacts(kind, v.Schema.OpenAPIV3Schema)...)
		}
	}
	return facts, nil
}

// fieldFacts describes a field and those below it. The required fields of an object are one fact, so that adding one breaks it.
func fieldFacts(path string, s *apiextensionsv1.JSONSchemaProps) []string {
	fact := path + " " + s.Type
	if s.XIntOrString {
		fact += "int-or-string"
	}
	if len(s.Required) > 0 {
		fact += " required=" + strings.Join(slices.Sorted(slices.Values(s.Required)), ",")
	}
	if s.Default != nil {
		fact += " default=" + string(s.Default.Raw)
	}
	facts := []string{fact}
	for _, value := range s.Enum {
		facts = append(facts, path+" enum "+string(value.Raw))
	}
	if s.Items != nil {
		facts = append(facts, fieldFacts(path+"[]", s.Items.Schema)...)
	}
	for name, field := range s.Properties {
		facts = append(facts, fieldFacts(path+"."+name, &field)...)
	}
	return facts
}

// chartFacts describes the values of the chart with their defaults.
func chartFacts(root string) ([]string, error) {
	var values json.RawMessage
	if err := readYAML(filepath.Join(root, "config/chart/values.yaml"), &values); err != nil {
		return nil, err
	}
	return valueFacts("chart ", values), nil
}

func valueFacts(path string, value json.RawMessage) []string {
	var fields map[string]json.RawMessage
	if json.Unmarshal(value, &fields) != nil || len(fields) == 0 {
		return []string{path + " default=" + string(value)}
	}
	var facts []string
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		facts = append(facts, valueFacts(path+"."+name, fields[name])...)
	}
	return facts
}

// metricFacts describes the metrics in the golden file of the collector, which has a series of each.
func metricFacts(root string) ([]string, error) {
	text, err := os.ReadFile(filepath.Join(root, "fleet/view/metrics/testdata/metrics.txt"))
	if err != nil {
		return nil, err
	}
	parser := expfmt.NewTextParser(model.UTF8Validation)
	families, err := parser.TextToMetricFamilies(strings.NewReader(string(text)))
	if err != nil {
		return nil, err
	}
	var facts []string
	for name, family := range families {
		var labels []string
		for _, label := range family.GetMetric()[0].GetLabel() {
			labels = append(labels, label.GetName())
		}
		facts = append(facts, fmt.Sprintf("metric %s %s {%s}", name, strings.ToLower(family.GetType().String()), strings.Join(labels, ",")))
	}
	return facts, nil
}

func readYAML[T any](file string, into *T) error {
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	if err := yaml.Unmarshal(text, into); err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	return nil
}
