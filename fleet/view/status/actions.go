// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
)

// requiredActions holds what the fleet needs from a user, and the clusters that each action names.
type requiredActions struct {
	items []advice.Item
	named map[key]bool
}

func indexActions(items []advice.Item) requiredActions {
	all := requiredActions{items: items, named: map[key]bool{}}
	for _, item := range items {
		if item.Kind == "WorkloadCluster" {
			all.named[key{item.Namespace, item.Name}] = true
		}
		for _, cause := range item.Causes {
			all.named[key{item.Namespace, cause.Cluster}] = true
		}
		for _, hold := range item.CausedHolds {
			all.named[key{hold.Namespace, hold.Cluster}] = true
		}
	}
	return all
}

// Required returns the required actions of the fleet, as advice.Required does. It finds them at the first call.
func (f *Fleet) Required() []advice.Item { return f.required().items }

// RequiresAction reports whether a required action names the cluster.
func (c *Cluster) RequiresAction() bool { return c.fleet.required().named[key{c.Namespace, c.Name}] }

// Actions returns the required actions that name the cluster, or that stop the hub, its management cluster, its policies or its rollouts.
func (c *Cluster) Actions() []advice.Item {
	return slices.DeleteFunc(slices.Clone(c.fleet.Required()), func(item advice.Item) bool { return !c.isConcernedBy(item) })
}

func (c *Cluster) isConcernedBy(item advice.Item) bool {
	hasCause := func(path string) bool {
		return slices.ContainsFunc(item.Causes, func(cause advice.Cause) bool { return cause.Cluster == path })
	}
	switch {
	case item.Kind == "Hub":
		return true
	case item.Namespace != c.Namespace:
		return false
	case item.Reason == "EndOfLife" && c.isLeavingItsMinorVersion():
		return false // The item is about the other clusters of its policy.
	case item.Name == c.Name, hasCause(c.Name):
		return true
	case item.Reason == "ClusterOmitted":
		return false // It stops none of the clusters that its policy includes.
	case item.Kind == "ManagementCluster":
		return item.Name == c.Object.Spec.ManagementCluster
	case item.Kind == "RolloutPolicy":
		return slices.ContainsFunc(c.Policies, func(p *fleetv1.RolloutPolicy) bool {
			return p.Name == item.Name || slices.Contains(item.OtherPolicies, p.Name)
		})
	}
	// A cause without a cluster concerns the whole rollout. Its message may name the cluster that has failed.
	return item.Kind == "Rollout" && hasCause("") && slices.ContainsFunc(c.Progress.Upgrades, func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Spec.Rollout.Name == item.Name && c.stageIn(cu) != ""
	})
}

func (c *Cluster) isLeavingItsMinorVersion() bool {
	return advice.EndOfLifeUnderWay(c.fleet.State, c.fleet.Time)[c.Object] != ""
}
