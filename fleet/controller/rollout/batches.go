// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"context"
	"errors"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// A single worker reconciles all Rollouts, so the writes for a large one are split into batches.
const (
	// batchSize is the number of ClusterUpgrades written per reconcile, and recordBatchSize the number of record parts.
	batchSize       = 25
	recordBatchSize = 4
	// fullReadInterval is how long batches are written before the hub's objects are read again.
	fullReadInterval = 2 * time.Second
	// batchDelay is the requeue delay between batches.
	batchDelay = 200 * time.Millisecond
)

// errMoreBatches ends a reconcile that has more batches to write.
var errMoreBatches = errors.New("the remaining writes are deferred to the next reconcile")

// firstBatch returns the leading elements that may be written in one reconcile.
func firstBatch[T any](all []T) []T { return all[:min(len(all), batchSize)] }

// backlog holds the unfinished work of a Rollout between reconciles. It is only an optimization, and is recomputed after
// a restart.
type backlog struct {
	uid types.UID
	// lastFullRead is when all inputs of the Rollout were last read.
	lastFullRead time.Time
	// toCreate are the ClusterUpgrades that its plan still lacks, toDelete those that are left after its deletion.
	toCreate, toDelete []*fleetv1.ClusterUpgrade
	// toRecord holds the record parts with clusters that remain to be created. It is nil until recording starts.
	toRecord   []*fleetv1.RolloutRecord
	prediction prediction
}

// backlogs holds the unfinished work of each Rollout.
type backlogs map[types.NamespacedName]*backlog

func (all *backlogs) of(ro *fleetv1.Rollout) *backlog {
	key := client.ObjectKeyFromObject(ro)
	if *all == nil {
		*all = backlogs{}
	}
	if m := (*all)[key]; m == nil || m.uid != ro.UID {
		(*all)[key] = &backlog{uid: ro.UID}
	}
	return (*all)[key]
}

func (r *Reconciler) forget(rollout types.NamespacedName) {
	delete(r.backlog, rollout)
	r.decided.Delete(rollout)
	r.applied.Delete(rollout)
}

// Decided reports whether this process has made a decision for an unfinished Rollout, and has seen all its intents in
// the cache. It is safe for concurrent use.
func (r *Reconciler) Decided(rollout types.NamespacedName) bool {
	_, found := r.decided.Load(rollout)
	return found
}

// writePendingBatch writes the next batch left by an earlier reconcile, without reading the fleet, and returns errMoreBatches. It returns
// nil if a full reconcile is due.
func (r *Reconciler) writePendingBatch(ctx context.Context, ro *fleetv1.Rollout) error {
	m, now := r.backlog.of(ro), r.Clock.Now()
	switch {
	case now.Sub(m.lastFullRead) >= fullReadInterval:
	case len(m.toRecord) > recordBatchSize:
		return cmp.Or(r.finalizer().recordBatch(ctx, m), errMoreBatches)
	case len(m.toDelete) > 0:
		return cmp.Or(r.finalizer().deleteBatch(ctx, m), errMoreBatches)
	case len(m.toCreate) > 0 && isPlanning(ro):
		return cmp.Or(r.planner().createBatch(ctx, m), errMoreBatches)
	}
	m.lastFullRead = now
	return nil
}

func isPlanning(ro *fleetv1.Rollout) bool {
	return ro.Status.Plan == nil && ro.Status.EndedAt == nil && ro.Status.Phase != fleetv1.RolloutCancelled && ro.DeletionTimestamp.IsZero()
}
