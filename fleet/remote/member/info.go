// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"context"
	"fmt"
	"slices"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// infoInterval is how often info is refreshed while all expected controllers are running.
const infoInterval = time.Minute

// info holds the facts about a management cluster that do not come from Cluster API objects.
type info struct {
	// clusterID is the UID of its namespace kube-system.
	clusterID string
	// provider and agent report whether a provider's controllers and windlass-engine are running.
	provider, agent bool
	// format1Agent means that the Lease of the agent lacks the label that agents set since format 2.
	format1Agent bool
	// agentLacksBatches means that it lacks protocol.BatchesLabel.
	agentLacksBatches bool
	// readAt is zero if not all of it could be read.
	readAt time.Time
}

// isFresh reports whether the info can be reused. It is never fresh while an expected controller is missing or too
// old, so that each probe checks for that controller.
func (s info) isFresh(spec *fleetv1.ManagementClusterSpec, now time.Time) bool {
	return now.Sub(s.readAt) < infoInterval && (s.provider || spec.Refresher() == fleetv1.RefreshK8sd) &&
		(s.agent && !s.agentLacksBatches || spec.Engine != fleetv1.EngineAgent)
}

// readInfo stops at the first error and returns the fields that it has read so far.
func (r *Reconciler) readInfo(ctx context.Context, m Member, spec *fleetv1.ManagementClusterSpec) (info, error) {
	var s info
	system, live := &corev1.Namespace{}, m.Cluster.GetAPIReader()
	err := live.Get(ctx, types.NamespacedName{Name: "kube-system"}, system)
	if err != nil {
		return s, fmt.Errorf("reading namespace kube-system, whose UID identifies the management cluster: %w", err)
	}
	s.clusterID = string(system.UID)
	if s.provider, err = r.isAlive(ctx, live, protocol.ProviderLeases()...); err != nil {
		return s, err
	}
	if spec.Engine == fleetv1.EngineAgent {
		leases, err := listLeases(ctx, live, protocol.AgentLease)
		if err != nil {
			return s, err
		}
		s.agent = isRenewed(leases, r.Clock.Now())
		s.agentLacksBatches = s.agent && !slices.ContainsFunc(leases, func(l coordinationv1.Lease) bool { return l.Labels[protocol.BatchesLabel] != "" })
		s.format1Agent = !slices.ContainsFunc(leases, func(l coordinationv1.Lease) bool { return l.Labels[protocol.FormatLabel] != "" })
	}
	s.readAt = r.Clock.Now()
	return s, nil
}

// isAlive reports whether one of these leader Leases was renewed recently, in whatever namespace.
func (r *Reconciler) isAlive(ctx context.Context, live client.Reader, leases ...string) (bool, error) {
	for _, lease := range leases {
		found, err := listLeases(ctx, live, lease)
		if err != nil {
			return false, err
		}
		if isRenewed(found, r.Clock.Now()) {
			return true, nil
		}
	}
	return false, nil
}

// listLeases returns the Leases of a name in all namespaces.
func listLeases(ctx context.Context, live client.Reader, name string) ([]coordinationv1.Lease, error) {
	var l coordinationv1.LeaseList
	if err := live.List(ctx, &l, client.MatchingFields{"metadata.name": name}); err != nil {
		return nil, fmt.Errorf("reading Lease %s: %w", name, err)
	}
	return l.Items, nil
}

// isRenewed reports whether one of the Leases was renewed recently.
func isRenewed(leases []coordinationv1.Lease, now time.Time) bool {
	return slices.ContainsFunc(leases, func(l coordinationv1.Lease) bool {
		return l.Spec.RenewTime != nil && now.Sub(l.Spec.RenewTime.Time) < protocol.ProviderFresh
	})
}
