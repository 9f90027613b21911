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
	// omitted is set if a policy omits the cluster, and no other one selects it.
	omitted findings.List
}

func declarationOf(s *hubstate.State, wc *fleetv1.WorkloadCluster, isSelected bool) declaration {
	d := declaration{declarer: findings.DescribeDeclarer(wc)}
	for _, p := range s.Policies {
		if !isSelected && slices.Contains(s.Series(p).Omitted(), wc) {
			d.omitted = findings.OfOmitted(s, wc)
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
	p.b.WriteString(d.omitted.Text(findings.Style{Program: p.program, HubFlags: p.HubFlags}))
}
