// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"fmt"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// Unstaged describes an entry among the values of a release that a policy installs, although no cluster of the policy in its
// follow.after gets that value. It is empty for any other entry.
func (u ImageUsage) Unstaged(v string, index int) string {
	values := u.catalog.ValuesOf(v)
	entry := values[index]
	gets := func(wc *fleetv1.WorkloadCluster) bool {
		value, _ := fleetv1.ValueFor(values, entry.Name, wc.Labels)
		return value == entry.Value
	}
	for _, p := range u.policies {
		t := p.Spec.Target
		if t.Follow == nil || !slices.Contains(t.ClusterAPI.ValueNames(), entry.Name) {
			continue
		}
		staging := u.selected[model.ByName(u.policies)[t.Follow.After]]
		if len(staging) == 0 || slices.ContainsFunc(staging, gets) {
			continue
		}
		installs := func(wc *fleetv1.WorkloadCluster) bool {
			return gets(wc) && u.installs(p, v, wc) && takesValue(wc, t, entry.Name)
		}
		if slices.ContainsFunc(filter(u.selected[p], matcher(entry)), installs) {
			return fmt.Sprintf("%s applies to no cluster of policy %s, which therefore cannot verify it for policy %s; check the selectors "+
				"of %s, or add a cluster that gets it to %[2]s", ImageValues(values[index : index+1])[0], t.Follow.After, p.Name, entry.Name)
		}
	}
	return ""
}
