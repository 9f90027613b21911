// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/simulate"
	"github.com/windlass-dev/windlass/policy/text"
)

func proposes(repo *fleetv1.ClusterRepository) bool { return repo.Spec.PushBranch != "" }

// addReview replaces the progress of an upgrade that still needs a merge, since no machine has started.
func (r *Rollout) addReview(d *simulate.Details, cu *fleetv1.ClusterUpgrade, c *policy.Cluster) {
	if c.Review != policy.ReviewDue && c.Review != policy.ReviewOpen || cluster.Final(c.Phase) {
		return
	}
	repo := cmp.Or(model.Named(r.Hub.Repositories, cu.Spec.Repository.Name), &fleetv1.ClusterRepository{}).Spec
	proposal := cluster.Proposal{
		Branch: repo.PushBranch + "/" + cu.Path() + "/…", Into: repo.Branch, ReviewTimeout: repo.TimeoutOfReview(),
		Repair: cu.Spec.Repair || r.Hub.Rollout.IsRollback(),
	}
	if p := cu.Status.AwaitedProposal(); p != nil {
		proposal.Branch, proposal.Since = p.Branch, p.Since.Time
	}
	*d = simulate.Details{NodeGroups: d.NodeGroups, Repository: cu.Spec.Repository.Name, Proposal: proposal}
}

// Reviews summarizes the upgrades that start with a merge.
type Reviews struct {
	Clusters int `json:"clusters"`
	// Time is how long the forecast assumes that each review takes. It is absent for an immediate merge.
	Time string `json:"time,omitempty"`
}

// reviews returns nil if no upgrade of a simulation is proposed.
func (r *Rollout) reviews(t *Simulation) *Reviews {
	var all Reviews
	for _, d := range r.initial {
		if d.Repository != "" {
			all.Clusters++
		}
	}
	if all.Clusters == 0 {
		return nil
	}
	if t.reviewTime > 0 {
		all.Time = text.Duration(t.reviewTime)
	}
	return &all
}

// reviewRules prints, once for all steps, what a review changes about the rules of a policy.
func (p *printer) reviewRules(r *Reviews) {
	if r == nil || p.reviewsExplained {
		return
	}
	p.reviewsExplained = true
	p.line("PULL REQUESTS: the reviewer decides when machines change")
	for _, rule := range []string{
		"A merge starts the control plane, even outside a maintenance window. If the version is unchanged, the pools may start with it.",
		"Checks and backups run before the proposal, so they may be stale at the merge. Deadlines start at the merge.",
		"The times assume immediate merges. To try a longer review, run windlass simulate with --review-time.",
	} {
		p.wrapped("  ", "    ", rule)
	}
	p.line("")
}

// reviewTime prints the assumption of a simulation.
func (p *printer) reviewTime(r *Reviews) {
	if r == nil {
		return
	}
	when := "immediately"
	if r.Time != "" {
		when = "after " + r.Time
	}
	p.line("For %s, the hub proposes the upgrade. Each proposal is merged %s (--review-time).", term.Plural(r.Clusters, "cluster"), when)
}
