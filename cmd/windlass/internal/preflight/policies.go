// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package preflight

import (
	"cmp"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/files"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/upcoming"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
)

// Fleet describes the upgrades of clusters that no plan includes.
type Fleet struct {
	inventory observe.Inventory
	policies  map[*fleetv1.WorkloadCluster][]*fleetv1.RolloutPolicy
}

// NewFleet finds the policies that select each cluster.
func NewFleet(o *files.Objects) Fleet {
	f := Fleet{
		inventory: observe.Inventory{Members: observe.ByName(o.Members), Clusters: o.Clusters, Repositories: o.Repositories},
		policies:  map[*fleetv1.WorkloadCluster][]*fleetv1.RolloutPolicy{},
	}
	for _, p := range o.Policies {
		series := observe.Namespace{Inventory: f.inventory, Policies: o.Policies}.Series(p)
		clusters := series.Selected()
		if len(p.Spec.PatchedBy) > 0 {
			clusters = observe.AwaitingMinorUpgrade(series)
		}
		for _, wc := range clusters {
			if cmp.Or(p.Namespace, wc.Namespace) == wc.Namespace {
				f.policies[wc] = append(f.policies[wc], p)
			}
		}
	}
	return f
}

// NextPatch returns the upgrade that a policy would give a cluster with its next release, if it follows releases and selects the cluster.
func (f Fleet) NextPatch(policyName string, wc *fleetv1.WorkloadCluster, now time.Time) (u observe.PlannedUpgrade, found bool) {
	for _, p := range f.policies[wc] {
		if p.Name == policyName && p.Spec.Target.Follow != nil && wc.Status.Unsupported == "" {
			return upcoming.Upgrade(observe.Namespace{Inventory: f.inventory}.Series(p), wc, now), true
		}
	}
	return u, false
}

// Upgrade returns an upgrade without a version, with the node image of a policy that the cluster follows. Without such a policy
// the next image is unknown, so a fixed one is only a warning.
func (f Fleet) Upgrade(wc *fleetv1.WorkloadCluster, now time.Time) observe.PlannedUpgrade {
	for _, p := range f.policies[wc] {
		if u, found := f.NextPatch(p.Name, wc, now); found {
			u.Target = ""
			return u
		}
	}
	u := observe.UpgradeOf(wc.DeepCopy(), f.inventory.Members[wc.Spec.ManagementCluster], nil, now)
	u.Declared = observe.RepositoryOf(f.inventory.Repositories, wc) != nil
	for _, group := range u.Groups {
		if source := group.KubeletSource; source != nil && source.Type != fleetv1.KubeletScript {
			source.Unless = cmp.Or(source.Unless, "the upgrade also changes that image")
		}
	}
	return u
}
