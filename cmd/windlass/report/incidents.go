// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/cmd/windlass/format"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/hint"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/status"
	"github.com/windlass-dev/windlass/policy/release"
)

// incidents converts the stored incidents of the chosen policy.
func (x *index) incidents() (all []Incident) {
	for _, in := range x.status.Incidents {
		if x.chosen(in.Policy) {
			all = append(all, Incident{
				Namespace: in.Namespace, Policy: in.Policy, Cluster: in.Cluster, Artifact: in.Artifact, Broken: in.Broken, Why: (*Why)(in.Why),
			})
		}
	}
	return all
}

// withVerdict returns the reason of a rollout. If it has halted during an incident, the verdict decides whether its release continues.
func (p *page) withVerdict(ro Rollout) *Why {
	undecided := slices.ContainsFunc(p.Incidents, func(x Incident) bool {
		stops := x.Why.Reason == string(release.IncidentSuspended) || x.Why.Reason == status.StateOwnFault && x.Why.requiresAction()
		version, _ := release.SplitArtifact(x.Artifact)
		return stops && x.Namespace == ro.Namespace && x.Policy == ro.Policy && version == ro.Version
	})
	if !undecided || ro.Phase != string(fleetv1.RolloutHalted) || ro.Why.Until != fleetv1.UntilEvent {
		return ro.Why
	}
	why := *ro.Why
	why.Until = "verdict"
	return &why
}

// incidents prints every incident of one policy, or else the first few of the fleet.
func (p *page) incidents(all bool) {
	listed := p.Incidents
	if !all && p.Policy == "" {
		listed = listed[:min(len(listed), shown)]
	}
	var rows []format.Row
	for _, x := range listed {
		rows = append(rows, format.Row{Cells: []string{p.name(x.Namespace, x.Cluster), p.since(x.Why), p.end(x.Why), x.Why.line()}})
	}
	if more := len(p.Incidents) - len(listed); more > 0 {
		command := hint.ForHub("windlass status", p.HubFlags) + " --all -n " + p.Incidents[len(listed)].Namespace
		rows = append(rows, format.Row{Above: wrap("  ", "    ", fmt.Sprintf("and %d more; %s lists them", more, command))})
	}
	p.table("INCIDENTS", "CLUSTER SINCE UNTIL WHY", rows)
}
