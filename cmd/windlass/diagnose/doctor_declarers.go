// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package diagnose

import (
	"maps"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

// omittedReason explains why a policy omits some clusters.
var omittedReason = Clusters{
	Reason:  "Omitted",
	Message: "a tool keeps applying their version, so they need a ClusterRepository (docs/platforms/gitops.md)",
}

// declarers warns of the tools that would undo an upgrade, and of those that the hub may not read. It returns the omitted clusters.
func (d *Diagnosis) declarers(s *hubstate.State) map[*fleetv1.WorkloadCluster]bool {
	omitted, policies := map[*fleetv1.WorkloadCluster]bool{}, policiesByNamespace(s)
	for _, namespace := range slices.Sorted(maps.Keys(policies)) {
		selection := findings.SelectDeclared(s.In(namespace), policies[namespace]...)
		for _, wc := range selection.Omitted {
			omitted[wc] = true
		}
		for _, wc := range selection.Selected {
			if warning := findings.UndoneByDeclarer(wc); warning != "" && s.RepositoryOf(wc) == nil {
				d.Warnings = append(d.Warnings, warning)
			}
		}
		for _, note := range selection.Roles() {
			d.Suggestions = append(d.Suggestions, Finding{Message: note.Message, Command: strings.Join(note.Commands, " && ")})
		}
	}
	return omitted
}
