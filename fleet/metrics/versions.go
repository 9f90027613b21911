// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package metrics

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
)

// versions adds the versions that a catalog knows. Without a catalog it costs nothing.
func (s *series) versions(clusters []*fleetv1.WorkloadCluster, catalogs []*fleetv1.VersionCatalog, now time.Time) {
	if len(catalogs) == 0 {
		return
	}
	for _, c := range catalogs {
		s.add(catalogReady, map[bool]float64{true: 1}[meta.IsStatusConditionTrue(c.Status.Conditions, fleetv1.ReadyCondition)], c.Namespace, c.Name)
	}
	for _, v := range observe.FleetVersionsAt(clusters, catalogs, now) {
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
