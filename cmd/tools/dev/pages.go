// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// pagesCommand generates the reference tables of the docs from the code: API fields, reasons, start conditions, annotations,
// chart values and metrics. Text outside the markers is kept.
func pagesCommand([]string) error {
	return errors.Join(
		writeAPIPages("config/chart/templates/crds", "docs/reference/api"),
		writeReasons("docs/status.md"),
		writeValues("docs/reference/values.md"),
		writeConstants("docs/status.md", "docs/reference/annotations.md"),
		writeMetrics("docs/operations/monitoring.md"),
		writeProviders("docs/reference/control-planes.md"),
		writeGates("docs/reference/start-conditions.md"),
	)
}

// writeReasons writes a table for each subject that has reasons.
func writeReasons(file string) error {
	tables := map[policy.Subject]string{}
	for _, r := range policy.Reasons() {
		until := string(r.Ends)
		if patience := policy.Patience(r.Name); patience > 0 {
			until += ", " + text.Duration(patience)
		}
		columns := []string{"`" + r.Name + "`", until, r.Means + failureClass(r)}
		tables[r.Of] += "| " + strings.Join(columns, " | ") + " |\n"
	}
	for of, rows := range tables {
		table := "| Reason | Until | Meaning |\n|---|---|---|\n" + strings.ReplaceAll(rows, "|  |", "| |")
		if err := writeSection(file, "reasons", string(of), table); err != nil {
			return err
		}
	}
	return nil
}

func failureClass(r policy.Reason) string {
	switch {
	case policy.ReasonIs(r.Name, policy.Local):
		return " (Local)"
	case policy.ReasonIs(r.Name, policy.AgainstArtifact):
		return " (Artifact)"
	}
	return ""
}

// writeValues copies the chart's values, without their license header.
func writeValues(file string) error {
	chart, err := os.ReadFile("config/chart/values.yaml")
	if err != nil {
		return err
	}
	_, values, _ := strings.Cut(string(chart), "\n\n")
	return writeSection(file, "values", "chart", "```yaml\n"+values+"```\n")
}

// writeAPIPages writes the page of each CRD: <plural>.md.
func writeAPIPages(crds, pages string) error {
	files, err := filepath.Glob(filepath.Join(crds, "*.yaml"))
	if err != nil {
		return err
	}
	if len(files) == 0 {
		return errors.New("no CRDs in " + crds)
	}
	for _, file := range files {
		data, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		var crd apiextensionsv1.CustomResourceDefinition
		if err := yaml.UnmarshalStrict(data, &crd); err != nil {
			return fmt.Errorf("%s: %w", file, err)
		}
		if err := writePage(filepath.Join(pages, crd.Spec.Names.Plural+".md"), crd); err != nil {
			return err
		}
	}
	return nil
}

// writtenByHub are the kinds that no user writes. Their pages name the fields for scripts, and leave the rest to kubectl explain.
var writtenByHub = []string{"ClusterUpgrade", "Rollout", "RolloutRecord", "WorkloadCluster"}

// writePage describes each field of the spec, and the top level of the status.
func writePage(file string, crd apiextensionsv1.CustomResourceDefinition) error {
	if slices.Contains(writtenByHub, crd.Spec.Names.Kind) {
		return nil
	}
	parts := crd.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties
	return errors.Join(
		writeSection(file, "fields", "spec", specTable(parts["spec"])),
		writeSection(file, "fields", "status", statusTable(parts["status"])),
	)
}

func writeSection(file, what, part, table string) error {
	content, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	page, err := replaceSection(string(content), what, part, table)
	if err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	return os.WriteFile(file, []byte(page), 0o644)
}

// replaceSection replaces the text between the markers of a part.
func replaceSection(page, what, part, table string) (string, error) {
	begin, end := "<!-- "+what+" of "+part+", generated -->\n", "<!-- end of "+part+" -->\n"
	head, rest, found := strings.Cut(page, begin)
	_, tail, closed := strings.Cut(rest, end)
	if !found || !closed {
		return "", fmt.Errorf("the markers %q and %q are missing", strings.TrimSpace(begin), strings.TrimSpace(end))
	}
	return head + begin + table + end + tail, nil
}
