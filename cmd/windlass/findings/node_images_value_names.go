// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"maps"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// ValueNames returns the values that the draft for a cluster takes from each release. It maps the text that the cluster has now, such
// as ami-0a4, to the name of the value that replaces it, such as image.
func ValueNames(wc *fleetv1.WorkloadCluster) map[string]string {
	values := ImageTargetFor([]*fleetv1.WorkloadCluster{wc}).Values
	names := map[string]string{}
	add := func(current, name string) {
		if names[current] == "" && slices.ContainsFunc(values, func(v ImageValue) bool { return v.Name == name }) {
			names[current] = name
		}
	}
	for _, v := range ReleaseVariables(wc) {
		if f, found := companionWith(wc, v.Value); found {
			add(v.Value, CompanionValue(f))
		}
	}
	for _, v := range values {
		for _, current := range v.Current {
			add(current, v.Name)
		}
	}
	pools := byPool(copiedGroups(wc))
	for _, pool := range slices.Sorted(maps.Keys(pools)) {
		for _, g := range pools[pool] {
			for _, f := range g.companions {
				add(f.Value, CompanionValue(f)+ValueSuffix(pool))
			}
		}
	}
	return names
}
