// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package catalog reads the sources of VersionCatalogs, and is the only writer of their status.
package catalog

import (
	"cmp"
	"context"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/outbound"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy"
)

// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=versioncatalogs,verbs=get;list;watch
// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=versioncatalogs/status,verbs=patch

const minInterval, interval, maxInterval = 5 * time.Second, time.Hour, 24 * time.Hour

// endOfLifeTimeout is short, because new releases are recorded only afterwards, and a firewall may drop each request.
const endOfLifeTimeout = 10 * time.Second

// Reconciler keeps VersionCatalogs up to date.
type Reconciler struct {
	// Hub reads from the cache.
	Hub client.Client
	// Live reads Secrets, which the hub may not list or cache. Default: Hub.
	Live     client.Reader
	Outbound outbound.Rules
	Clock    clock.PassiveClock
	// Timeout limits all requests of one read. Default: one minute.
	Timeout time.Duration
}

// Reconcile reads the sources of a catalog if that is due, or if it was edited.
func (r *Reconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	c, now := &fleetv1.VersionCatalog{}, r.Clock.Now()
	if err := r.Hub.Get(ctx, req.NamespacedName, c); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	if _, restoring := c.Annotations[fleetv1.RestoringAnnotation]; restoring {
		return reconcile.Result{}, nil // Its releases would look new.
	}
	policies, err := kube.List[fleetv1.RolloutPolicy](ctx, r.Hub, client.InNamespace(c.Namespace))
	if err != nil {
		return reconcile.Result{}, err
	}
	if next := nextRead(c, policies, now); next.IsZero() || next.After(now) {
		return reconcile.Result{RequeueAfter: max(next.Sub(now), 0)}, nil
	}
	read := r.read(ctx, c)
	if ctx.Err() != nil {
		return reconcile.Result{}, ctx.Err()
	}
	_, err = kube.WriteStatus(ctx, r.Hub, c, &c.Status, read.status(c, now, r.Clock.Now()), client.MergeFromWithOptimisticLock{})
	if apierrors.IsConflict(err) {
		err = nil // the event of that change is still to come
	}
	return reconcile.Result{}, client.IgnoreNotFound(err)
}

// nextRead returns when a catalog is due; zero if only an edit makes it so.
func nextRead(c *fleetv1.VersionCatalog, policies []*fleetv1.RolloutPolicy, now time.Time) time.Time {
	s := &c.Status
	switch {
	case s.ObservedGeneration != c.Generation, s.LastReadRequest != readRequest(c), stored.LacksBlocks(c):
		return now
	case c.Spec.Source == "" || c.Spec.WhyUnknown() != "" || s.Failures > 0:
		return fleetv1.Instant(s.NextReadAt)
	case s.ReadAt == nil: // an earlier release has written the status
		return now
	}
	next := fleetv1.Instant(s.NextReadAt)
	for _, p := range policies {
		if age := maxAge(p); age < interval && p.Spec.Target.Follow.Catalog == c.Name {
			next = policy.Earlier(next, s.ReadAt.Add(age))
		}
	}
	return next
}

func readRequest(c *fleetv1.VersionCatalog) string {
	const maxLength = 64
	return fleetv1.BoundTo(maxLength, c.Annotations[fleetv1.ReadRequestAnnotation])
}

// maxAge returns how old the last read of a policy's catalog may be. A withdrawal matters most just before and during a rollout.
func maxAge(p *fleetv1.RolloutPolicy) time.Duration {
	ended := []fleetv1.RolloutPhase{"", fleetv1.RolloutSucceeded, fleetv1.RolloutCompletedWithFailures, fleetv1.RolloutCancelled, fleetv1.RolloutSuperseded}
	switch {
	case p.Spec.Target.Follow == nil:
	case slices.ContainsFunc(p.Status.Steps, func(s fleetv1.PolicyStep) bool { return s.Reason == policy.ReasonVersionNotConfirmed }):
		return time.Minute
	case slices.ContainsFunc(p.Status.Steps, func(s fleetv1.PolicyStep) bool { return !slices.Contains(ended, s.Phase) }):
		return 5 * time.Minute
	}
	return interval
}

// readResult holds the responses of the sources.
type readResult struct {
	newest               offers
	revisions            revisions
	minors               []fleetv1.CatalogMinor
	sourceErr, minorsErr error
}

func (r *Reconciler) read(ctx context.Context, c *fleetv1.VersionCatalog) (read readResult) {
	ctx, cancel := context.WithTimeout(ctx, cmp.Or(r.Timeout, time.Minute))
	defer cancel()
	if c.Spec.WhyUnknown() != "" {
		return read
	}
	m, err := r.readMirror(ctx, c)
	if read.sourceErr = err; err == nil && c.Spec.Source != "" {
		read.newest, read.revisions, read.sourceErr = fetcher{r.Outbound, m.Endpoint}.newest(ctx, &c.Spec)
	}
	if url := c.Spec.EndOfLifeURL; url != "" {
		ctx, cancel := context.WithTimeout(ctx, endOfLifeTimeout)
		defer cancel()
		read.minors, read.minorsErr = fetcher{r.Outbound, m.forEndOfLife(url)}.endOfLife(ctx, url)
	}
	return read
}
