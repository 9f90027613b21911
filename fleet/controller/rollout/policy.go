// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
)

// behindInterval is how often the clusters that are behind are counted. Counting on every cluster change would be too
// expensive.
const behindInterval = time.Minute

// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=rolloutpolicies,verbs=get;list;watch
// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=rolloutpolicies/status,verbs=patch
// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=rollouts,verbs=get;list;watch;create
// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=maintenancecalendars,verbs=get;list;watch

// PolicyReconciler creates a Rollout whenever a policy's target changes, and reports the result on the policy.
type PolicyReconciler struct {
	// Hub is the hub's cached client; Live reads without the cache before a Rollout is created.
	Hub   client.Client
	Live  client.Reader
	Clock clock.PassiveClock
	// SnapFolders are the folders of nodes from which a localPath may be installed.
	SnapFolders protocol.SnapFolders
	// Events records Kubernetes events. It may be nil.
	Events events.EventRecorder
	// HubNamespace is the hub's own namespace: its Freezes apply to every namespace. It may be empty.
	HubNamespace string
	// UnverifiedAction does for Expedite actions what Reconciler.UnverifiedAction does for the others.
	UnverifiedAction func(context.Context, *fleetv1.RolloutAction) (string, error)

	compiled  model.Calendars
	sightings outcome.Sightings
	// runningSince is the time of the first reconcile.
	runningSince time.Time
	started      sync.Once
}

// Reconcile creates the next Rollout of a policy, and reports on the policy.
func (r *PolicyReconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	r.started.Do(func() { r.runningSince = r.Clock.Now() })
	p := &fleetv1.RolloutPolicy{}
	switch err := r.Hub.Get(ctx, req.NamespacedName, p); {
	case apierrors.IsNotFound(err):
		r.sightings.Forget(req.NamespacedName)
		return reconcile.Result{}, r.refuseOrphanedExpedites(ctx, req.NamespacedName)
	case err != nil, !p.DeletionTimestamp.IsZero():
		return reconcile.Result{}, err
	}
	if _, restoring := p.Annotations[fleetv1.RestoringAnnotation]; restoring {
		return r.awaitRestore(ctx, p)
	}
	if why := p.Spec.WhyUnknown(); why != "" {
		return reconcile.Result{}, cmp.Or(r.reportProblem(ctx, p, policy.Waiting{Reason: fleetv1.UnknownFieldReason, Message: why}),
			r.refuseExpedites(ctx, req.NamespacedName, "is invalid: "+why))
	}
	result, err := r.decide(ctx, p)
	if apierrors.IsConflict(err) {
		return reconcile.Result{RequeueAfter: staleCacheDelay}, nil
	}
	return result, r.reportDenial(ctx, p, err)
}

// decide stores the incidents of a policy and creates its rollbacks, and only then its next Rollout.
func (r *PolicyReconciler) decide(ctx context.Context, p *fleetv1.RolloutPolicy) (reconcile.Result, error) {
	s, err := r.readSeries(ctx, p)
	if err != nil {
		return reconcile.Result{}, err
	}
	now := r.Clock.Now()
	if err := r.storeExpedited(ctx, s, now); err != nil {
		return reconcile.Result{}, err
	}
	d := model.Decide(s, now)
	if err := r.storeStaging(ctx, s, d.Staging); err != nil {
		return reconcile.Result{}, err
	}
	if err := r.startRollbacks(ctx, p, d.Rollbacks); err != nil {
		return reconcile.Result{}, err
	}

	d = r.withOwnLimits(s, d, now)
	if d.Next.Start != nil || lacksRollout(p, d) { // The cache may lack the Rollout that was created last.
		if current, err := r.readLive(ctx, &s); !current {
			return reconcile.Result{RequeueAfter: staleCacheDelay}, client.IgnoreNotFound(err)
		}
		d = model.Decide(s, now)
	}
	if err := r.inheritCancellation(ctx, p, &d.Next); err != nil {
		return reconcile.Result{}, err
	}
	if start := d.Next.Start; start != nil {
		d.Current, err = createRollout(ctx, r.Hub, p, *start)
		if err := client.IgnoreAlreadyExists(err); err != nil || start.Step { // Another step may be due too.
			return reconcile.Result{RequeueAfter: staleCacheDelay}, err
		}
		d.Behind = nil
	}
	return r.report(ctx, s, d, now)
}

// lacksRollout reports whether a valid policy with one version has no Rollout of its target.
func lacksRollout(p *fleetv1.RolloutPolicy, d model.Decision) bool {
	return !p.Spec.Target.HasSteps() && d.Current == nil && d.Next.Problem.Reason == ""
}

// withOwnLimits replaces a decision that this hub cannot act on: its configuration forbids the target regardless of the policy's
// author, or it has yet to read the clusters by which steps are chosen.
func (r *PolicyReconciler) withOwnLimits(s model.Series, d model.Decision, now time.Time) model.Decision {
	t, next := s.Policy.Spec.Target, &d.Next
	switch {
	case t.HasSteps():
		if why := missingInventory(s.Snapshot); why != "" && (next.Start != nil || next.Problem.Reason != "") {
			next.Start = nil
			next.Problem = policy.Waiting{Reason: policy.ReasonInventoryIncomplete, Message: why}
			next.Recheck = now.Add(2 * time.Second)
		}
	case next.Problem.Reason == "" && model.Method(t.ClusterAPI).Traits().InstallsSnap:
		if _, err := r.SnapFolders.ParseTarget(model.Text(t)); err != nil {
			return model.Decision{Next: model.Steps{Problem: policy.Waiting{Reason: policy.ReasonInvalid, Message: "spec.target: " + err.Error()}}}
		}
	}
	return d
}

// readLive reads the Rollouts of a policy without the cache, and reports whether that had them all, and the current policy.
func (r *PolicyReconciler) readLive(ctx context.Context, s *model.Series) (current bool, err error) {
	live := &fleetv1.RolloutPolicy{}
	if err := r.Live.Get(ctx, client.ObjectKeyFromObject(s.Policy), live); err != nil {
		return false, fmt.Errorf("reading RolloutPolicy %s: %w", s.Policy.Name, err)
	}
	if live.ResourceVersion != s.Policy.ResourceVersion {
		return false, nil
	}
	withLive, err := withLiveRollouts(ctx, r.Live, *s)
	if err != nil || len(withLive.OwnRollouts) != len(s.OwnRollouts) {
		return false, err
	}
	*s = withLive
	return true, nil
}

// report stores the status of a policy. It does so periodically, because changes of clusters cause no event. With a calendar that
// cannot be used the policy is planned, but nothing starts (invariant "Windows before each start").
func (r *PolicyReconciler) report(ctx context.Context, s model.Series, d model.Decision, now time.Time) (reconcile.Result, error) {
	p := s.Policy
	if message := r.compiled.WrongCalendar(&p.Spec, p.Namespace, s.Calendars); message != "" && !lacksRollout(p, d) {
		d.Next.Problem = cmp.Or(d.Next.Problem, policy.Waiting{Reason: policy.ReasonCalendarInvalid, Message: message})
	}
	err := r.writeStatus(ctx, p, d.Current, outcome.Policy(s, d, now))
	if lacksRollout(p, d) && d.Withheld.Reason == "" { // It was deleted, and waits for a restart.
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	wait := kube.ResyncUntil(r.Clock, policy.Earlier(d.Next.Recheck, d.Staging.Recheck), now)
	return reconcile.Result{RequeueAfter: kube.ResyncEvery(r.Clock, behindInterval, wait)}, client.IgnoreNotFound(err)
}

// reportProblem reports a policy about which nothing can be decided.
func (r *PolicyReconciler) reportProblem(ctx context.Context, p *fleetv1.RolloutPolicy, why policy.Waiting) error {
	return client.IgnoreNotFound(r.writeStatus(ctx, p, nil, outcome.NotReady(model.NewSnapshot(p.Namespace, r.HubNamespace).Series(p), why, r.Clock.Now())))
}

// writeStatus uses a lock, because a patch replaces all conditions, and notify.RequiredActions writes Stalled.
func (r *PolicyReconciler) writeStatus(ctx context.Context, p *fleetv1.RolloutPolicy, current *fleetv1.Rollout, s fleetv1.RolloutPolicyStatus) error {
	before := readyCondition(p.Status.Conditions)
	wrote, err := kube.WriteStatus(ctx, r.Hub, p, &p.Status, s, client.MergeFromWithOptimisticLock{})
	if wrote {
		logPolicyWait(ctx, before, p, current)
	}
	return err
}
