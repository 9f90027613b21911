// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package catalog reads the sources of VersionCatalogs, and is the only writer of their status.
package catalog

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/outbound"
	"github.com/windlass-dev/windlass/engine/watchdog"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/objects"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy/version"
)

// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=versioncatalogs,verbs=get;list;watch
// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=versioncatalogs/status,verbs=patch

const interval, maxInterval = time.Hour, 24 * time.Hour

// Reconciler keeps VersionCatalogs up to date.
type Reconciler struct {
	// Hub reads from the cache.
	Hub      client.Client
	Outbound outbound.Rules
	Clock    clock.PassiveClock
	// Timeout limits all requests of one read. Default: one minute.
	Timeout time.Duration
}

// Setup adds the controller to the hub's manager.
func (r *Reconciler) Setup(mgr ctrl.Manager) error {
	return objects.NewController(mgr, "versioncatalog", "catalog", 4).For(&fleetv1.VersionCatalog{}).Complete(watchdog.Track("versioncatalog", r))
}

// Reconcile reads the sources of a catalog if that is due, or if it was edited.
func (r *Reconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	c, now := &fleetv1.VersionCatalog{}, r.Clock.Now()
	if err := r.Hub.Get(ctx, req.NamespacedName, c); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	if wait := fleetv1.Instant(c.Status.NextReadAt).Sub(now); c.Status.ObservedGeneration == c.Generation && (c.Status.NextReadAt == nil || wait > 0) {
		return reconcile.Result{RequeueAfter: max(wait, 0)}, nil
	}
	read := r.read(ctx, &c.Spec)
	if ctx.Err() != nil {
		return reconcile.Result{}, ctx.Err()
	}
	_, err := objects.WriteStatus(ctx, r.Hub, c, &c.Status, read.status(c, now), client.MergeFromWithOptimisticLock{})
	if apierrors.IsConflict(err) {
		err = nil // the event of that change is still to come
	}
	return reconcile.Result{}, client.IgnoreNotFound(err)
}

// reading is what the sources have answered.
type reading struct {
	newest               map[string]string
	minors               []fleetv1.CatalogMinor
	sourceErr, minorsErr error
}

func (r *Reconciler) read(ctx context.Context, spec *fleetv1.VersionCatalogSpec) (read reading) {
	ctx, cancel := context.WithTimeout(ctx, cmp.Or(r.Timeout, time.Minute))
	defer cancel()
	if f := (fetcher{r.Outbound}); spec.WhyUnknown() == "" {
		if spec.Source != "" {
			read.newest, read.sourceErr = f.newest(ctx, spec)
		}
		if spec.EndOfLifeURL != "" {
			read.minors, read.minorsErr = f.endOfLife(ctx, spec.EndOfLifeURL)
		}
	}
	return read
}

func (read reading) status(c *fleetv1.VersionCatalog, now time.Time) fleetv1.VersionCatalogStatus {
	s, published := *c.Status.DeepCopy(), slices.Collect(maps.Values(read.newest))
	ready := metav1.Condition{Type: fleetv1.ReadyCondition, Status: metav1.ConditionFalse, ObservedGeneration: c.Generation, LastTransitionTime: metav1.NewTime(now)}
	switch backwards := read.backwards(c); {
	case c.Spec.WhyUnknown() != "":
		ready.Reason, ready.Message = fleetv1.UnknownFieldReason, fleetv1.Bound(c.Spec.WhyUnknown())
	case read.sourceErr != nil:
		published, ready.Reason, ready.Message = nil, fleetv1.SourceUnavailableReason, fmt.Sprintf("reading source %s: %v", c.Spec.Source, read.sourceErr)
	case backwards != "":
		published, ready.Reason, ready.Message = nil, fleetv1.SourceWentBackwardsReason, backwards
	case read.minorsErr != nil:
		ready.Reason, ready.Message = fleetv1.SourceUnavailableReason, fmt.Sprintf("reading endOfLifeURL: %v", read.minorsErr)
	default:
		ready.Status, ready.Reason = metav1.ConditionTrue, fleetv1.AvailableReason
	}
	meta.SetStatusCondition(&s.Conditions, ready)
	s.ObservedGeneration, s.Source, s.Versions, s.NextReadAt = c.Generation, c.Spec.Source, observe.WithListed(c, published, now), nil
	if read.minorsErr == nil {
		s.Minors = read.minors
	}
	if wait := interval; c.Spec.Source != "" || c.Spec.EndOfLifeURL != "" {
		if limited, is := errors.AsType[*statusError](errors.Join(read.sourceErr, read.minorsErr)); is {
			wait = min(max(wait, limited.retryAfter), maxInterval)
		}
		s.NextReadAt = fleetv1.WholeSeconds(now.Add(wait))
	}
	return s
}

// backwards describes a release that is older than one that the source has had, or that is of another minor version; empty if there is none.
func (read reading) backwards(c *fleetv1.VersionCatalog) string {
	for _, minor := range slices.Sorted(maps.Keys(read.newest)) {
		v := read.newest[minor]
		if version.MinorOf(v) != minor {
			return fmt.Sprintf("source %s has %s as the newest release of %s, so its whole response is ignored", c.Spec.Source, v, minor)
		}
		for _, old := range c.Status.Versions {
			if old.Published && c.Status.Source == c.Spec.Source && version.MinorOf(old.Version) == minor && version.CompareReleases(old.Version, v) > 0 && !c.Blocks(old.Version) {
				return fmt.Sprintf("source %s went back from %s to %s, so its whole response is ignored; if %[2]s was withdrawn, block it in spec.versions", c.Spec.Source, old.Version, v)
			}
		}
	}
	return ""
}
