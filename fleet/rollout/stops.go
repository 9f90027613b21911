// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/objects"
	"github.com/windlass-dev/windlass/fleet/observe"
)

// stopsAtOnce is how many stops are written in parallel.
const stopsAtOnce = 128

// stops reports whether the change ends or shortens the time in which machines may start.
func (w desiredSpec) stops() bool {
	was, is := w.cu.Spec, w.spec
	earlier := is.NotAfter != nil && (was.NotAfter == nil || is.NotAfter.Before(was.NotAfter))
	return was.Intent == fleetv1.IntentRun && (is.Intent != fleetv1.IntentRun || earlier)
}

// writeStops writes all stops, before anything else of a decision. complete means that the decision changes no other spec.
func (r *Reconciler) writeStops(ctx context.Context, h observe.Hub, stops []desiredSpec, complete bool) error {
	if key := client.ObjectKeyFromObject(h.Rollout); len(stops) == 0 {
		if r.applied.Store(key, controlsOf(h)); complete {
			r.decided.Store(key, nil)
		}
	}
	errs := make([]error, len(stops))
	var group errgroup.Group
	group.SetLimit(stopsAtOnce)
	for i, w := range stops {
		group.Go(func() error {
			errs[i] = r.writeStop(ctx, w)
			return nil
		})
	}
	_ = group.Wait() // the errors are in errs
	err := objects.Join(errs...)
	if err != nil {
		r.fresh.invalidate(h.Rollout.Namespace)
	}
	return err
}

// writeStop requires the UID, but not the resourceVersion, which each status write changes. Only this controller writes the spec.
func (r *Reconciler) writeStop(ctx context.Context, w desiredSpec) error {
	before, next := w.cu.DeepCopy(), w.cu.DeepCopy()
	before.UID, next.Spec = "", w.spec
	if err := r.Hub.Patch(ctx, next, client.MergeFrom(before)); err != nil {
		return client.IgnoreNotFound(fmt.Errorf("stopping ClusterUpgrade %s: %w", w.cu.Name, err))
	}
	r.fresh.note(next.Namespace, next.UID, next.ResourceVersion)
	return nil
}

// controlsOf identifies the versions of the objects with which users stop a rollout.
func controlsOf(h observe.Hub) string {
	all := []string{fmt.Sprint(h.Rollout.UID, h.Rollout.DeletionTimestamp.IsZero(), h.Rollout.Status.Phase == fleetv1.RolloutCancelled)}
	add := func(o client.Object) { all = append(all, fmt.Sprint(o.GetUID(), o.GetGeneration())) }
	if h.Policy != nil {
		add(h.Policy)
	}
	if h.Catalog != nil {
		all = append(all, fmt.Sprint(h.Catalog.UID, h.Catalog.ResourceVersion)) // a withdrawal is in its status
	}
	for _, o := range h.Freezes {
		add(o)
	}
	for _, o := range h.Calendars {
		add(o)
	}
	for _, o := range h.Actions {
		add(o)
	}
	slices.Sort(all)
	return strings.Join(all, ",")
}

// Current reports whether the intents of a Rollout's clusters reflect its policy, Freezes, calendars and actions as the cache has them.
// Any goroutine may call it.
func (r *Reconciler) Current(ctx context.Context, rollout types.NamespacedName) bool {
	applied, found := r.applied.Load(rollout)
	h := observe.Hub{Rollout: &fleetv1.Rollout{}}
	if !found || r.Hub.Get(ctx, rollout, h.Rollout) != nil || r.readPolicies(ctx, &h) != nil || r.readHours(ctx, &h) != nil {
		return false
	}
	var err error
	h.Actions, err = r.openActions(ctx, rollout)
	return err == nil && applied == controlsOf(h)
}
