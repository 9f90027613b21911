// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/act"
	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
)

// The code in explain*.go explains one cluster: what it runs, what is happening to it and what comes next. For a cluster that waits,
// it repeats the hub's decision and prints the start conditions.

// Explanation explains the upgrade state of one cluster.
type Explanation struct {
	// Path is <management cluster>/<namespace>/<name>.
	Path string
	// Namespace of its WorkloadCluster on the hub.
	Namespace string
	// Rollouts lists the rollouts that are upgrading the cluster, or else the last one that did.
	Rollouts []InRollout
	// Behind are the policies that select the cluster, and whose last rollout has left it without their target.
	Behind []string
	// Kubelets are the versions that it runs.
	Kubelets []string
	// Unread describes the inputs that could not be read. It is empty if all were read.
	Unread string
	// HubFlags select the hub in the commands of Text. They may be empty.
	HubFlags string
	// All makes Text add the conditions that are met, the node groups, and the values for the cluster's manifest.
	All bool

	status *status.Cluster
	// repository locates the cluster in Git. It is empty unless a ClusterRepository declares it.
	repository string
	// omitted is set if a policy omits the cluster, and no other one selects it.
	omitted findings.List
	// sources is the table of its node groups.
	sources string
	// policies describes the next steps of the policies that select the cluster.
	policies []string
	// required are the actions for it that InRollout does not have.
	required []advice.Item
	// suspected are its faults that the hub cannot confirm.
	suspected []advice.Item
	findings  findings.List
	summary   ExplanationSummary
	object    *fleetv1.WorkloadCluster
	reachable bool
	now       time.Time
}

// InRollout is a cluster in one rollout.
type InRollout struct {
	Rollout *fleetv1.Rollout
	Upgrade *fleetv1.ClusterUpgrade
	// Conditions are the start conditions. They are empty once the upgrade has started or finished.
	Conditions []policy.Condition

	recovered bool
	steps     []advice.Step
	// reverted means that the upgrade has succeeded, and that another client has undone it.
	reverted bool
	// rollback is the Rollout that undoes the upgrade, or nil.
	rollback *fleetv1.Rollout
}

// SearchScope is the scope of a search.
type SearchScope struct {
	// Namespace of the cluster on the hub.
	Namespace string
	// HubNamespace is the hub's own namespace, whose Freezes apply to all namespaces.
	HubNamespace string
}

// FindCluster finds a cluster by its path or a unique suffix of it, and evaluates its start conditions as the hub does.
func FindCluster(ctx context.Context, hub client.Reader, in SearchScope, name string, now time.Time) (Explanation, error) {
	s, err := hubstate.Read(ctx, hub, hubstate.Scope{Namespace: in.Namespace, HubNamespace: in.HubNamespace, With: hubstate.Rollouts | hubstate.CheckRuns | hubstate.Lease})
	if err != nil {
		return Explanation{}, err
	}
	wc, err := act.WorkloadCluster(name, "namespace "+in.Namespace, s.WorkloadClusters)
	if err != nil {
		return Explanation{}, err
	}
	return explain(status.Of(s, now).Cluster(wc.Namespace, wc.Path()), s, now), nil
}

func explain(own *status.Cluster, s *hubstate.State, now time.Time) Explanation {
	wc, actions := own.Object, own.Actions()
	c := Explanation{
		Path: own.Name, Namespace: own.Namespace, Rollouts: rollouts(own, s, now), Unread: strings.Join(s.Warnings(), "; "),
		Kubelets: hubstate.Kubelets(wc, policy.ControlPlaneFirst), repository: findings.Locate(s, wc), sources: findings.ImageSources(wc), now: now,
		status: own, object: wc, reachable: s.IsReachable(wc), omitted: findings.OfOmitted(s, wc),
		suspected: advice.Suspected(s, []*fleetv1.WorkloadCluster{wc}),
	}
	for _, p := range s.Policies {
		explained := func(in InRollout) bool {
			return in.Rollout.Spec.Policy.UID == p.UID && (in.recovered || in.reverted || len(in.steps) > 0 || in.Rollout.IsRollback())
		}
		if p.Status.Behind != nil && slices.Contains(p.Status.Behind.Clusters, c.Path) && !slices.ContainsFunc(c.Rollouts, explained) {
			c.Behind = append(c.Behind, p.Name)
		}
	}
	c.policies = slices.Concat(releasesOnTheirWay(own), minorUpgradeNotes(s, wc))
	c.findings = findings.Find(findings.Input{State: s, Now: now, Clusters: []*fleetv1.WorkloadCluster{wc}}, findings.Status)
	c.summary = ExplanationSummary{
		Cluster: c.Path, Namespace: c.Namespace, DeclaredBy: wc.Status.DeclaredBy, File: advice.FileEdits(s, wc), Required: actions, Next: NextUpgradeOf(s, own.Next(), now),
		Status: own.Row(),
	}
	if wc.Status.Verified != nil {
		c.summary.Revert = wc.Status.Verified.Revert
	}
	c.required = slices.DeleteFunc(slices.Clone(actions), func(item advice.Item) bool {
		return item.Kind == "Rollout" && slices.ContainsFunc(c.Rollouts, func(in InRollout) bool { return in.Rollout.Name == item.Name && len(in.steps) > 0 })
	})
	return c
}

// releasesOnTheirWay says why the policies of a cluster have not started its next releases.
func releasesOnTheirWay(own *status.Cluster) (lines []string) {
	for _, r := range own.Progress.Pending {
		next := r.Next
		if own.Release.Compared != nil && own.Release.Compared.Version == next && strings.HasPrefix(own.Release.Wants, next+" ") {
			next = own.Release.Wants // Only its image or revision is new.
		}
		lines = append(lines, fmt.Sprintf("Policy %s has not started %s: %s", r.Policy.Name, next, r.Message))
	}
	return lines
}

// rollouts adds the details to the upgrades of a cluster.
func rollouts(own *status.Cluster, s *hubstate.State, now time.Time) (all []InRollout) {
	for _, cu := range own.Progress.Upgrades {
		ro := s.Rollout(cu.Namespace, cu.Spec.Rollout.Name)
		in := InRollout{
			Rollout: ro, Upgrade: cu, recovered: s.Recovered(ro, cu), steps: advice.ForCluster(s, ro, cu, now),
			rollback: s.Rollout(cu.Namespace, cu.Spec.RolledBackBy),
			reverted: cu.Status.Phase == fleetv1.UpgradeSucceeded && own.Object.Status.Verified.WentBack(),
		}
		if ro.Status.EndedAt == nil && !followsProposal(cu) {
			in.Conditions = policy.Explain(s.Fleet(ro), cu.Name, now)
		}
		all = append(all, in)
	}
	return all
}

// followsProposal reports whether the proposal of an upgrade says more than its start conditions, although it may have no slot. The hub
// proposes a withdrawn one again when those are met.
func followsProposal(cu *fleetv1.ClusterUpgrade) bool {
	return findings.ProposalBranch(cu) != "" && (cu.Status.Commit.Hash != "" || cu.Status.Commit.Proposal.WithdrawnAt == nil)
}
