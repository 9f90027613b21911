// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/inventory"
)

// fingerprintsOf identifies a management cluster, whose only Node has its name as the provider ID.
func fingerprintsOf(name string) []string {
	var s fleetv1.ManagementClusterStatus
	inventory.DescribeInstallation(&s, []*unstructured.Unstructured{object(schema.GroupVersionKind{Kind: "Node"}, name, nil, fields{"providerID": name})})
	return s.Fingerprints
}

// runsLabel tells only the judge which management cluster a cluster is.
const runsLabel = "example.com/runs"

// Run makes the cluster a management cluster, until its upgrade has replaced the control plane.
func (o Owner) Run(managementCluster string) {
	o.SetLabel(runsLabel, managementCluster)
	c := o.env.view(o.cluster.server, o.cluster.name)
	o.env.SetField(c.server, "Machine", c.nodesOf(c.name + "-cp")[0], managementCluster, "spec", "providerID")
}

func manages(cluster *unstructured.Unstructured, managementCluster string) bool {
	is := cluster.GetAnnotations()
	return is["fleet.windlass.dev/runs-hub"] == "true" || is["fleet.windlass.dev/runs-management-cluster"] == managementCluster ||
		cluster.GetLabels()[runsLabel] == managementCluster
}

// startsBesideHost finds a claimed cluster, in any management cluster, that manages this one or is managed by it.
func (c clusterView) startsBesideHost() string {
	for _, server := range slices.Sorted(maps.Keys(c.env.members)) {
		for _, other := range c.env.Objects(server, "Cluster") {
			if c.object == nil || other.GetUID() == c.object.GetUID() || other.GetAnnotations()[claimKey] == "" {
				continue
			}
			if manages(other, c.server) || manages(c.object, server) {
				return "a machine starts while " + other.GetName() + " is being upgraded, and one of the two clusters manages the other"
			}
		}
	}
	return ""
}
