// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// Trial is a cluster that is expected to be the first with a version or a node image.
type Trial struct {
	// Artifact is the version with the values that apply to the cluster.
	Artifact string `json:"artifact"`
	// Lookup is how providers find its node images. It is set if another cluster with the artifact has another lookup.
	Lookup string `json:"lookup,omitempty"`
	// Machines are the kinds of machines that it is the first to try, if the artifact has been tried on others.
	Machines []string `json:"machines,omitempty"`
	Cluster  string   `json:"cluster"`
	Wave     string   `json:"wave"`
	// Approvals and Soak are its gates. It also has the checks of the canaries.
	Approvals int    `json:"approvals,omitempty"`
	Soak      string `json:"soakDuration,omitempty"`
}

// trials returns the clusters that have gone first in a simulation, in plan order.
func (r *Rollout) trials(t *Simulation) (all []Trial) {
	passes := slices.Clone(r.Fleet.Artifacts)
	for i, result := range t.Clusters {
		c := &r.Fleet.Clusters[i]
		first := slices.ContainsFunc(t.Artifacts, func(a policy.ArtifactState) bool { return a.Cluster == c.Path })
		if !first || c.Wave < 0 {
			continue
		}
		if wave := &r.Fleet.Waves[c.Wave]; result.Trial || wave.Canary {
			uncovered, _, _ := c.Scope().Uncovered(passes)
			passes = append(passes, c.Scope().With(policy.EvidencePassed, c.Path))
			all = append(all, Trial{
				Artifact: c.Artifact, Lookup: r.distinctLookup(c), Machines: uncovered, Cluster: c.Path, Wave: wave.Name,
				Approvals: max(wave.ApprovalsNeeded(), r.Fleet.Trials.Approvals), Soak: term.Duration(r.Fleet.Expedite.Shorten(r.Fleet.Trials.Soak)),
			})
		}
	}
	return all
}

// distinctLookup returns the value of Trial.Lookup.
func (r *Rollout) distinctLookup(c *policy.Cluster) string {
	if slices.ContainsFunc(r.Fleet.Artifacts, func(a policy.ArtifactState) bool { return a.Name == c.Artifact && a.Lookup != c.Lookup }) {
		return c.Lookup
	}
	return ""
}

// trials prints who goes first. It omits canaries that only try the version, which the waves show.
func (p *printer) trials(h Overview) {
	for _, t := range h.Trials {
		switch tried := policy.WithKinds(policy.WithLookup(t.Artifact, t.Lookup), t.Machines); {
		case t.Wave != fleetv1.WaveCanaries:
			p.wrapped("  ", "    ", term.Line(fmt.Sprintf("%s tries %s first, in wave %s%s.", t.Cluster, tried, t.Wave, t.gates(h.Checks))))
		case tried != h.Version:
			p.wrapped("  ", "    ", term.Line(fmt.Sprintf("Canary %s tries %s.", t.Cluster, tried)))
		}
	}
}

func (t Trial) gates(checks []fleetv1.PolicyCheck) (text string) {
	if t.Approvals > 0 {
		text += ", after " + term.Plural(t.Approvals, "approval")
	}
	if slices.ContainsFunc(checks, func(c fleetv1.PolicyCheck) bool { return c.AppliesTo(fleetv1.WaveCanaries) }) {
		text += ", with the checks of the canaries"
	}
	if t.Soak != "" {
		text += ", and soaks for " + t.Soak
	}
	return text
}
