// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"context"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Input is what a report is built from: the hub's objects of one namespace or of all, in any order.
type Input struct {
	// Namespace that was read; empty: all. Policy to report on; empty: all.
	Namespace, Policy string
	// Leader is the result of ReadLeader. If it is nil, the report says nothing about the hub itself.
	Leader *Leader
	// The objects.
	ManagementClusters []fleetv1.ManagementCluster
	WorkloadClusters   []fleetv1.WorkloadCluster
	Policies           []fleetv1.RolloutPolicy
	Rollouts           []fleetv1.Rollout
	ClusterUpgrades    []fleetv1.ClusterUpgrade
	// Catalogs are optional. They tell whether the release of a hold would install a blocked version.
	Catalogs []fleetv1.VersionCatalog
}

// Load reads the hub's objects of a namespace; an empty one reads all. It writes nothing and reads no member.
func Load(ctx context.Context, hub client.Reader, namespace string) (Input, error) {
	var (
		members  fleetv1.ManagementClusterList
		clusters fleetv1.WorkloadClusterList
		policies fleetv1.RolloutPolicyList
		rollouts fleetv1.RolloutList
		upgrades fleetv1.ClusterUpgradeList
	)
	for _, of := range []struct {
		kind string
		list client.ObjectList
	}{
		{"ManagementClusters", &members},
		{"WorkloadClusters", &clusters},
		{"RolloutPolicies", &policies},
		{"Rollouts", &rollouts},
		{"ClusterUpgrades", &upgrades},
	} {
		if err := hub.List(ctx, of.list, client.InNamespace(namespace)); err != nil {
			return Input{}, fmt.Errorf("listing %s: %w", of.kind, err)
		}
	}
	return Input{
		Namespace: namespace, ManagementClusters: members.Items, WorkloadClusters: clusters.Items,
		Policies: policies.Items, Rollouts: rollouts.Items, ClusterUpgrades: upgrades.Items,
		Catalogs: catalogsForHolds(ctx, hub, namespace, clusters.Items),
	}, nil
}

// catalogsForHolds reads the catalogs if a cluster has a hold. A user who may not read them gets a warning without the catalog's name.
func catalogsForHolds(ctx context.Context, hub client.Reader, namespace string, clusters []fleetv1.WorkloadCluster) []fleetv1.VersionCatalog {
	var catalogs fleetv1.VersionCatalogList
	held := slices.ContainsFunc(clusters, func(wc fleetv1.WorkloadCluster) bool { return len(wc.Status.Holds) > 0 })
	if !held || hub.List(ctx, &catalogs, client.InNamespace(namespace)) != nil {
		return nil
	}
	return catalogs.Items
}
