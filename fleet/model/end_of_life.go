// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"path"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Upstream Kubernetes ends the support of v1.34 on one date, but AKS and Canonical each have their own. Calling the owner of an AKS
// cluster on the upstream date would be a false alarm. This file decides which dates of a catalog apply to a cluster. A date in
// spec.minors counts for any provider.

// hasVendorSupport reports whether the vendor of a provider has its own support periods, so that the end-of-life dates of upstream
// Kubernetes do not apply.
func hasVendorSupport(p capi.Provider) bool {
	return slices.Contains([]string{"Canonical", "AKS", "EKS", "GKE"}, p.Name)
}

const (
	endOfLifeProducts = "https://endoflife.date/api/v1/products/"
	upstreamProduct   = "kubernetes"
)

// serviceProducts has the product of endoflife.date for each managed service for which a catalog is drafted.
var serviceProducts = map[string]string{"AKS": "azure-kubernetes-service", "GKE": "google-kubernetes-engine"}

// EndOfLifeURL returns the address of the dates that apply to a provider; empty if there is none.
func EndOfLifeURL(p capi.Provider) string {
	if product := serviceProducts[p.Name]; product != "" {
		return endOfLifeProducts + product
	}
	if hasVendorSupport(p) {
		return ""
	}
	return endOfLifeProducts + upstreamProduct
}

func productOf(c *fleetv1.VersionCatalog) string { return path.Base(c.Spec.EndOfLifeURL) }

// isOfOtherService reports whether a catalog has the dates of a managed service that does not run the cluster.
func isOfOtherService(c *fleetv1.VersionCatalog, wc *fleetv1.WorkloadCluster) bool {
	for service, product := range serviceProducts {
		if product == productOf(c) {
			return service != capi.ProviderOf(value(wc.Status.ControlPlane).Kind).Name
		}
	}
	return false
}

// EndOfSupport returns the end of life of a minor version, such as v1.34. It is zero if the catalog has no date that applies to the cluster.
func EndOfSupport(c *fleetv1.VersionCatalog, wc *fleetv1.WorkloadCluster, minor string) time.Time {
	listed := slices.ContainsFunc(c.Spec.Minors, func(m fleetv1.CatalogMinor) bool { return m.Minor == minor })
	fromUpstream := !listed && productOf(c) == upstreamProduct
	if fromUpstream && hasVendorSupport(capi.ProviderOf(value(wc.Status.ControlPlane).Kind)) {
		return time.Time{}
	}
	end, _ := time.Parse(time.DateOnly, c.EndOfLife(minor))
	return end
}
