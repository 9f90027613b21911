// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/outbound"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=checkruns/status,verbs=patch

const (
	// retryDelay is how soon a run is retried if its management cluster is still connecting, or if it has changed
	// since it was read.
	retryDelay = time.Second
	// keepManual is how long a manual run is kept after its result.
	keepManual = 10 * time.Minute
	// notifyEvery limits the notifications about one check of one rollout.
	notifyEvery = 10 * time.Minute
)

// Reconciler evaluates CheckRuns.
type Reconciler struct {
	// Hub is the hub's cached client; Live reads without the cache.
	Hub      client.Client
	Live     client.Reader
	Members  member.Members
	Outbound outbound.Rules
	Clock    clock.PassiveClock
	Events   events.EventRecorder
	// MayWrite returns an error when this hub may no longer be the leader.
	MayWrite func() error
	// Connect replaces the connections to clusters in simulations. It is nil in the hub.
	Connect func(*fleetv1.WorkloadCluster, fleetv1.CheckLocation) (*Cluster, error)

	jobs     knownJobs
	samples  sampleTimes
	settling settlingRuns
	// notified has the time of the last notification by rollout and check.
	notified sync.Map
}

// Reconcile evaluates a run if that is due, and deletes it once nothing needs it.
func (r *Reconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	run := &fleetv1.CheckRun{}
	if err := r.Hub.Get(ctx, req.NamespacedName, run); client.IgnoreNotFound(err) != nil {
		return reconcile.Result{}, err
	}
	retry, err := r.removeOrphanedJobs(ctx, req.NamespacedName, run.UID)
	if err != nil || run.Name == "" {
		r.samples.forget(req.NamespacedName)
		r.settling.forget(req.NamespacedName)
		return reconcile.Result{RequeueAfter: retry}, err
	}
	if run.Status.Job != nil {
		if _, err := r.rememberJob(ctx, run); err != nil {
			return reconcile.Result{}, err
		}
	}
	wait, err := r.step(ctx, run)
	if errors.Is(err, errBusy) || apierrors.IsConflict(err) {
		return reconcile.Result{RequeueAfter: retryDelay}, nil
	}
	if client.IgnoreNotFound(err) != nil {
		return reconcile.Result{}, err
	}
	return reconcile.Result{RequeueAfter: kube.Soonest(wait, retry)}, nil
}

func (r *Reconciler) step(ctx context.Context, run *fleetv1.CheckRun) (time.Duration, error) {
	s, now := &run.Status, r.Clock.Now()
	if s.Done && s.Job != nil {
		return r.removeJob(ctx, run, now)
	}
	ro, demand, err := r.demandFor(ctx, run)
	switch {
	case err != nil:
		return 0, err
	case !s.Done && (demand == needed || s.Job != nil && !s.Overdue):
		return r.evaluateIfDue(ctx, run, ro, now)
	case s.Job != nil && demand == obsolete:
		return r.removeJob(ctx, run, now)
	case s.Job != nil:
		return kube.MaxRequeue, nil // no event reports the end of its ClusterUpgrade
	case ro != nil:
		return 0, nil
	case run.Spec.Rollout == nil && now.Before(fleetv1.Instant(s.ObservedAt).Add(keepManual)):
		return s.ObservedAt.Add(keepManual).Sub(now), nil
	}
	return r.deleteRun(ctx, run)
}

func (r *Reconciler) evaluateIfDue(ctx context.Context, run *fleetv1.CheckRun, ro *fleetv1.Rollout, now time.Time) (time.Duration, error) {
	if isSampled(run) {
		return r.sample(ctx, run, now)
	}
	if wait := policy.Later(dueAt(&run.Status), r.settling.of(run).endsAt).Sub(now); wait > 0 {
		return wait, nil
	}
	if err := r.evaluateAndReport(ctx, run, ro, now); err != nil || run.Status.Done {
		return 0, err
	}
	return kube.RequeueAt(dueAt(&run.Status), r.Clock.Now()), nil // A heartbeat causes no event.
}

// demand is whether something waits for the result of a run.
type demand int

const (
	needed demand = iota
	// suspended runs may be needed again.
	suspended
	obsolete
)

// demandFor also returns the Rollout of a run; nil if it has none that continues.
func (r *Reconciler) demandFor(ctx context.Context, run *fleetv1.CheckRun) (*fleetv1.Rollout, demand, error) {
	spec, ro, cu := &run.Spec, &fleetv1.Rollout{}, &fleetv1.ClusterUpgrade{}
	if spec.Rollout == nil {
		return nil, needed, nil
	}
	if spec.Observes {
		demand, err := observationDemand(ctx, r.Hub, run)
		return nil, demand, err
	}
	if err := r.Hub.Get(ctx, client.ObjectKey{Namespace: run.Namespace, Name: spec.Rollout.Name}, ro); client.IgnoreNotFound(err) != nil {
		return nil, suspended, err
	}
	if ro.UID != spec.Rollout.UID || ro.Status.EndedAt != nil {
		if r.notified.Delete(string(spec.Rollout.UID) + spec.Check); spec.At == fleetv1.Finally && !spec.Stopped {
			return nil, needed, nil
		}
		return nil, obsolete, nil
	}
	if IsUpgradeRun(run) {
		err := r.Hub.Get(ctx, client.ObjectKey{Namespace: run.Namespace, Name: spec.ClusterUpgrade}, cu)
		if err != nil || cluster.Final(policy.ClusterPhase(cu.Status.Phase)) {
			return ro, obsolete, client.IgnoreNotFound(err)
		}
	}
	if spec.Stopped || !slices.ContainsFunc(ro.Status.Checks, func(c fleetv1.PolicyCheck) bool { return c.Name == spec.Check }) {
		return ro, suspended, nil
	}
	return ro, needed, nil
}

func (r *Reconciler) evaluateAndReport(ctx context.Context, run *fleetv1.CheckRun, ro *fleetv1.Rollout, now time.Time) error {
	if awaitsJob(&run.Status) { // with a stale cache, a Job that was deleted after its result would run again
		live := &fleetv1.CheckRun{}
		if err := r.Live.Get(ctx, client.ObjectKeyFromObject(run), live); err != nil || live.ResourceVersion != run.ResourceVersion {
			return err
		}
	}
	_, p, err := policyOf(ctx, r.Hub, run)
	if err != nil {
		return err
	}
	var result Result
	s, err := readSubject(ctx, r.Hub, run)
	s.policy = p
	if err == nil && s.edited(ro) {
		return errBusy
	}
	if err == nil {
		err = s.checkReadOnly()
	}
	if err == nil {
		result, err = r.evaluate(ctx, s, now)
	}
	switch {
	case errors.Is(err, errBusy), ctx.Err() != nil:
		return errBusy
	case err != nil:
		result = UnknownResult(err)
		result.Running = errors.Is(err, errNoLeader)
	}
	return r.report(ctx, s, ro, result, now)
}

// report stores the result of an evaluation.
func (r *Reconciler) report(ctx context.Context, s subject, ro *fleetv1.Rollout, result Result, now time.Time) error {
	run := s.run
	if isSampled(run) && result.Result == run.Status.Result {
		return nil
	}
	previous := model.RunState(run, s.path())
	next := s.withRecoveryPeriod(ro, advance(run, result, s.spec.TimeoutOrDefault(), now))
	if _, err := kube.WriteStatus(ctx, r.Hub, run, &run.Status, asObservation(run, next), client.MergeFromWithOptimisticLock{}); err != nil {
		return err
	}
	current := model.RunState(run, s.path())
	hasIncident := current.Result == policy.CheckFailed && s.isPartOfSequence(ro)
	isIgnored := current.Result == policy.CheckFailed && run.Spec.RecordsBaseline
	if ro != nil && current.Stuck() && !previous.Stuck() && !hasIncident && !isIgnored {
		r.notify(ro, current, now)
	}
	return nil
}

func (r *Reconciler) notify(ro *fleetv1.Rollout, c policy.Check, now time.Time) {
	key, about := string(ro.UID)+c.Name, c.Cluster
	if last, found := r.notified.Load(key); found && now.Sub(last.(time.Time)) < notifyEvery {
		return
	}
	if r.notified.Store(key, now); about == "" {
		about = "the next wave"
	}
	r.Events.Eventf(ro, nil, corev1.EventTypeWarning, "Check"+string(c.Result), "Checking", "%s (%s): %s. For the next step, run windlass status %s -n %s",
		about, c.At, c, ro.Spec.Policy.Name, ro.Namespace)
}
