// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"fmt"
	"go/ast"
	"maps"
	"slices"
	"strings"
)

// addGate reads an entry of a map of feature gates, whose value is a FeatureSpec or a list of them by version. It ignores other entries.
func (n names) addGate(entry *ast.KeyValueExpr) {
	var accepted []string
	for _, candidate := range append([]ast.Expr{entry.Value}, elements(entry.Value)...) {
		switch spec := fields(candidate); {
		case spec["PreRelease"] == nil, spec["Default"] == nil, minorIn(spec["Version"]) > n.minor:
		case identifier(spec["LockToDefault"]) == "true":
			accepted = []string{identifier(spec["Default"])}
		default:
			accepted = []string{"false", "true"}
		}
	}
	if constant := identifier(entry.Key); accepted != nil {
		n.gates[constant] = append(n.gates[constant], accepted...)
	}
}

// kubeadmGates returns the keys of kubeadm's list of features, each of which embeds a FeatureSpec. kubeadm enforces no locks.
func kubeadmGates(file *ast.File) map[string]bool {
	all := map[string]bool{}
	for node := range ast.Preorder(file) {
		if entry, is := node.(*ast.KeyValueExpr); is && fields(entry.Value)["FeatureSpec"] != nil {
			all[identifier(entry.Key)] = true
		}
	}
	return all
}

// gateSettings returns each "<gate>" and "<gate>=<value>" that any component accepts.
func gateSettings(release map[string]names) map[string]bool {
	all := map[string]bool{}
	for _, n := range release {
		for constant, values := range n.gates {
			gate := cmp.Or(n.gateNames[constant], constant)
			all[gate] = true
			for _, value := range values {
				all[gate+"="+value] = true
			}
		}
	}
	return all
}

// removedGates compares two results of gateSettings or kubeadmGates. It omits the values of a gate that is gone.
func removedGates(before, after map[string]bool) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(before)), func(setting string) bool {
		gate, _, hasValue := strings.Cut(setting, "=")
		implied := hasValue && !after[gate]
		return after[setting] || implied
	})
}

// minorIn returns 33 for version.MustParse("1.33"), and 0 for any other form.
func minorIn(e ast.Expr) (minor int) {
	if call, is := e.(*ast.CallExpr); is && len(call.Args) == 1 {
		_, _ = fmt.Sscanf(literal(call.Args[0]), "1.%d", &minor)
	}
	return minor
}

func elements(e ast.Expr) []ast.Expr {
	if composite, is := e.(*ast.CompositeLit); is {
		return composite.Elts
	}
	return nil
}

func fields(e ast.Expr) map[string]ast.Expr {
	all := map[string]ast.Expr{}
	for _, element := range elements(e) {
		if field, is := element.(*ast.KeyValueExpr); is {
			all[identifier(field.Key)] = field.Value
		}
	}
	return all
}

// identifier returns a name without its package; empty for any other expression.
func identifier(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return e.Sel.Name
	}
	return ""
}
