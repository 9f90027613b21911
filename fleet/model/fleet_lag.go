// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// Lags returns the longest lag of each cluster in any policy, by its path. A cluster without a following policy also lags behind
// the catalog that windlass versions compares it with.
func (s Snapshot) Lags(now time.Time) map[string]release.Lag {
	all := map[string]release.Lag{}
	add := func(series Series) {
		for _, l := range series.Lags(now) {
			if longest, found := all[l.Cluster.Path()]; !found || l.Since.Before(longest.Since) {
				all[l.Cluster.Path()] = l.Lag
			}
		}
	}
	catalogOf := map[string]string{}
	for _, v := range FleetVersionsAt(s.WorkloadClusters, s.Catalogs, now) {
		for _, path := range v.Clusters {
			catalogOf[path] = v.Catalog
		}
	}
	for _, p := range s.Policies {
		series := s.Series(p)
		add(series)
		if p.Spec.Target.Follow != nil {
			for _, wc := range series.Selected() {
				delete(catalogOf, wc.Path())
			}
		}
	}
	for _, c := range s.Catalogs {
		compared := s
		compared.WorkloadClusters = slices.DeleteFunc(slices.Clone(s.WorkloadClusters), func(wc *fleetv1.WorkloadCluster) bool { return catalogOf[wc.Path()] != c.Name })
		add(compared.Series(follower(c)))
	}
	return all
}

// follower returns a policy with which all clusters follow a catalog.
func follower(c *fleetv1.VersionCatalog) *fleetv1.RolloutPolicy {
	p := &fleetv1.RolloutPolicy{}
	p.Namespace = c.Namespace
	p.Spec.Clusters.All = new(true)
	p.Spec.Target.Follow = &fleetv1.Follow{Catalog: c.Name}
	return p
}

// Recalls reports whether a catalog has blocked or withdrawn a version with some values.
func (s Snapshot) Recalls(v string, values []fleetv1.ReleaseValue) bool {
	return slices.ContainsFunc(s.Catalogs, func(c *fleetv1.VersionCatalog) bool {
		return new(policyCatalog(follower(c), c)).Excludes(v, pairs(values)...)
	})
}

// FirstRecalled returns the first of some clusters of a policy whose version or verified artifact its catalog has blocked or withdrawn.
// The catalog and the result may be nil.
func FirstRecalled(clusters []*fleetv1.WorkloadCluster, p *fleetv1.RolloutPolicy, c *fleetv1.VersionCatalog) *fleetv1.WorkloadCluster {
	if c == nil {
		return nil
	}
	catalog := policyCatalog(p, c)
	for _, wc := range clusters {
		runs := OldestKubelet(wc)
		var values []string
		if v := wc.Status.Verified; v != nil && !v.WentBack() && policy.ParseArtifact(v.Artifact).Version == runs {
			values = policy.ParseArtifact(v.Artifact).Pairs()
		}
		if catalog.Excludes(runs, values...) {
			return wc
		}
	}
	return nil
}
