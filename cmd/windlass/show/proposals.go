// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
)

// Proposal is an upgrade that awaits the merge of its branch.
type Proposal struct {
	// Namespace contains Rollout and Repository on the hub. Cluster has the form <management cluster>/<namespace>/<name>.
	Namespace  string `json:"namespace"`
	Rollout    string `json:"rollout"`
	Cluster    string `json:"cluster"`
	Repository string `json:"repository"`
	// Branch has Commit, which gives the cluster Version.
	Branch  string `json:"branch"`
	Commit  string `json:"commit"`
	Version string `json:"version"`
	// Since is when the review started.
	Since metav1.Time `json:"since"`
	// Why is the reason of the cluster.
	Why *advice.Why `json:"why"`
	// Freeze names an active Freeze that covers the cluster, and cannot prevent the merge.
	Freeze string `json:"freeze,omitempty"`
}

// openInGit returns the proposals of some rollouts, and a warning for each proposal or commit that a Freeze does not stop.
func (x *index) openInGit(rollouts []Rollout, now time.Time) (proposals []Proposal, warnings findings.List) {
	for _, shown := range rollouts {
		ro := x.Rollout(shown.Namespace, shown.Name)
		for _, cu := range x.UpgradesIn(ro) {
			open := outcome.OpenInGit(cu)
			if open == "" || cu.Status.Settled { // After a skip, the held pools require action, which names the commit.
				continue
			}
			freeze := x.freezeOf(ro, cu, now)
			if freeze != "" {
				warnings = append(warnings, findings.Of(findings.FreezeDoesNotHold, "Freeze "+freeze, "Freeze "+freeze+" does not hold "+cu.Path()+": "+open)...)
			}
			if p := cu.Status.AwaitedProposal(); p != nil {
				proposals = append(proposals, Proposal{
					Namespace: cu.Namespace, Rollout: ro.Name, Cluster: cu.Path(), Repository: cu.Spec.Repository.Name, Branch: p.Branch, Commit: p.Hash,
					Version: cu.Spec.Owners[0].Version, Since: p.Since, Why: status.UpgradeWhy(cu, nil), Freeze: freeze,
				})
			}
		}
	}
	return proposals, warnings
}

// freezeOf returns the name of a Freeze that forbids new machines in a cluster now, or an empty string.
func (x *index) freezeOf(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade, now time.Time) string {
	if urgent := cu.Spec.Urgent; len(x.Freezes) == 0 || urgent != nil && slices.Contains(urgent.Bypass, fleetv1.BypassFreeze) {
		return ""
	}
	for _, f := range x.Fleet(ro).Freezes {
		active := !now.Before(f.From) && (f.Until.IsZero() || now.Before(f.Until))
		if active && !f.NewClustersOnly && (f.All || f.Clusters[cu.Name]) {
			return f.Name
		}
	}
	return ""
}

// proposals has each branch on a line of its own, so that it can be copied.
func (p *page) proposals() string {
	var b strings.Builder
	if len(p.Proposals) > 0 {
		b.WriteString("\nAWAITING A MERGE\n")
	}
	for _, proposal := range p.Proposals {
		state := "for " + p.age(&proposal.Since)
		switch why := proposal.Why; {
		case proposal.Freeze != "", policy.ReasonIs(why.Reason, policy.UserStop):
			state += ", do not merge now: " + p.reason(why.Reason)
		case why.RequiresAction():
			state += ", action required"
		case why.Reason != policy.ReasonWaitingForMerge:
			state += ", " + p.reason(why.Reason)
		case why.Until != fleetv1.UntilEvent && why.Until != "":
			state += ", review due by " + p.until(why)
		}
		b.WriteString(wrap("  ", "    ", fmt.Sprintf("%s to %s, %s", p.name(proposal.Namespace, proposal.Cluster), proposal.Version, state)))
		b.WriteString("    " + term.Line(proposal.Branch) + "\n")
	}
	return b.String()
}
