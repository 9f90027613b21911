// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"slices"

	"github.com/windlass-dev/windlass/cmd/windlass/files"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/snaps"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
)

// withSingleControlPlane returns the clusters whose control plane loses its quorum while one machine is upgraded in place.
func withSingleControlPlane(clusters []*fleetv1.WorkloadCluster) []*fleetv1.WorkloadCluster {
	const smallestWithQuorum = 3
	return slices.DeleteFunc(slices.Clone(clusters), func(wc *fleetv1.WorkloadCluster) bool {
		cp := wc.Status.ControlPlane
		if cp == nil || cp.Replicas >= smallestWithQuorum {
			return true
		}
		return !observe.SupportsInPlace(wc) && !cp.RestartsInPlace
	})
}

// refusedClasses describes the clusters that a draft does not upgrade in place because of their ClusterClass; empty if there are none.
func refusedClasses(clusters []*fleetv1.WorkloadCluster) string {
	refused := slices.DeleteFunc(slices.Clone(clusters), func(wc *fleetv1.WorkloadCluster) bool {
		return !observe.SupportsInPlace(wc) || wc.Status.ClusterClass == ""
	})
	if len(refused) == 0 {
		return ""
	}
	return paths(refused) + ": a cluster with a ClusterClass is patched in place only with upgrade.managedTopology: Allow, " +
		"which no draft sets (docs/platforms/canonical-kubernetes.md#clusterclasses)"
}

func inPlaceRisks(clusters []*fleetv1.WorkloadCluster) (warnings []string) {
	if single := withSingleControlPlane(clusters); len(single) > 0 {
		warnings = append(warnings, paths(single)+": with fewer than 3 control plane machines, the Kubernetes API is unavailable while one is "+
			"upgraded. The draft accepts that; review upgrade.singleControlPlane")
	}
	if refused := refusedClasses(clusters); refused != "" {
		warnings = append(warnings, refused)
	}
	return slices.Concat(warnings, snaps.Files(clusters), snaps.Unheld(clusters), snaps.OtherChannels(clusters, "${minor}-classic/stable"))
}

// hasOldAgent reports whether the engine of any cluster cannot wait for a check between machines.
func hasOldAgent(objects *files.Objects) bool {
	members := observe.ByName(objects.Members)
	return slices.ContainsFunc(objects.Clusters, func(wc *fleetv1.WorkloadCluster) bool {
		mc := members[wc.Spec.ManagementCluster]
		return mc != nil && mc.Status.Engine != nil && mc.Status.Engine.AgentLacksBatches
	})
}
