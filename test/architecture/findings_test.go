// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package architecture_test

import (
	"go/ast"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// privileges are what only some files may do. Everything else asks one of those, so that no second answer can appear.
var privileges = map[string]struct {
	is      func(pkg string, node ast.Node) bool
	instead string
	files   []string
}{
	"constructs a snapshot": {constructsSnapshot, "read one with fleet/controller/load, or edit a copy of one", []string{
		"cmd/windlass/input/files.go",
		"cmd/windlass/input/inventory.go",
		"fleet/model/hub.go",
		"fleet/model/series.go",
		"fleet/model/snapshot.go",
		"fleet/view/hubstate/read.go",
		"fleet/view/hubstate/state.go",
	}},
	"parses the name of an artifact": {
		parsesArtifact, "call policy.ParseArtifact or release.SplitArtifact", []string{"policy/artifact_name.go"},
	},
	"reads stored verdicts": {reads("Suspensions", "Evidence", "FailedArtifacts"), "add a use to the table in policy/release/finding_table.go", []string{
		"cmd/windlass/forecast/omissions.go",
		"fleet/view/advice/lost_hub.go",
		"fleet/view/advice/suspensions.go",
		"fleet/model/convert_cluster.go",
		"fleet/controller/rollout/reconciler.go",
		"fleet/controller/upgrade/failure_recorder.go",
		"policy/release/after_timeout.go",
		"policy/release/finding_sources.go",
		"policy/release/progress.go",
		"policy/release/repairs.go",
		"policy/release/staging.go",
		"policy/release/suspended.go",
		"policy/release/verified.go",
	}},
	"reads incidents": {reads("Incidents"), "ask one of those, or the findings if the question is about an artifact", []string{
		"cmd/windlass/forecast/decide.go",
		"cmd/windlass/forecast/observation.go",
		"cmd/windlass/forecast/omissions.go",
		"fleet/view/advice/incidents.go",
		"fleet/view/hubstate/read.go",
		"fleet/controller/check/own_fault.go",
		"fleet/model/convert_incident.go",
		"fleet/model/decision.go",
		"fleet/controller/rollout/staging.go",
		"fleet/controller/rollout/unchecked.go",
		"fleet/view/status/health.go",
		"fleet/view/status/incidents.go",
		"fleet/controller/upgrade/failure_recorder.go",
		"policy/release/correction.go",
		"policy/release/failure_record.go",
		"policy/release/finding_sources.go",
		"policy/release/incident.go",
		"policy/release/incident_list.go",
		"policy/release/progress.go",
		"policy/release/repeat.go",
		"policy/release/rollback_due.go",
		"policy/release/rollback_result.go",
		"policy/release/sequence.go",
		"policy/release/staging.go",
		"policy/release/witness.go",
	}},
}

func TestOnlyAFewFilesInterpretFailures(t *testing.T) {
	files := productFiles(t)
	for what, p := range privileges {
		var got []string
		for name, file := range files {
			if hasNode(file, p.is) {
				got = append(got, name)
			}
		}
		slices.Sort(got)
		if diff := cmp.Diff(slices.Sorted(slices.Values(p.files)), got); diff != "" {
			t.Errorf("each file that %s (-allowed +found); in a new one, %s:\n%s", what, p.instead, diff)
		}
	}
}

func TestPrivilegesAreFound(t *testing.T) {
	for code, want := range map[string]string{
		`_ = model.Series{Policy: p}`:            "constructs a snapshot",
		`_ = model.Hub{Rollout: ro}`:             "constructs a snapshot",
		`_ = &model.Snapshot{}`:                  "constructs a snapshot",
		`var h model.Hub`:                        "constructs a snapshot",
		`var s model.Snapshot`:                   "constructs a snapshot",
		`_ = new(model.Snapshot)`:                "constructs a snapshot",
		`_ = hubstate.State{Policies: all}`:      "constructs a snapshot",
		`return model.Hub{}, err`:                "",
		`_ = forecast.Series{Zone: zone}`:        "",
		`strings.Cut(name, " with ")`:            "parses the name of an artifact",
		`strings.HasPrefix(cu.Spec.Artifact, v)`: "parses the name of an artifact",
		`_ = version + " with " + image`:         "",
		`_ = p.Status.Suspensions`:               "reads stored verdicts",
		`_ = s.After.Evidence`:                   "reads stored verdicts",
		`model.Incidents(p)`:                     "reads incidents",
		`_ = outcome.Incidents`:                  "",
	} {
		var got []string
		for what, p := range privileges {
			if hasNode(parseSource(t, "package p; func f() { "+code+" }"), p.is) {
				got = append(got, what)
			}
		}
		if diff := cmp.Diff(want, strings.Join(got, ", ")); diff != "" {
			t.Errorf("%s (-want +got):\n%s", code, diff)
		}
	}
}

func hasNode(file *ast.File, is func(string, ast.Node) bool) bool {
	for node := range ast.Preorder(file) {
		if is(file.Name.Name, node) {
			return true
		}
	}
	return false
}

// constructsSnapshot also finds zero values, in which every kind counts as read and empty.
func constructsSnapshot(pkg string, node ast.Node) bool {
	nameOf := func(typ ast.Expr) string {
		if qualified, is := typ.(*ast.SelectorExpr); is {
			return lastName(qualified.X) + "." + qualified.Sel.Name
		}
		if name, is := typ.(*ast.Ident); is {
			return pkg + "." + name.Name
		}
		return ""
	}
	types := []string{"model.Snapshot", "model.Hub", "model.Series", "hubstate.State"}
	switch node := node.(type) {
	case *ast.CompositeLit:
		accompaniesError := len(node.Elts) == 0 && nameOf(node.Type) == "model.Hub"
		return slices.Contains(types, nameOf(node.Type)) && !accompaniesError
	case *ast.ValueSpec:
		return slices.Contains(types, nameOf(node.Type))
	case *ast.CallExpr:
		return lastName(node.Fun) == "new" && len(node.Args) == 1 && slices.Contains(types, nameOf(node.Args[0]))
	}
	return false
}

func parsesArtifact(_ string, node ast.Node) bool {
	call, is := node.(*ast.CallExpr)
	if !is || len(call.Args) < 2 {
		return false
	}
	if function, is := call.Fun.(*ast.SelectorExpr); !is || lastName(function.X) != "strings" {
		return false
	}
	if literal, is := call.Args[1].(*ast.BasicLit); is && literal.Value == `" with "` {
		return true
	}
	return lastName(call.Args[1]) == "artifactSeparator" || strings.EqualFold(lastName(call.Args[0]), "artifact")
}

// reads finds some fields of the status of a policy or a cluster.
func reads(fields ...string) func(string, ast.Node) bool {
	return func(_ string, node ast.Node) bool {
		field, is := node.(*ast.SelectorExpr)
		return is && slices.Contains(fields, field.Sel.Name) && slices.Contains([]string{"Status", "After", "model"}, lastName(field.X))
	}
}
