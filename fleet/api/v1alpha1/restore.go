// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// RestoreFreezePrefix starts the name of the Freeze that windlass restore creates in the hub's namespace.
const RestoreFreezePrefix = "restore-"

// Annotations that windlass restore writes.
const (
	// RestoredFromAnnotation holds the time of the backup from which windlass restore has created the object.
	// +windlass:annotation=Windlass;Any restored object
	RestoredFromAnnotation = "fleet.windlass.dev/restored-from"
	// RestoringAnnotation holds `true` until windlass restore has written the saved status. The hub decides nothing about the object meanwhile.
	// +windlass:annotation=Windlass;RolloutPolicy, VersionCatalog
	RestoringAnnotation = "fleet.windlass.dev/restoring"
	// ReachedClustersAnnotation holds short keys of the clusters whose API the hub had reached before the backup. Their workloads are still checked.
	// +windlass:annotation=Windlass;ManagementCluster
	ReachedClustersAnnotation = "fleet.windlass.dev/reached-clusters"
)

// OtherHubAnnotation holds the claim of another hub with the same ID. This hub leaves the cluster alone while it has that claim.
// +windlass:annotation=Windlass;WorkloadCluster
const OtherHubAnnotation = "fleet.windlass.dev/other-hub"

// HasOtherHub reports whether the cluster still has the claim in OtherHubAnnotation.
func (wc *WorkloadCluster) HasOtherHub() bool {
	return wc.Status.ClaimedBy != "" && wc.Annotations[OtherHubAnnotation] == wc.Status.ClaimedBy
}
