// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/member"
)

var (
	imageField    = regexp.MustCompile(`(image|ami|template)(name|id|uuid|ref)?$`)
	versionNumber = regexp.MustCompile(`\d+\.\d+\.\d+`)
)

// variables returns the registered variables, and then those that look like a node image. Others may be secret. A field is listed with
// all its overrides or not at all, because an omitted override would count as up to date. A value that must not be shown is empty.
func variables(w *member.World) (listed []fleetv1.ClusterVariable) {
	if len(w.Cluster.Variables) == 0 {
		return nil
	}
	number, registered := versionNumber.FindString(w.Cluster.TopologyVersion), slices.Sorted(slices.Values(w.RegisteredVariables))
	for i, field := range slices.Concat(registered, otherImageFields(w, number)) {
		all, unusable := w.Variable(field)
		for j, v := range all {
			if i >= len(registered) && !looksLikeImage(field, v.Value, number) {
				all[j].Value = ""
			}
		}
		if len(unusable) < len(all) && len(listed)+len(all) <= fleetv1.MaxVariables && !slices.ContainsFunc(all, exceedsSchema) {
			listed = append(listed, all...)
		}
	}
	return listed
}

// otherImageFields returns the fields that look like a node image and are not registered, sorted.
func otherImageFields(w *member.World, number string) []string {
	fields := map[string]bool{}
	for _, v := range w.Cluster.Variables {
		for path, value := range v.Strings {
			field := fleetv1.VariableRef{Name: v.Name, Path: path}.Field()
			if looksLikeImage(field, value, number) && !slices.Contains(w.RegisteredVariables, field) {
				fields[field] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(fields))
}

func looksLikeImage(field, value, number string) bool {
	return value != "" && (number != "" && strings.Contains(value, number) || imageField.MatchString(strings.ToLower(strings.ReplaceAll(field, ".", ""))))
}

// exceedsSchema reports whether the API server would reject a status with this variable.
func exceedsSchema(v fleetv1.ClusterVariable) bool {
	const maxField, maxPool = 128, 63
	return v.Name == "" || len(v.Field()) > maxField || len(v.Pool) > maxPool
}
