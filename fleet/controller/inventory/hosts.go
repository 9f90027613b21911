// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"context"
	"slices"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/log"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

// +kubebuilder:rbac:groups="",resources=nodes,verbs=list

// hubIdentity has the fingerprints of the cluster in which the hub runs.
type hubIdentity struct {
	mu           sync.Mutex
	fingerprints []string
	next         time.Time
}

// isHub reports whether fingerprints identify the hub's own cluster. After an error it compares them with the last ones that it has read.
func (r *Reconciler) isHub(ctx context.Context, fingerprints []string) bool {
	own := r.hubIdentity
	own.mu.Lock()
	defer own.mu.Unlock()
	if now := r.Clock.Now(); r.Live != nil && !now.Before(own.next) {
		own.next = now.Add(shortPollInterval)
		if found, err := workload.ReadFingerprints(ctx, r.Live, r.Server); err != nil {
			log.FromContext(ctx).Info("keeping the last fingerprints of the hub", "cause", err.Error())
		} else {
			own.fingerprints = found
		}
	}
	return workload.FingerprintsOverlap(own.fingerprints, fingerprints)
}

// keepFingerprints keeps the fingerprints of replaced machines during an upgrade, because Nodes are read less often than Machines.
func keepFingerprints(next, previous *fleetv1.WorkloadClusterStatus) {
	if next.ClaimedBy == "" {
		return
	}
	added := slices.DeleteFunc(next.Fingerprints, func(item string) bool { return slices.Contains(previous.Fingerprints, item) })
	if all := slices.Concat(previous.Fingerprints, added); len(all) <= workload.MaxFingerprints {
		next.Fingerprints = all
	} else {
		next.Fingerprints = slices.Delete(all, 1, 1+len(all)-workload.MaxFingerprints) // The first is the endpoint.
	}
}
