// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// A hub is restored in a network that a firewall keeps from the workload clusters. If it took them for clusters that it has never
// reached, it would upgrade them all without checking their workloads. WorkloadClusters are not restored, so a backup records the
// condition APIReached on their ManagementCluster.

// ReachedClusters returns the value of fleetv1.ReachedClustersAnnotation. It keeps the keys of an earlier restore, whose clusters may
// not have been observed again.
func ReachedClusters(mc metav1.Object, clusters []fleetv1.WorkloadCluster) string {
	keys := sets.New(strings.Fields(mc.GetAnnotations()[fleetv1.ReachedClustersAnnotation])...)
	for i := range clusters {
		wc := &clusters[i]
		isOwn := wc.Namespace == mc.GetNamespace() && wc.Spec.ManagementCluster == mc.GetName()
		if isOwn && meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.APIReachedCondition) {
			keys.Insert(clusterKey(wc.Name))
		}
	}
	return strings.Join(sets.List(keys), " ")
}

// WasReachedBeforeRestore reports whether the hub of a backup had reached the API of a cluster, by the name of its WorkloadCluster.
func WasReachedBeforeRestore(mc *fleetv1.ManagementCluster, workloadCluster string) bool {
	return strings.Contains(mc.Annotations[fleetv1.ReachedClustersAnnotation], clusterKey(workloadCluster))
}
