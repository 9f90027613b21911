// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

// Read reads a workload cluster from the cache. A cluster with another UID counts as missing (invariant
// "Identity"), and an empty uid matches any cluster with this name. Before it is reported as missing it is read
// live, because the cache may be stale. A cluster outside the registered namespaces is missing too.
func (m Member) Read(ctx context.Context, key types.NamespacedName, uid types.UID) (workload.ClusterState, error) {
	if len(m.namespaces) > 0 && !slices.Contains(m.namespaces, key.Namespace) {
		return workload.ClusterState{}, nil
	}
	object := capi.Object(m.Kinds.Cluster)
	another := func() bool { return uid != "" && object.GetUID() != uid }
	err := m.Cluster.GetClient().Get(ctx, key, object, client.UnsafeDisableDeepCopy)
	if apierrors.IsNotFound(err) || (err == nil && another()) {
		object = capi.Object(m.Kinds.Cluster) // The previous object is shared with the cache.
		err = m.Cluster.GetAPIReader().Get(ctx, key, object)
	}
	switch {
	case apierrors.IsNotFound(err):
		return workload.ClusterState{}, nil
	case err != nil:
		return workload.ClusterState{}, fmt.Errorf("reading cluster %s: %w", key, err)
	case another():
		return workload.ClusterState{}, nil
	}
	w, err := workload.Read(ctx, m.Cluster.GetClient(), m.Kinds, capi.ParseCluster(object))
	w.MachinePoolsUnread = m.MachinePoolsUnread
	return w, err
}
