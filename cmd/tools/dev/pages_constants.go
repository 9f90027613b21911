// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/fleet/view/metrics"
)

// marked matches the comment of a constant that has a row in the docs:
//
//	XReason means that <meaning>.  +windlass:reason=<table>[;<until>]
//	XKey holds <value>.            +windlass:annotation=<table>;<objects>
var marked = regexp.MustCompile(`^\w+ (?:means that|holds) (.+)\. \+windlass:(reason|annotation)=(\w+)(?:;(.+))?$`)

// tableKey is the kind of a table, and the name in its markers.
type tableKey struct{ what, part string }

// writeConstants writes the tables of the API's reasons and of the annotations.
func writeConstants(reasons, annotations string) error {
	tables := map[tableKey][]string{{"annotations", "Windlass"}: protocolRows()}
	for _, root := range []string{"cmd", "engine", "fleet"} {
		err := filepath.WalkDir(root, func(path string, _ fs.DirEntry, err error) error {
			if err != nil || filepath.Ext(path) != ".go" {
				return err
			}
			return collect(path, tables)
		})
		if err != nil {
			return err
		}
	}
	var errs []error
	for key, rows := range tables {
		file, header := reasons, "| Reason | Until | Meaning |\n"
		if key.what == "annotations" {
			file, header = annotations, "| Annotation | Object | Value |\n"
			slices.Sort(rows)
		}
		errs = append(errs, writeSection(file, key.what, key.part, header+"|---|---|---|\n"+strings.Join(rows, "")))
	}
	return errors.Join(errs...)
}

// collect adds a row for each marked constant of a file.
func collect(path string, tables map[tableKey][]string) error {
	file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		return err
	}
	for _, declaration := range file.Decls {
		group, is := declaration.(*ast.GenDecl)
		if !is || group.Tok != token.CONST {
			continue
		}
		for _, s := range group.Specs {
			spec, _ := s.(*ast.ValueSpec)
			doc := strings.Join(strings.Fields(cmp.Or(spec.Doc, group.Doc).Text()), " ")
			if !strings.Contains(doc, "+windlass:") {
				continue
			}
			m := marked.FindStringSubmatch(doc)
			literal, is := spec.Values[0].(*ast.BasicLit)
			if m == nil || !is {
				return fmt.Errorf("%s: %s needs a string literal, and a comment that matches %s", path, spec.Names[0], marked)
			}
			name, _ := strconv.Unquote(literal.Value)
			key := tableKey{m[2] + "s", m[3]}
			tables[key] = append(tables[key], row(name, m[4], m[1]))
		}
	}
	return nil
}

// protocolRows are for the annotations whose names are computed.
func protocolRows() []string {
	const both = "Node group, Machine"
	return []string{
		row(protocol.Own.To, both, "`channel=…`, `revision=…` or `localPath=…`; removing it stops after the current machine"),
		row(protocol.Own.Status, both, "`in-progress`, `done` or `failed`"),
		row(protocol.Own.Release, "Node group", "the last target that all machines reached"),
		row(protocol.OnMachine.Release, "Machine", "the last target that it reached, unless its machine template overwrites it"),
		row(protocol.OnMachine.ChangeID, "Machine", "the snapd change in progress"),
		row(protocol.OnMachine.LastFailed, both, "the time of the last failure; on a node group only without a hub"),
		row(capi.DeferAnnotation, "MachineDeployment in `spec.topology`", "`"+capi.DeferredByWindlass+"`"),
	}
}

func row(name, detail, text string) string {
	return strings.ReplaceAll(fmt.Sprintf("| `%s` | %s | %s |\n", name, detail, strings.ToUpper(text[:1])+text[1:]), "|  |", "| |")
}

var description = regexp.MustCompile(`fqName: "(.*)", help: "(.*)", unit: .*, constLabels: .*, variableLabels: \{(.*)\}\}`)

// writeMetrics writes the table of the hub's metrics, without the label namespace.
func writeMetrics(file string) error {
	descriptions := make(chan *prometheus.Desc)
	go func() {
		(&metrics.Collector{}).Describe(descriptions)
		close(descriptions)
	}()
	var rows []string
	for d := range descriptions {
		m := description.FindStringSubmatch(d.String())
		if m == nil {
			return fmt.Errorf("%s does not match %s", d, description)
		}
		var labels []string
		for _, label := range slices.Sorted(strings.SplitSeq(m[3], ",")) {
			if label != "namespace" && label != "" {
				labels = append(labels, "`"+label+"`")
			}
		}
		rows = append(rows, row(m[1], strings.Join(labels, ", "), m[2]))
	}
	slices.Sort(rows)
	return writeSection(file, "metrics", "hub", "| Metric | Labels | Meaning |\n|---|---|---|\n"+strings.Join(rows, ""))
}
