// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"slices"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy/release"
)

// incidents converts the stored incidents of the chosen policy.
func (x *index) incidents() (all []Incident) {
	for _, in := range x.status.Incidents {
		if x.chosen(in.Policy) {
			all = append(all, Incident{
				Namespace: in.Namespace, Policy: in.Policy, Cluster: in.Cluster, Artifact: in.Artifact, Broken: in.Broken, Why: in.Why,
			})
		}
	}
	return all
}

// withVerdict returns the reason of a rollout. If it has halted during an incident, the verdict decides whether its release continues.
func (p *page) withVerdict(ro Rollout) *advice.Why {
	undecided := slices.ContainsFunc(p.Incidents, func(x Incident) bool {
		stops := x.Why.Reason == string(release.IncidentSuspended) || x.Why.Reason == status.StateOwnFault && x.Why.RequiresAction()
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

func (p *page) incidents() {
	var rows []term.Row
	for _, x := range p.Incidents {
		why := x.Why.Message
		if p.all {
			why = reasonLine(x.Why)
		}
		rows = append(rows, term.Row{Cells: []string{p.name(x.Namespace, x.Cluster), p.since(x.Why), p.end(x.Why), term.Line(why)}})
	}
	p.table("INCIDENTS", "CLUSTER SINCE UNTIL WHY", rows)
}
