// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"slices"

	"github.com/windlass-dev/windlass/cmd/windlass/files"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/declarers"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
)

const onlyOmitted = noCanaries + " # name one when the policy no longer omits its clusters"

// withoutOmitted removes the clusters that the draft does not select, because a tool keeps applying them.
func (d draft) withoutOmitted(clusters []*fleetv1.WorkloadCluster, objects *files.Objects) []*fleetv1.WorkloadCluster {
	return slices.DeleteFunc(slices.Clone(clusters), func(wc *fleetv1.WorkloadCluster) bool {
		return d.ReplacesMachines() && wc.Status.DeclaredBy.UndoesWrites() && observe.RepositoryOf(objects.Repositories, wc) == nil
	})
}

// hasCanaries reports whether the canaries are chosen, and are not none.
func (d draft) hasCanaries() bool { return d.Canaries != onlyHosts && d.Canaries != onlyOmitted }

// otherClients returns the comment about the other clients that declare the clusters of the drafted policies.
func (r Request) otherClients(s declarers.Selection) string {
	return declarers.Text("# ", slices.Concat(s.Files(), s.Omission(), s.Roles(), s.Repositories(r.Namespace, r.HubFlags)))
}
