// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"context"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// checkUpgrades refuses a change that would strand an upgrade in progress. Permissions can always be added, since an upgrade may be
// waiting for them.
func (p *Registrar) checkUpgrades(ctx context.Context, old *fleetv1.ManagementCluster, r Registration) error {
	current, err := Settings{}.Registration(old)
	keeps := err == nil && !r.revokes(current)
	harmless := keeps && slices.Equal(current.Spec.Namespaces, r.Spec.Namespaces)
	if old.UID == "" || harmless {
		return nil
	}
	continues := func(cu *fleetv1.ClusterUpgrade) bool {
		if !overlap(old.Spec.Namespaces, []string{cu.Spec.Cluster.Namespace}) {
			return true // It is left from an earlier registration, and has no access to lose.
		}
		if len(r.Spec.Namespaces) > 0 && !slices.Contains(r.Spec.Namespaces, cu.Spec.Cluster.Namespace) {
			return p.isDeleted(ctx, cu.Spec.Cluster.Namespace) // Nothing is left to clean up then.
		}
		return keeps || r.unblocks(cu)
	}
	return p.refuseWhileUpgrading(ctx, r.Name, "the hub must keep its permissions, --engine and --refresh during an upgrade", continues)
}

// revokes reports whether a registration lacks something of the current one that an upgrade needs to finish or to clean up.
func (r Registration) revokes(current Registration) bool {
	return slices.Contains([]bool{
		current.Spec.Engine != r.Spec.Engine,
		current.Spec.Refresh != r.Spec.Refresh,
		current.Spec.Access == fleetv1.AccessUpgrade && r.Spec.Access != fleetv1.AccessUpgrade,
		current.Spec.ClusterAPI && !r.Spec.ClusterAPI,
		current.Spec.SetWorkerRelease && !r.Spec.SetWorkerRelease, // An upgrade may be about to write the annotation.
		current.Spec.RollbackPatches && !r.Spec.RollbackPatches,   // A rollback may be about to write the version.
		current.Drain && !r.Drain,
		len(without(current.Spec.Variables, r.Spec.Variables)) > 0,
		len(without(current.Spec.CopyTemplates, r.Spec.CopyTemplates)) > 0,
		len(without(current.Agent.kinds(), r.Agent.kinds())) > 0,
	}, true)
}

// unblocks reports whether an upgrade waits because nothing refreshes machines, and can continue with this registration.
func (r Registration) unblocks(cu *fleetv1.ClusterUpgrade) bool {
	waits := cu.Status.Reason == policy.ReasonProviderAbsent || cu.Status.Reason == policy.ReasonEngineAbsent
	return waits && r.Spec.Access == fleetv1.AccessUpgrade && r.Spec.Engine == fleetv1.EngineHub
}
