// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"context"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/load"
	"github.com/windlass-dev/windlass/fleet/model"
)

const countTimeout = 30 * time.Second

// reach counts the clusters of each value. It returns no error, because the edit has succeeded, and a pipeline may have access
// only to the catalog.
func (r CatalogRelease) reach(ctx context.Context, hub client.Reader, c *fleetv1.VersionCatalog, values []fleetv1.ReleaseValue) (counts string, warnings []string) {
	if len(values) == 0 {
		return "", nil
	}
	fleet, err := readFleet(ctx, hub, r.Catalog.Namespace)
	switch {
	case apierrors.IsForbidden(err):
		return "The clusters were not counted: that needs list on rolloutpolicies,\nmanagementclusters, workloadclusters and clusterrepositories.\n", nil
	case err != nil:
		return "", []string{"the clusters were not counted: " + err.Error()}
	}
	var lines strings.Builder
	usage := findings.ImageUsageOf(c, fleet)
	for _, value := range values {
		index := slices.IndexFunc(c.ValuesOf(r.Version), func(v fleetv1.ReleaseValue) bool { return sameEntry(v, value) })
		if reach := usage.Reach(r.Version, index); reach.Clusters > 0 {
			lines.WriteString("  " + reach.String() + "\n")
		} else {
			warnings = append(warnings, reach.String())
		}
		if unstaged := usage.Unstaged(r.Version, index); unstaged != "" {
			warnings = append(warnings, unstaged)
		}
	}
	if refusal := usage.Refusal(r.Version); refusal != "" {
		warnings = append(warnings, refusal)
	}
	return lines.String(), warnings
}

func readFleet(ctx context.Context, hub client.Reader, namespace string) (*model.Snapshot, error) {
	ctx, cancel := context.WithTimeout(ctx, countTimeout)
	defer cancel()
	fleet, err := load.Snapshot(ctx, hub, namespace, "", model.KindPolicy|model.KindManagementCluster|model.KindWorkloadCluster)
	if err == nil && slices.ContainsFunc(fleet.WorkloadClusters, func(wc *fleetv1.WorkloadCluster) bool { return wc.Status.DeclaredBy.UndoesWrites() }) {
		// A policy may select those only through their ClusterRepository.
		err = load.Into(ctx, hub, &fleet, model.KindRepository)
	}
	return &fleet, err
}
