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

// One worker decides about all rollouts, so it works on a large one in turns.
const (
	// pieceSize is how many ClusterUpgrades are written in a turn, and recordsPerTurn how many parts of a record.
	pieceSize      = 25
	recordsPerTurn = 4
	// lookInterval is how long objects are only created or deleted before the hub is read again.
	lookInterval = 2 * time.Second
	// nextTurn is when work goes on unless an event comes first.
	nextTurn = 200 * time.Millisecond
)

// errMore ends a turn in which work is left.
var errMore = errors.New("the remaining writes are deferred to the next reconcile")

// piece is what may be written of all in one turn.
func piece[T any](all []T) []T { return all[:min(len(all), pieceSize)] }

// memory is what is kept of a Rollout between two turns. It only saves work: after a restart that is done again.
type memory struct {
	uid types.UID
	// looked is when the whole hub was last read for it.
	looked time.Time
	// toCreate are the ClusterUpgrades that its plan still lacks, toDelete those that are left after its deletion.
	toCreate, toDelete []*fleetv1.ClusterUpgrade
	// toRecord are the parts with clusters that its record still lacks; nil: it is not begun.
	toRecord   []*fleetv1.RolloutRecord
	prediction prediction
}

// memories has the memory of each Rollout.
type memories map[types.NamespacedName]*memory

func (all *memories) of(ro *fleetv1.Rollout) *memory {
	key := client.ObjectKeyFromObject(ro)
	if *all == nil {
		*all = memories{}
	}
	if m := (*all)[key]; m == nil || m.uid != ro.UID {
		(*all)[key] = &memory{uid: ro.UID}
	}
	return (*all)[key]
}

func (r *Reconciler) forget(rollout types.NamespacedName) {
	delete(r.memory, rollout)
	r.decided.Delete(rollout)
	r.applied.Delete(rollout)
}

// Decided reports whether this process has decided about a Rollout that has not ended, and the cache has had all intents of a decision.
// Any goroutine may call it.
func (r *Reconciler) Decided(rollout types.NamespacedName) bool {
	_, found := r.decided.Load(rollout)
	return found
}

// goOn writes the next piece that an earlier turn has left, without reading the fleet, and returns errMore. nil: the turn is an ordinary one.
func (r *Reconciler) goOn(ctx context.Context, ro *fleetv1.Rollout) error {
	m, now := r.memory.of(ro), r.Clock.Now()
	switch {
	case now.Sub(m.looked) >= lookInterval:
	case len(m.toRecord) > recordsPerTurn:
		return cmp.Or(r.finalizer().recordPiece(ctx, m), errMore)
	case len(m.toDelete) > 0:
		return cmp.Or(r.finalizer().deletePiece(ctx, m), errMore)
	case len(m.toCreate) > 0 && isPlanning(ro):
		return cmp.Or(r.planner().createPiece(ctx, m), errMore)
	}
	m.looked = now
	return nil
}

func isPlanning(ro *fleetv1.Rollout) bool {
	return ro.Status.Plan == nil && ro.Status.EndedAt == nil && ro.Status.Phase != fleetv1.RolloutCancelled && ro.DeletionTimestamp.IsZero()
}
