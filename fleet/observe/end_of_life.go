// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// HasVendorSupport reports whether the vendor of a provider has its own support periods, so that the end-of-life dates of upstream
// Kubernetes do not apply.
func HasVendorSupport(p capi.Provider) bool {
	return slices.Contains([]string{"Canonical", "AKS", "EKS", "GKE"}, p.Name)
}

// EndOfSupport returns the end of life of a minor version, such as v1.34. It is zero if the catalog has no date that applies to the cluster.
func EndOfSupport(c *fleetv1.VersionCatalog, wc *fleetv1.WorkloadCluster, minor string) time.Time {
	listed := slices.ContainsFunc(c.Spec.Minors, func(m fleetv1.CatalogMinor) bool { return m.Minor == minor })
	fromUpstream := !listed && strings.HasSuffix(strings.TrimSuffix(c.Spec.EndOfLifeURL, "/"), "/kubernetes")
	if fromUpstream && HasVendorSupport(capi.ProviderOf(value(wc.Status.ControlPlane).Kind)) {
		return time.Time{}
	}
	end, _ := time.Parse(time.DateOnly, c.EndOfLife(minor))
	return end
}
