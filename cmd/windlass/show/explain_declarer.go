// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"slices"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

// declaration is who else declares the version of a cluster.
type declaration struct {
	declarer string
	// omittedBy names a policy that omits the cluster, if no other one selects it. omitted then has only this cluster.
	omittedBy string
	omitted   findings.DeclaredSelection
}

func declarationOf(s *hubstate.State, wc *fleetv1.WorkloadCluster, isSelected bool) declaration {
	d := declaration{declarer: findings.DescribeDeclarer(wc)}
	for _, p := range s.Policies {
		if !isSelected && slices.Contains(s.Series(p).Omitted(), wc) {
			d.omittedBy = p.Name
			d.omitted = findings.DeclaredSelection{Inventory: s.In(wc.Namespace), Omitted: []*fleetv1.WorkloadCluster{wc}}
			break
		}
	}
	return d
}

func (p *explanationPage) declarer() {
	d := p.declaration
	if d.declarer == "" {
		return
	}
	p.printf("")
	p.printf("Its version is declared by %s.", d.declarer)
	if d.omittedBy != "" {
		p.printf("Policy %s omits it (clusters.continuouslyApplied), because that tool would undo an upgrade.", d.omittedBy)
		p.printf("")
		p.b.WriteString(findings.DeclarerText("", slices.Concat(d.omitted.Roles(), d.omitted.Repositories(p.Namespace, p.HubFlags))))
	}
}
