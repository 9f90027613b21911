// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"context"

	"github.com/go-logr/logr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// This file names the workload cluster in the log lines of a reconcile. The names of ClusterUpgrades, WorkloadClusters and CheckRuns
// end in hashes, so nobody could search the log for a cluster by them.

// ClusterLogKey is the log key of <management cluster>/<namespace>/<name>.
const ClusterLogKey = "cluster"

// WithClusterLog adds the cluster of an object to a logger. It reads the object from the cache into o, which must not be used afterwards. The
// logger is unchanged if the object is gone, or belongs to no single cluster.
func WithClusterLog(logger logr.Logger, cache client.Reader, key client.ObjectKey, o client.Object) logr.Logger {
	if cache.Get(context.Background(), key, o, client.UnsafeDisableDeepCopy) != nil {
		return logger
	}
	switch o := o.(type) {
	case *fleetv1.ClusterUpgrade:
		return logger.WithValues(ClusterLogKey, o.Path())
	case *fleetv1.WorkloadCluster:
		return logger.WithValues(ClusterLogKey, o.Path())
	case *fleetv1.CheckRun:
		if name := o.Spec.WorkloadCluster; name != "" {
			return WithClusterLog(logger, cache, client.ObjectKey{Namespace: key.Namespace, Name: name}, &fleetv1.WorkloadCluster{})
		}
	}
	return logger
}
