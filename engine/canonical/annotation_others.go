// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package canonical

import (
	"context"
	"fmt"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// Leases returns the leader election Leases of Canonical's controllers in all namespaces, also those that have expired.
func Leases(ctx context.Context, live client.Reader) (all []coordinationv1.Lease, err error) {
	for _, name := range protocol.ProviderLeases() {
		var list coordinationv1.LeaseList
		if err := live.List(ctx, &list, client.MatchingFields{"metadata.name": name}); err != nil {
			return nil, fmt.Errorf("reading Lease %s: %w", name, err)
		}
		all = append(all, list.Items...)
	}
	return all, nil
}

// IsClaimed reports whether a hub is upgrading a cluster.
func IsClaimed(c capi.Cluster) bool {
	return c.Annotations[protocol.ClaimKey] != "" && !protocol.CopiedClaim(c.Annotations, string(c.UID))
}

// mode is what the engine does with the requests of a cluster.
type mode int

const (
	answer mode = iota
	// postpone keeps requests waiting while a hub claims the cluster.
	postpone
	// leave returns requests to Canonical's controllers.
	leave
	// unknown changes nothing.
	unknown
)

// others describes who else may upgrade the machines of a cluster.
type others struct {
	declaredAbsent, claimed bool
	leases                  []coordinationv1.Lease
	leasesErr               error
}

// mode also returns the warning for a request that stays without a status. That is empty if someone is going to answer.
func (o others) mode(now time.Time) (m mode, warning string) {
	for _, l := range o.leases {
		if l.Spec.RenewTime != nil && now.Sub(l.Spec.RenewTime.Time) < protocol.ProviderFresh {
			return leave, ""
		}
	}
	switch {
	case !o.declaredAbsent:
		return leave, "Use the key " + protocol.Own.To + " instead. Or, if Canonical's controllers are not installed, start " +
			"windlass-engine with --without-canonical-controllers"
	case o.leasesErr != nil:
		return unknown, "It is unknown whether Canonical's controllers are installed. Give windlass-engine the RBAC permissions of " +
			"its release: " + o.leasesErr.Error()
	case len(o.leases) > 0:
		return leave, fmt.Sprintf("Canonical's controllers have an expired Lease, and may return. Use the key %s instead. Or, if they are "+
			"uninstalled, run: kubectl --context=… delete lease %s -n %s", protocol.Own.To, o.leases[0].Name, o.leases[0].Namespace)
	case o.claimed:
		return postpone, "A hub is upgrading the cluster"
	}
	return answer, ""
}
