// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package drive

import (
	"context"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

// MarkCluster annotates a Cluster that Git declares as Replace would, and leaves its spec alone. Empty values remove an annotation.
func (m Member) MarkCluster(ctx context.Context, seen capi.Cluster, annotations map[string]string) error {
	c := set(workload.ReplacingKey, m.Holder.String())
	for key, value := range annotations {
		if c[key] = nil; value != "" {
			c[key] = &value
		}
	}
	return m.patchGroup(ctx, seen, NodeGroup{Meta: seen.Meta, GVK: m.Kinds.Cluster}, c)
}

// ForgetCommit removes the announcement of a commit from a Cluster.
func (m Member) ForgetCommit(ctx context.Context, seen capi.Cluster) error {
	return m.patchGroup(ctx, seen, NodeGroup{Meta: seen.Meta, GVK: m.Kinds.Cluster}, remove(workload.PendingCommitKey))
}
