// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/types"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// A Freeze stops many clusters at once. The writes that stop them come first, and the status writes that follow from them wait.
const (
	// stopQuietPeriod is how long no cluster must have been stopped for such a series to be over.
	stopQuietPeriod = 300 * time.Millisecond
	// maxWaitAfterStop is how long an upgrade waits at most after its stop: for the cache to show it, and for the other stops.
	maxWaitAfterStop = 3 * time.Second
)

// writtenStop is a step that has stopped a cluster.
type writtenStop struct {
	upgrade    types.UID
	generation int64
	action     cluster.Action
	at         time.Time
}

// stopsMachines reports whether a step only keeps further machines of a running upgrade from starting.
func stopsMachines(cu *fleetv1.ClusterUpgrade, step cluster.Step) bool {
	return cu.Spec.Intent != fleetv1.IntentRun && cu.Status.StartedAt != nil && cu.Status.ObservedGeneration != cu.Generation &&
		step.Phase == policy.Holding && !step.Rewrites && canStop(step.Action)
}

// recent returns the stop if it belongs to the current spec of the upgrade and is still worth waiting for; otherwise nil.
func (w *writtenStop) recent(cu *fleetv1.ClusterUpgrade, now time.Time) *writtenStop {
	if w == nil || w.generation != cu.Generation || now.Sub(w.at) >= maxWaitAfterStop {
		return nil
	}
	return w
}

// delayAfter returns how long the next step of an upgrade waits after its stop; 0 means that it does not wait.
func (w *writtenStop) delayAfter(cu *fleetv1.ClusterUpgrade, step cluster.Step, othersAreStopping bool) time.Duration {
	switch {
	case stopsMachines(cu, step) && step.Action == cluster.SetPermission && w.action == step.Action:
		return retryDelay // the cache does not show the write yet, and another one would have a later time
	case step.Action == cluster.None && othersAreStopping:
		return stopQuietPeriod
	}
	return 0
}

// stopFirst takes a step that stops machines before any status is written, since a slow or conflicting write must not delay it. It returns
// how long the rest of the reconcile waits; 0 means that it continues, which it also does after an error.
func (r *Reconciler) stopFirst(ctx context.Context, s *clusterSnapshot, step cluster.Step, known *uncached, now time.Time) time.Duration {
	cu := s.Object
	if known.stop = known.stop.recent(cu, now); known.stop != nil {
		if wait := known.stop.delayAfter(cu, step, r.othersAreStopping(cu.UID, now)); wait > 0 {
			return wait
		}
	}
	if !stopsMachines(cu, step) {
		return 0
	}
	r.stopping.Add(1)
	defer r.stopping.Add(-1)
	result, refused, err := r.apply(ctx, step, s)
	if err == nil && !refused {
		known.stop = &writtenStop{cu.UID, cu.Generation, step.Action, r.Clock.Now()}
		r.latestStop.Store(known.stop)
	}
	return result.RequeueAfter
}

// othersAreStopping reports whether a series of stops continues after that of an upgrade.
func (r *Reconciler) othersAreStopping(stopped types.UID, now time.Time) bool {
	latest := r.latestStop.Load()
	return r.stopping.Load() > 0 || latest.upgrade != stopped && now.Sub(latest.at) < stopQuietPeriod
}

func canStop(a cluster.Action) bool { return a == cluster.SetPermission || a == cluster.WithdrawOwner }
