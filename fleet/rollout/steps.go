// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"context"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/catalog"
	"github.com/windlass-dev/windlass/fleet/objects"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/fleet/ratelimit"
	"github.com/windlass-dev/windlass/fleet/report"
	"github.com/windlass-dev/windlass/policy"
)

// Catalogs is the controller that keeps VersionCatalogs up to date.
type Catalogs = catalog.Reconciler

// reconcileSteps creates the next Rollout of a policy with several versions, or else reports its steps.
func (r *PolicyReconciler) reconcileSteps(ctx context.Context, p *fleetv1.RolloutPolicy) (reconcile.Result, error) {
	s, err := readSeries(ctx, r.Hub, p)
	if err == nil {
		err = reviewStaging(ctx, r.Hub, &s, r.Clock.Now())
	}
	if err == nil {
		err = r.startRollbacks(ctx, s)
	}
	if err != nil {
		return reconcile.Result{}, err
	}
	now := r.Clock.Now()
	d := observe.NextSteps(s, now)
	if why := missingInventory(s.Inventory); why != "" && (d.Start != nil || d.Problem.Reason != "") {
		d.Start, d.Problem, d.Recheck = nil, policy.Waiting{Reason: policy.ReasonInventoryIncomplete, Message: why}, now.Add(2*time.Second)
	}
	if d.Start != nil {
		if inherited, err := r.inheritCancellation(ctx, s, &d); err != nil {
			return reconcile.Result{}, err
		} else if !inherited {
			return reconcile.Result{RequeueAfter: staleCacheDelay}, client.IgnoreNotFound(r.startStep(ctx, s, now))
		}
	}
	if why, err := r.calendars(ctx, p); err != nil {
		return reconcile.Result{}, err
	} else if why != nil {
		d.Problem = cmp.Or(d.Problem, policy.Waiting{Reason: why.reason, Message: why.message})
	}
	status := report.Steps(s, d, now)
	status.Lag = s.LagStatus(now)
	_, err = objects.WriteStatus(ctx, r.Hub, p, &p.Status, status)
	return reconcile.Result{RequeueAfter: ratelimit.Soonest(behindInterval, ratelimit.RequeueAt(d.Recheck, now))}, client.IgnoreNotFound(err)
}

func readSeries(ctx context.Context, hub client.Reader, p *fleetv1.RolloutPolicy) (s observe.Series, err error) {
	s.Policy = p
	s.Inventory, err = inventory(ctx, hub, p.Namespace)
	if err := cmp.Or(err, readAll(ctx, hub, p.Namespace, &s.Inventory.Upgrades)); err != nil {
		return s, err
	}
	if s.Rollouts, err = rolloutsOf(ctx, hub, p); err != nil {
		return s, err
	}
	s.Rollouts, s.Inventory.Upgrades = observe.Migrate(s.Rollouts, s.Inventory.Upgrades, s.Inventory.Clusters)
	if s.Catalog, err = getOptional[fleetv1.VersionCatalog](ctx, hub, p.Namespace, p.Spec.Target.Catalog()); err != nil || p.Spec.Target.Follow == nil {
		return s, err
	}
	s.After, err = getOptional[fleetv1.RolloutPolicy](ctx, hub, p.Namespace, p.Spec.Target.Follow.After)
	return s, err
}

// getOptional returns the named object, or nil if the name is empty or the object does not exist.
func getOptional[T any, P object[T]](ctx context.Context, c client.Reader, namespace, name string) (o P, err error) {
	if name == "" {
		return o, nil
	}
	found := P(new(T))
	if err := c.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, found); err != nil {
		return o, client.IgnoreNotFound(err)
	}
	return found, nil
}

// inheritCancellation keeps the next step from starting if an earlier policy of the same name has stopped it.
func (r *PolicyReconciler) inheritCancellation(ctx context.Context, s observe.Series, d *observe.Steps) (bool, error) {
	p, target := s.Policy, d.Start.Target
	why, last, err := r.inherited(ctx, p, target)
	if why != nil && last == nil {
		d.Problem = policy.Waiting{Reason: why.reason, Message: why.message}
		return true, nil
	}
	i := slices.IndexFunc(d.Steps, func(step fleetv1.PolicyStep) bool { return step.Next == target.Version })
	if err != nil || i < 0 || last == nil || isOwnRecord(p, last, d.Start) {
		return false, err
	}
	d.Steps[i].Rollout, d.Steps[i].Version, d.Steps[i].Phase = last.Spec.Rollout.Name, target.Version, fleetv1.RolloutCancelled
	d.Steps[i].Values = observe.Fingerprint(target)
	d.Recheck = r.Clock.Now().Add(staleCacheDelay)
	return true, nil
}

// startStep decides again without the cache, which may lack the last Rollout, and creates the next one.
func (r *PolicyReconciler) startStep(ctx context.Context, s observe.Series, now time.Time) (err error) {
	p := &fleetv1.RolloutPolicy{}
	if err := r.Live.Get(ctx, client.ObjectKeyFromObject(s.Policy), p); err != nil || p.ResourceVersion != s.Policy.ResourceVersion {
		return err
	}
	cached := len(s.Rollouts)
	if s.Rollouts, err = rolloutsOf(ctx, r.Live, p); err != nil || len(s.Rollouts) != cached {
		return err
	}
	start := observe.NextSteps(s, now).Start
	if start == nil {
		return nil
	}
	_, err = createRollout(ctx, r.Hub, p, *start)
	return client.IgnoreAlreadyExists(err)
}

// followers returns requests for the policies that use a catalog or follow another policy.
func (r *PolicyReconciler) followers(ctx context.Context, o client.Object) []reconcile.Request {
	return objects.Requests(ctx, r.Hub, o.GetNamespace(), func(p *fleetv1.RolloutPolicy) bool {
		f := p.Spec.Target.Follow
		return p.Spec.Target.Catalog() == o.GetName() || f != nil && f.After == o.GetName()
	})
}
