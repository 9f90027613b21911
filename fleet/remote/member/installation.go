// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"context"
	"errors"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/obstacle"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

// installationProbes is after how many probe intervals an installation is read again.
const installationProbes = 10

// installation has the facts about a management cluster for which the permissions are optional.
type installation struct {
	release      string
	conflicting  []fleetv1.ReportedRelease
	fingerprints []string
	readAt       time.Time
}

// readInstallation keeps a stored fact after an error, which must neither stop upgrades nor hide an obstacle.
func readInstallation(ctx context.Context, m Member, stored *fleetv1.ManagementClusterStatus, now time.Time) installation {
	is, live := installation{stored.ClusterAPIRelease, stored.ClusterAPIReleases, stored.Fingerprints, now}, m.Cluster.GetAPIReader()
	sources, releaseErr := ReadReleaseSources(ctx, live)
	if releaseErr == nil {
		is.release = capi.InstalledRelease(sources)
		is.conflicting = obstacle.ConflictingReleases(capi.ReportedReleases(sources))
	}
	fingerprints, err := workload.ReadFingerprints(ctx, live, m.Cluster.GetConfig().Host)
	if err == nil {
		is.fingerprints = fingerprints
	}
	if err := errors.Join(releaseErr, err); err != nil {
		log.FromContext(ctx).Info("keeping the last release of Cluster API or fingerprints", "cause", err.Error())
	}
	return is
}

// ReadReleaseSources returns the argument of capi.InstalledRelease. It omits the kinds that are not served or may not be listed.
func ReadReleaseSources(ctx context.Context, live client.Reader) (all []*unstructured.Unstructured, err error) {
	for _, source := range capi.ReleaseSources() {
		list := capi.List(source.Kind)
		err := live.List(ctx, list, client.MatchingFields{"metadata.name": source.Name})
		if client.IgnoreNotFound(err) != nil && !apierrors.IsForbidden(err) && !meta.IsNoMatchError(err) {
			return nil, fmt.Errorf("reading %s %s: %w", source.Kind.Kind, source.Name, err)
		}
		for i := range list.Items {
			all = append(all, &list.Items[i])
		}
	}
	return all, nil
}
