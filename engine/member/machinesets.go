// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
)

// MachineSets reads all MachineSets of a pool, including old ones. The cache of a hub finds them by their cluster.
func (m Member) MachineSets(ctx context.Context, r client.Reader, cluster string, pool types.NamespacedName) ([]capi.MachineSet, error) {
	list := capi.List(m.Kinds.MachineSet)
	err := r.List(ctx, list, client.InNamespace(pool.Namespace),
		client.MatchingLabels{capi.ClusterNameLabel: cluster, capi.DeploymentNameLabel: pool.Name}, client.UnsafeDisableDeepCopy)
	if err != nil {
		return nil, fmt.Errorf("listing the MachineSets of pool %s: %w", pool, err)
	}
	sets := make([]capi.MachineSet, 0, len(list.Items))
	for i := range list.Items {
		sets = append(sets, capi.ParseMachineSet(&list.Items[i]))
	}
	return sets, nil
}
