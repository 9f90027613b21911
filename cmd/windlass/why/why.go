// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package why explains why a cluster has not started: it repeats the hub's decision and prints each start condition with its
// result.
package why

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/act"
	"github.com/windlass-dev/windlass/cmd/windlass/files"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/images"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/repositories"
	"github.com/windlass-dev/windlass/cmd/windlass/report"
	"github.com/windlass-dev/windlass/fleet/advice"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/hubstate"
	"github.com/windlass-dev/windlass/fleet/next"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// Cluster explains the upgrade state of one cluster.
type Cluster struct {
	// Path is <management cluster>/<namespace>/<name>.
	Path string
	// Namespace of its WorkloadCluster on the hub.
	Namespace string
	// Rollouts lists the rollouts that are upgrading the cluster, or else the last one that did.
	Rollouts []InRollout
	// Behind are the policies that select the cluster, and whose target it does not have.
	Behind []string
	// Kubelets are the versions that it runs.
	Kubelets []string
	// Unread describes the inputs that could not be read. It is empty if all were read.
	Unread string
	// HubFlags select the hub in the commands of Text. They may be empty.
	HubFlags string

	// repository locates the cluster in Git. It is empty unless a ClusterRepository declares it.
	repository string
	// declaration names the client that declares its version.
	declaration declaration
	// sources is the table of its node groups.
	sources string
	// policies describes the next steps of the policies that select the cluster.
	policies []string
	// required are the actions for it that InRollout does not have.
	required []advice.Item
	// suspected are its faults that the hub cannot confirm.
	suspected []advice.Item
	// incidents are its faults since an upgrade.
	incidents []report.Incident
	summary   Summary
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
	// unfinished means that this upgrade or an earlier one has changed the cluster, and that none has succeeded since.
	unfinished bool
	// reverted means that the upgrade has succeeded, and that another client has undone it.
	reverted bool
	// leftToHub means that its failure requires no action, since the hub may still retry or repair the cluster.
	leftToHub bool
	// rollback is the Rollout that undoes the upgrade, or nil.
	rollback *fleetv1.Rollout
}

// In is the scope of a search.
type In struct {
	// Namespace of the cluster on the hub.
	Namespace string
	// HubNamespace is the hub's own namespace, whose Freezes apply to all namespaces.
	HubNamespace string
}

// Find finds a cluster by its path or a unique suffix of it, and evaluates its start conditions as the hub does.
func Find(ctx context.Context, hub client.Reader, in In, name string, now time.Time) (Cluster, error) {
	s, err := hubstate.Read(ctx, hub, hubstate.Scope{Namespace: in.Namespace, HubNamespace: in.HubNamespace, With: hubstate.Rollouts | hubstate.CheckRuns})
	if err != nil {
		return Cluster{}, err
	}
	wc, err := act.WorkloadCluster(name, "namespace "+in.Namespace, s.WorkloadClusters)
	if err != nil {
		return Cluster{}, err
	}
	path := wc.Path()
	c := Cluster{
		Path: path, Namespace: in.Namespace, Rollouts: rollouts(s, path, now), Unread: strings.Join(s.Warnings(), "; "),
		Kubelets: hubstate.Kubelets(wc, policy.ControlPlaneFirst), repository: repositories.Locate(s, wc), sources: images.Sources(wc), now: now,
		object: wc, reachable: s.IsReachable(wc),
	}
	image := images.Compare(&files.Objects{
		Clusters: []*fleetv1.WorkloadCluster{wc}, Members: s.ManagementClusters, Policies: s.Policies, Catalogs: s.Catalogs, Repositories: s.Repositories,
		Rollouts: s.Rollouts, Upgrades: s.ClusterUpgrades,
	})[wc]
	var selecting []string
	for _, p := range s.Policies {
		explained := func(in InRollout) bool {
			return in.Rollout.Spec.Policy.UID == p.UID && (in.recovered || in.reverted || len(in.steps) > 0 || in.Rollout.IsRollback())
		}
		if p.Status.Behind != nil && slices.Contains(p.Status.Behind.Clusters, path) && !slices.ContainsFunc(c.Rollouts, explained) {
			c.Behind = append(c.Behind, p.Name)
		}
		if appliesTo(s, p, wc) {
			selecting, c.policies = append(selecting, p.Name), append(c.policies, c.next(p, image)...)
		}
	}
	c.policies = append(c.policies, minorUpgradeNotes(s, wc, now)...)
	c.policies = append(c.policies, asWarnings(advice.IgnoredChecks(s, []*fleetv1.WorkloadCluster{wc}))...)
	c.declaration = declarationOf(s, wc, len(selecting) > 0)
	status, err := report.Of(s, "", now)
	if err != nil {
		return Cluster{}, err
	}
	markLeftToHub(c.Rollouts, status)
	c.incidents = slices.DeleteFunc(status.Incidents, func(x report.Incident) bool { return x.Cluster != path })
	c.suspected = advice.Suspected(s, []*fleetv1.WorkloadCluster{wc})
	c.summary = Summary{Cluster: path, Namespace: in.Namespace, DeclaredBy: wc.Status.DeclaredBy, File: advice.FileEdits(s, wc)}
	c.summary.Next = next.NewFinder(s, now).Of(wc)
	if wc.Status.Verified != nil {
		c.summary.Revert = wc.Status.Verified.Revert
	}
	status.Required = withOwnEndOfLife(status.Required, s, wc, now)
	c.summary.Required = slices.DeleteFunc(slices.Clone(status.Required), func(item advice.Item) bool {
		names := func(cause advice.Cause) bool { return cause.Cluster == path }
		return !c.concerns(item, wc, selecting) && !slices.ContainsFunc(item.Causes, names)
	})
	c.required = slices.DeleteFunc(status.Required, func(item advice.Item) bool { return !c.concerns(item, wc, selecting) })
	return c, nil
}

func asWarnings(texts []string) (lines []string) {
	for _, text := range texts {
		lines = append(lines, "Warning: "+text+".")
	}
	return lines
}

func markLeftToHub(all []InRollout, status report.Report) {
	for i, in := range all {
		all[i].leftToHub = in.isLeftToHub(status)
	}
}

func (in InRollout) isLeftToHub(status report.Report) bool {
	i := slices.IndexFunc(status.Rollouts, func(ro report.Rollout) bool { return ro.Name == in.Rollout.Name })
	if i < 0 || in.Upgrade.Status.Phase != fleetv1.UpgradeFailed || in.Rollout.Status.EndedAt != nil {
		return false
	}
	for c := range status.Rollouts[i].Clusters {
		if c.Name == in.Upgrade.Path() {
			return c.Why.Until != fleetv1.UntilAct
		}
	}
	return false
}

// FreezesUnread returns a warning that the Freezes of the hub's own namespace could not be read.
//
// Deprecated: Use hubstate.State.Warnings.
func FreezesUnread(namespace string) string { return hubstate.FreezesUnread(namespace) }

// next describes the versions that a policy has yet to start for the cluster, and why they are waiting.
func (c Cluster) next(p *fleetv1.RolloutPolicy, image images.Status) (lines []string) {
	for _, step := range observe.NextReleases(p, c.Kubelets...) {
		if step.Gain > release.GainsValues {
			lines = append(lines, fmt.Sprintf("Policy %s has not started %s. %s: %s", p.Name, step.Next, step.Reason, step.Message))
		} else if image.Old {
			lines = append(lines, fmt.Sprintf("Policy %s has not started %s with %s. %s: %s", p.Name, step.Next, image.Newest, step.Reason, step.Message))
		}
	}
	if len(lines)+len(c.Rollouts)+len(c.Behind) == 0 {
		return []string{"Policy " + p.Name + " selects it, and has planned no upgrade for it."}
	}
	return lines
}

// concerns reports whether an item stops the cluster, unless the cluster has steps of its own in that rollout.
func (c Cluster) concerns(item advice.Item, wc *fleetv1.WorkloadCluster, policies []string) bool {
	switch item.Kind {
	case "RolloutPolicy":
		return slices.ContainsFunc(policies, func(name string) bool { return name == item.Name || slices.Contains(item.OtherPolicies, name) })
	case "ManagementCluster":
		return item.Name == wc.Spec.ManagementCluster
	}
	var in InRollout
	if i := slices.IndexFunc(c.Rollouts, func(in InRollout) bool { return item.Kind == "Rollout" && in.Rollout.Name == item.Name }); i >= 0 {
		in = c.Rollouts[i]
	}
	return item.Name == c.Path || len(in.steps) == 0 && slices.ContainsFunc(item.Causes, func(cause advice.Cause) bool {
		return cause.Cluster == c.Path || cause.Cluster == "" && in.Upgrade != nil && in.Upgrade.Status.EndedAt == nil
	})
}

// rollouts returns the rollouts that are upgrading a cluster, sorted by age, or else the last one that did.
func rollouts(s *hubstate.State, path string, now time.Time) []InRollout {
	var open, last []InRollout
	unfinished := false
	for _, cu := range s.UpgradesOf(s.Namespace, path) {
		ro := s.Rollout(cu.Namespace, cu.Spec.Rollout.Name)
		if ro == nil || ro.UID != cu.Spec.Rollout.UID {
			continue
		}
		in := InRollout{Rollout: ro, Upgrade: cu, recovered: s.Recovered(ro, cu), steps: advice.ForCluster(s, ro, cu, now)}
		in.rollback = s.Rollout(cu.Namespace, cu.Spec.RolledBackBy)
		if wc := s.ClusterOf(cu); wc != nil && cu.Status.Phase == fleetv1.UpgradeSucceeded {
			in.reverted = wc.Status.Verified.WentBack()
		}
		if in.recovered || cu.Status.Phase == fleetv1.UpgradeSucceeded {
			unfinished = false
		} else if hasChanged(cu) {
			unfinished = true
		}
		in.unfinished = unfinished
		if last = []InRollout{in}; ro.Status.EndedAt == nil {
			if !followsProposal(cu) {
				in.Conditions = policy.Explain(s.Fleet(ro), cu.Name, now)
			}
			open = append(open, in)
		}
	}
	if len(open) == 0 {
		return last
	}
	return open
}

// hasChanged reports whether an upgrade has reached a node group.
func hasChanged(cu *fleetv1.ClusterUpgrade) bool {
	return slices.ContainsFunc(cu.Status.Owners, func(o fleetv1.OwnerProgress) bool { return o.GrantedAt != nil })
}

// followsProposal reports whether the proposal of an upgrade says more than its start conditions, although it may have no slot. The hub
// proposes a withdrawn one again when those are met.
func followsProposal(cu *fleetv1.ClusterUpgrade) bool {
	return repositories.Branch(cu) != "" && (cu.Status.Commit.Hash != "" || cu.Status.Commit.Proposal.WithdrawnAt == nil)
}
