// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"

	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/load"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
)

// minorRecordOf returns what an upgrade records with its claim. That is the zero value for a patch.
func minorRecordOf(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) fleetv1.MinorUpgradeRecord {
	if !model.RaisesMinor(ro, cu) {
		return fleetv1.MinorUpgradeRecord{}
	}
	return fleetv1.MinorUpgradeRecord{Version: ro.Spec.Target.Version, Policy: ro.Spec.Policy.Name}
}

// updateMinorRecord ends the record of a minor upgrade, or adds what its ClusterUpgrades show. The result follows from the current objects, so
// a crash before or after the write loses nothing.
func updateMinorRecord(ctx context.Context, hub client.Reader, writer drive.Member, wc *fleetv1.WorkloadCluster, cluster capi.Cluster) error {
	stored := workload.MinorUpgrade(cluster)
	if !equality.Semantic.DeepEqual(stored, wc.Status.MinorUpgrade) { // The inventory lags, and its next write causes another reconcile.
		return nil
	}
	s, err := load.Snapshot(ctx, hub, wc.Namespace, "", model.KindRollout|model.KindClusterUpgrade)
	if err != nil {
		return err
	}
	next := s.NextMinorRecord(wc)
	if equality.Semantic.DeepEqual(next, stored) {
		return nil
	}
	return drive.RecordMinorUpgrade(ctx, writer, cluster, next)
}
