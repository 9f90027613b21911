// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

var versionNumber = regexp.MustCompile(`\d+\.\d+\.\d+`)

// variables returns the registered variables, and then those that look like a node image. Others may be secret. A field is listed with
// all its overrides or not at all, because an omitted override would count as up to date. A value that must not be shown is empty.
func variables(w *workload.ClusterState) (listed []fleetv1.ClusterVariable) {
	if len(w.Cluster.Variables) == 0 {
		return nil
	}
	number, registered := versionNumber.FindString(w.Cluster.TopologyVersion), slices.Sorted(slices.Values(w.RegisteredVariables))
	unsettable := unsettableFields(w)
	for i, field := range slices.Concat(registered, otherImageFields(w, number)) {
		all, unusable := w.Variable(field)
		for j, v := range all {
			if i >= len(registered) && !mayShow(field, v.Value, number) && !isInTemplate(w, field, v.Value) {
				all[j].Value = ""
			}
		}
		exists := len(unusable) < len(all) || unsettable[field]
		if exists && len(listed)+len(all) <= fleetv1.MaxVariables && !slices.ContainsFunc(all, exceedsSchema) {
			listed = append(listed, all...)
		}
	}
	return listed
}

// otherImageFields returns the fields that look like a node image and are not registered, sorted.
func otherImageFields(w *workload.ClusterState, number string) []string {
	fields := unsettableFields(w)
	for _, v := range w.Cluster.Variables {
		for path, value := range v.Strings {
			field := fleetv1.VariableRef{Name: v.Name, Path: path}.Field()
			if looksLikeImage(field, value, number) || isInTemplate(w, field, value) {
				fields[field] = true
			}
		}
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(fields)), func(field string) bool { return slices.Contains(w.RegisteredVariables, field) })
}

// isInTemplate reports whether a variable is the image of a machine template, or a value beside it such as the checksum. The inventory
// shows those values anyway.
func isInTemplate(w *workload.ClusterState, field, value string) bool {
	return slices.ContainsFunc(w.Groups, func(g workload.NodeGroup) bool {
		if g.Source.Image() == "" {
			return false
		}
		isImage := g.Source.Variable == field && g.Source.Image() == value
		return isImage || slices.ContainsFunc(g.Source.Companions(), func(f fleetv1.ImageField) bool { return f.Value == value })
	})
}

// unsettableFields returns the fields that look like a node image, and that no policy can set.
func unsettableFields(w *workload.ClusterState) map[string]bool {
	fields := map[string]bool{}
	for _, v := range w.Cluster.Variables {
		for _, path := range v.Unsettable {
			fields[fleetv1.VariableRef{Name: v.Name, Path: path}.Field()] = true
		}
	}
	return fields
}

// mayShow omits credentials, and several words that only contain the version, since they may be a command with a secret.
func mayShow(field, value, number string) bool {
	if nodeimage.IsCredential(field, value) {
		return false
	}
	if strings.Contains(value, " ") {
		return capi.NamesImage(field)
	}
	return looksLikeImage(field, value, number)
}

func looksLikeImage(field, value, number string) bool {
	return value != "" && (number != "" && strings.Contains(value, number) || capi.NamesImage(field))
}

// exceedsSchema reports whether the API server would reject a status with this variable.
func exceedsSchema(v fleetv1.ClusterVariable) bool {
	const maxField, maxPool = 128, 63
	return v.Name == "" || len(v.Field()) > maxField || len(v.Pool) > maxPool
}
