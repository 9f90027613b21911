// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package metrics

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
)

// versions adds the versions that a catalog knows. Without a catalog it costs nothing.
func (s *series) versions(f *hubstate.State, now time.Time) {
	if len(f.Catalogs) == 0 {
		return
	}
	for _, c := range f.Catalogs {
		s.add(catalogReady, map[bool]float64{true: 1}[meta.IsStatusConditionTrue(c.Status.Conditions, fleetv1.ReadyCondition)], c.Namespace, c.Name)
	}
	for _, v := range merged(model.FleetVersionsWith(f.WorkloadClusters, f.Catalogs, f.Outlooks(), now)) {
		if v.Catalog == "" {
			continue
		}
		s.add(versionClusters, float64(len(v.Clusters)), v.Namespace, v.Catalog, v.Version)
		if !v.Stale {
			s.add(patchesBehind, float64(v.PatchesBehind), v.Namespace, v.Catalog, v.Version)
		}
		s.at(endOfLife, &metav1.Time{Time: v.EndOfLife}, v.Namespace, v.Catalog, v.Version)
	}
}

// merged joins the groups that have the same labels, and keeps the last, which is the furthest behind.
func merged(groups []model.FleetVersion) (all []model.FleetVersion) {
	for _, v := range groups {
		if last := len(all) - 1; last >= 0 && all[last].Namespace == v.Namespace && all[last].Catalog == v.Catalog && all[last].Version == v.Version {
			v.Clusters = append(v.Clusters, all[last].Clusters...)
			v.EndOfLife = policy.Earlier(v.EndOfLife, all[last].EndOfLife)
			all = all[:last]
		}
		all = append(all, v)
	}
	return all
}
