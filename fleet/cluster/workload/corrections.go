// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/policy/version"
)

// correctStatus adjusts the fields of a control plane and its machines that a provider uses differently than Cluster API's contract.
func (w *ClusterState) correctStatus(cp *capi.ControlPlane) {
	// After AWS has upgraded a cluster by itself, its provider reports it as not ready until the spec follows.
	if w.Provider().Name == "EKS" && version.LaterMinor(cp.StatusVersion, cp.Version) {
		cp.NotReady = false
	}
	for i := range w.Machines {
		m := &w.Machines[i]
		if !m.ControlPlane {
			continue
		}
		// Up to 2.0.3, k0smotron leaves the version of a Machine unchanged, and takes status.version from the completed update.
		if cp.UpdatesInPlace && m.SpecUpToDate == capi.Unknown && version.CompareReleases(cp.StatusVersion, m.Version) > 0 {
			m.Version = cp.StatusVersion
		}
		// k0s never resets Available, and counts a new machine as up to date before it exists.
		if cp.External && (m.Phase == "Pending" || m.Phase == "Provisioning" || m.Phase == "Failed") {
			cp.Available = capi.False
		}
	}
}
