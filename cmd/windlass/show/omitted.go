// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// omitted counts the clusters that a policy of the report omits, and that no other one of them selects.
func (x *index) omitted() int {
	omitted := map[*fleetv1.WorkloadCluster]bool{}
	for _, p := range x.Policies {
		if x.chosen(p.Name) {
			for _, wc := range x.Series(p).Omitted() {
				omitted[wc] = true
			}
		}
	}
	for _, p := range x.Policies {
		if x.chosen(p.Name) && len(omitted) > 0 {
			for _, wc := range x.Series(p).Selected() {
				delete(omitted, wc)
			}
		}
	}
	return len(omitted)
}

// omittedClusters counts the clusters that are not managed although a policy's selector matches them.
func (p *page) omittedClusters() {
	if p.Fleet.Omitted > 0 {
		doctor := term.ForHub("windlass doctor", p.HubFlags) + " -n " + p.Namespace
		if p.Namespace == "" {
			doctor = term.ForHub("windlass doctor", p.HubFlags) + " -A"
		}
		p.text.WriteString(term.CommandLine("Omitted for lack of a ClusterRepository: "+term.Plural(p.Fleet.Omitted, "cluster")+"; see", doctor))
	}
}
