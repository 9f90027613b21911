// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"fmt"
	"go/ast"
	"maps"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/version"
	"sigs.k8s.io/yaml"
)

// featureList is the file in which Kubernetes records the stages of each feature gate, from 1.33 on.
const featureList = "test/compatibility_lifecycle/reference/versioned_feature_list.yaml"

// gateSettings returns each "<gate>" and "<gate>=<value>" that a minor version accepts, from its featureList.
func gateSettings(list []byte, minor uint) (map[string]bool, error) {
	var gates []struct {
		Name           string
		VersionedSpecs []struct {
			Default, LockToDefault bool
			Version                string
		}
	}
	if err := yaml.Unmarshal(list, &gates); err != nil {
		return nil, err
	}
	all := map[string]bool{}
	for _, gate := range gates {
		for _, stage := range gate.VersionedSpecs { // They are sorted by version, so the last one that has begun applies.
			since, err := version.ParseGeneric(stage.Version)
			if err != nil {
				return nil, fmt.Errorf("feature gate %s: %w", gate.Name, err)
			}
			if since.Minor() > minor {
				break
			}
			all[gate.Name] = true
			all[gate.Name+"="+strconv.FormatBool(stage.Default)] = true
			all[gate.Name+"="+strconv.FormatBool(!stage.Default)] = !stage.LockToDefault
		}
	}
	if len(all) == 0 { // A new format would otherwise remove every gate.
		return nil, errors.New("it lists no feature gate")
	}
	maps.DeleteFunc(all, func(_ string, accepted bool) bool { return !accepted })
	return all, nil
}

// kubeadmGates returns the keys of kubeadm's list of features, each of which embeds a FeatureSpec. featureList omits them, and kubeadm
// enforces no locks.
func kubeadmGates(file *ast.File) map[string]bool {
	all := map[string]bool{}
	for node := range ast.Preorder(file) {
		if entry, is := node.(*ast.KeyValueExpr); is && hasField(entry.Value, "FeatureSpec") {
			all[identifier(entry.Key)] = true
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

func hasField(e ast.Expr, name string) bool {
	composite, is := e.(*ast.CompositeLit)
	return is && slices.ContainsFunc(composite.Elts, func(element ast.Expr) bool {
		field, is := element.(*ast.KeyValueExpr)
		return is && identifier(field.Key) == name
	})
}

// identifier returns a name; empty for any other expression.
func identifier(e ast.Expr) string {
	if name, is := e.(*ast.Ident); is {
		return name.Name
	}
	return ""
}
