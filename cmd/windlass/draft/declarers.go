// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"slices"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// preferSelected removes the clusters that the draft omits because a tool keeps applying them, unless that would leave none. The policy
// selects those as soon as a ClusterRepository declares them, and must have its canary by then.
func (d draft) preferSelected(clusters []*fleetv1.WorkloadCluster, objects *model.Snapshot) []*fleetv1.WorkloadCluster {
	selected := slices.DeleteFunc(slices.Clone(clusters), func(wc *fleetv1.WorkloadCluster) bool { return d.omits(wc, objects) })
	if len(selected) == 0 {
		return clusters
	}
	return selected
}

func (d draft) omits(wc *fleetv1.WorkloadCluster, objects *model.Snapshot) bool {
	return d.ReplacesMachines() && wc.Status.DeclaredBy.UndoesWrites() && model.RepositoryOf(objects.Repositories, wc) == nil
}

// otherClients returns the comment about the other clients that declare the clusters of the drafted policies.
func (r Request) otherClients(s findings.DeclaredSelection) string {
	return findings.DeclarerText("# ", slices.Concat(s.Files(), s.Omission(), s.Roles(), s.Repositories(r.Namespace, r.HubFlags)))
}
