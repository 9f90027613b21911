// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package freeze

import (
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
)

// A Freeze stops the hub, but neither a reviewer nor a GitOps tool. A cluster with an open proposal, or with a commit that is not applied
// yet, can still start, so the Freeze must not report that it holds that cluster.

// gitInterval is how often a Freeze checks proposals and abandoned commits, which can stay open for days.
const gitInterval = time.Minute

// isStopping reports whether the hub is expected to stop an upgrade soon.
func isStopping(cu *fleetv1.ClusterUpgrade) bool {
	return cu.Status.AwaitedProposal() == nil && !cu.Status.Settled
}

// withOpenInGit adds the covered upgrades that Git can start, also if they have no slot, or their rollout has ended.
func withOpenInGit(found []*fleetv1.ClusterUpgrade, spec *fleetv1.FreezeSpec, s model.Snapshot) []*fleetv1.ClusterUpgrade {
	policies := map[types.UID]string{}
	for _, ro := range s.Rollouts {
		policies[ro.UID] = ro.Spec.Policy.Name
	}
	clusters := map[types.UID]*fleetv1.WorkloadCluster{}
	for _, wc := range s.WorkloadClusters {
		clusters[wc.UID] = wc
	}
	for _, cu := range s.ClusterUpgrades {
		wc := clusters[cu.Spec.WorkloadCluster.UID]
		if wc == nil || !mayStartFromGit(cu, wc) || slices.ContainsFunc(found, func(other *fleetv1.ClusterUpgrade) bool {
			return other.Spec.WorkloadCluster.UID == wc.UID
		}) {
			continue
		}
		members := map[string]map[types.UID]bool{policies[cu.Spec.Rollout.UID]: {wc.UID: true}}
		if model.Frozen(spec, []*fleetv1.WorkloadCluster{wc}, members) > 0 {
			found = append(found, cu)
		}
	}
	slices.SortStableFunc(found, func(a, b *fleetv1.ClusterUpgrade) int { return strings.Compare(a.Path(), b.Path()) })
	return found
}

// mayStartFromGit goes by the holds of the cluster once the hub has stopped following the commit, as after a skip.
func mayStartFromGit(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) bool {
	switch urgent := cu.Spec.Urgent; {
	case outcome.OpenInGit(cu) == "":
		return false
	case cu.Status.Settled:
		return slices.ContainsFunc(wc.Status.Holds, func(h fleetv1.Hold) bool { return h.PendingCommit })
	default:
		return urgent == nil || !slices.Contains(urgent.Bypass, fleetv1.BypassFreeze)
	}
}
