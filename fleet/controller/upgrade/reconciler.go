// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/outbound"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/check"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/fleet/remote/git"
	"github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=clusterupgrades;clusterrepositories,verbs=get;list;watch
// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=clusterupgrades/status;clusterrepositories/status,verbs=patch

// Reconciler executes ClusterUpgrades.
type Reconciler struct {
	// Hub is the hub's cached client.
	Hub     client.Client
	Members member.Members
	Clock   clock.PassiveClock
	// HubID identifies this hub in claims. It stays the same after a restore.
	HubID string
	// MayWrite returns an error when this hub may no longer be the leader.
	MayWrite func() error
	// RateLimit limits status writes.
	RateLimit *kube.WriteLimiter[types.UID]
	// Outbound limits the addresses of workload clusters.
	Outbound outbound.Rules
	// Connect replaces the connections to workload clusters in simulations. It is nil in the hub.
	Connect func(*fleetv1.ClusterUpgrade) (*check.Cluster, error)
	// Secrets reads the credentials of ClusterRepositories, which the hub may not list or cache. Default: Hub.
	Secrets client.Reader
	// Current reports whether the intents of a Rollout reflect all stops that the hub has seen. No node group starts until they do. It may be nil.
	Current func(context.Context, types.NamespacedName) bool
	// OpenBranch replaces the connections to Git servers in simulations, which are then used within Reconcile. It is nil in the hub.
	OpenBranch func(url, branch string) git.Branch
	// Events may be nil.
	Events events.EventRecorder

	uncachedStore uncachedStore
	workloads     workloadReader
	committer     committer
	committerOnce sync.Once
	// runningSince is the time of the first reconcile.
	runningSince time.Time
	started      sync.Once
	// stopping counts the stops that are being written, and latestStop is the last one of any upgrade.
	stopping   atomic.Int32
	latestStop atomic.Pointer[writtenStop]
}

// retryDelay is how soon to retry after a conflict, or after a write that may cause no event.
const retryDelay = 500 * time.Millisecond

// refusalRecheckInterval is how often to recheck whether Cluster API accepts a version.
const refusalRecheckInterval = time.Minute

// connectDelay is how soon to recheck whether a management cluster is connected. Usually an event comes first.
const connectDelay = 10 * time.Second

// Reconcile takes one step.
func (r *Reconciler) Reconcile(ctx context.Context, req mcreconcile.Request) (reconcile.Result, error) {
	r.started.Do(func() { r.runningSince = r.Clock.Now().Truncate(time.Second) })
	known, cu := r.uncachedStore.take(req.NamespacedName), &fleetv1.ClusterUpgrade{}
	if err := r.Hub.Get(ctx, req.NamespacedName, cu); err != nil {
		if apierrors.IsNotFound(err) {
			r.commits().Forget(req.NamespacedName)
		}
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	defer r.uncachedStore.keep(req.NamespacedName, known)
	if !known.catchUp(cu) {
		return reconcile.Result{}, nil // the event of our own last write is still to come
	}
	ctx = log.IntoContext(ctx, log.FromContext(ctx).WithValues("rollout", cu.Namespace+"/"+cu.Spec.Rollout.Name))
	switch wait := firstStatusAt(cu).Sub(r.Clock.Now()); {
	case wait > 0:
		return reconcile.Result{RequeueAfter: wait}, nil
	case cu.Spec.Ineligible != nil, cu.Spec.Unselected:
		l := outcome.Input{Step: omittedStep(&cu.Spec)}
		return reconcile.Result{}, r.statusWriter(known).write(ctx, cu, outcome.Upgrade(cu, l, r.Clock.Now()))
	case cu.Spec.Unreadable != "" && cu.Spec.Intent == fleetv1.IntentWait:
		return reconcile.Result{}, nil // The Rollout is paused and reports the reason.
	case isTerminal(cu) && mayBeMergedLate(cu):
		return reconcile.Result{}, findLateMerge(ctx, r, cu, known)
	case isTerminal(cu), cu.TriedAgain() && cu.Status.Phase == fleetv1.UpgradeDeferred:
		known.status, known.failures = nil, failures{}
		r.commits().Forget(req.NamespacedName)
		return reconcile.Result{}, applyRetryOrSkip(ctx, r.Hub, cu, r.Clock.Now())
	}
	return reconcileOpen(ctx, r, cu, known)
}

// reconcileOpen takes the next step of an upgrade that is not terminal, unless its Rollout has ended.
func reconcileOpen(ctx context.Context, r *Reconciler, cu *fleetv1.ClusterUpgrade, known *uncached) (reconcile.Result, error) {
	if ended, err := rolloutEnded(ctx, r.Hub, cu); err != nil || ended && !settlesLateMerge(cu) {
		known.status, known.failures = nil, failures{}
		if err == nil && mayBeMergedLate(cu) {
			err = findLateMerge(ctx, r, cu, known)
		}
		return reconcile.Result{}, err // Orphans removes any remaining annotations.
	}
	result, err := r.step(ctx, cu, known)
	if err != nil {
		return r.statusWriter(known).reportFailure(ctx, cu, err, r.Clock.Now())
	}
	return result, nil
}

// step reads, decides, reports and acts, in this order: a crash in between is visible, and the step is repeated.
func (r *Reconciler) step(ctx context.Context, stored *fleetv1.ClusterUpgrade, known *uncached) (reconcile.Result, error) {
	cu := known.newest(stored)
	awaitsRetry, err := hasRetryLeft(ctx, r.Hub, cu)
	if err != nil {
		return reconcile.Result{}, err
	}
	s, err := r.readMember(ctx, cu)
	if errors.Is(err, errBusy) {
		return reconcile.Result{RequeueAfter: retryDelay}, nil
	}
	if err != nil {
		return reconcile.Result{}, err
	}
	if s.reach.Connecting {
		return reconcile.Result{RequeueAfter: connectDelay}, nil
	}
	if awaitsRetry {
		return r.statusWriter(known).reportLateMachine(ctx, stored, s)
	}
	if pending := s.migrations(r.Clock.Now()); len(pending) > 0 {
		return migrate(ctx, s.Writer, pending)
	}
	if errors.Is(r.addWorkloadEvidence(ctx, s), errBusy) || errors.Is(r.pods().addUnreadyBefore(ctx, s), errBusy) {
		return reconcile.Result{RequeueAfter: retryDelay}, nil
	}
	return r.act(ctx, s, stored, known)
}

// act takes the step that follows from a snapshot.
func (r *Reconciler) act(ctx context.Context, s *clusterSnapshot, stored *fleetv1.ClusterUpgrade, known *uncached) (reconcile.Result, error) {
	cu, now := s.Object, r.Clock.Now()
	if !s.podsChecked && s.Observation.NeedsNewPods(now) { // The deadline has passed since the read.
		return reconcile.Result{RequeueAfter: retryDelay}, nil
	}
	l := s.decide(now)
	l.WatchedSince = r.runningSince
	if mayRecover(cu) && !l.Step.AllVerified && cu.Status.ProvenSince == nil {
		return reconcile.Result{RequeueAfter: s.nextWorkloadRead(l.Step)}, nil // The status keeps the failure details, which the cluster no longer shows.
	}
	if wait := cmp.Or(known.failures.backoff(stored, l.Step, now), awaitIntent(ctx, r.Hub, r.Current, cu, l.Step)); wait > 0 {
		return reconcile.Result{RequeueAfter: wait}, nil
	}
	if wait := r.stopFirst(ctx, s, l.Step, known, now); wait > 0 {
		return reconcile.Result{RequeueAfter: wait}, nil
	}
	status := outcome.Upgrade(cu, l, now)
	status.UnreadyBefore = s.unreadyBefore
	status.FailedTemplates = s.failedTemplates(l.Step)
	status.LostTemplates = heldTemplates{s}.lost(ctx, l.Step)
	status.WorkloadCommand = s.workloadCommand(l.Step)
	later := known.delay(stored.Status, status, r.uncachedStore.count(), now)
	if later == 0 {
		if wait := r.RateLimit.Wait(cu.UID); wait > 0 && canWait(stored, l, now) {
			return reconcile.Result{RequeueAfter: kube.Soonest(wait, l.Step.Wait(now))}, nil
		}
		if err := r.report(ctx, s, stored, outcome.WithFailure(status, stored.Status, stored.Status.FailedRequest), known, l.Step); err != nil {
			return reconcile.Result{}, err
		}
	}
	result, refused, err := r.applyGuarded(ctx, l.Step, s)
	known.recordWrite(l.Step, cu.Status, status, refused, err, now)
	if err != nil {
		known.failures.action, known.failures.at = l.Step.Action, now
		return result, err
	}
	if !refused {
		err = r.statusWriter(known).clearFailure(ctx, stored, ptr.Deref(known.status, status))
	}
	result.RequeueAfter = kube.Soonest(kube.Soonest(result.RequeueAfter, later), s.nextWorkloadRead(l.Step))
	result.RequeueAfter = kube.Soonest(result.RequeueAfter, s.untilRepositoryRead(&status, now))
	return result, err
}

// report writes the status, and then requests the checks that belong to it.
func (r *Reconciler) report(
	ctx context.Context, s *clusterSnapshot, stored *fleetv1.ClusterUpgrade, status fleetv1.ClusterUpgradeStatus, known *uncached, step cluster.Step,
) error {
	if err := s.recordValues(ctx, r.Hub, step, isMerge(&stored.Status, &status)); err != nil {
		return err
	}
	before, phase := stored.Status.Commit.DeepCopy(), stored.Status.Phase
	if err := r.statusWriter(known).write(ctx, stored, status); err != nil {
		return err
	}
	if e, due := outcome.ClusterEvent(phase, stored); due && r.Events != nil {
		r.Events.Eventf(stored, nil, e.Type, e.What, e.Action, "%s", e.Message)
	}
	announceProposal(ctx, r.Hub, r.Events, before, stored)
	return r.requestChecks(ctx, s, stored, step, r.Clock.Now())
}

// isFinished reports whether the upgrade has ended and is cleaned up.
func isFinished(cu *fleetv1.ClusterUpgrade) bool {
	return cluster.Final(policy.ClusterPhase(cu.Status.Phase)) && cu.Status.Settled
}

// mayRecover reports whether the upgrade has failed and was neither retried nor skipped. If the cluster is found
// at the target later, it has succeeded.
func mayRecover(cu *fleetv1.ClusterUpgrade) bool {
	return isFinished(cu) && cu.Status.Phase == fleetv1.UpgradeFailed && !cu.TriedAgain() && !cu.LeftOut()
}

// isTerminal reports whether nothing that happens to the cluster changes the upgrade any more.
func isTerminal(cu *fleetv1.ClusterUpgrade) bool { return isFinished(cu) && !mayRecover(cu) }

// applyRetryOrSkip updates the status of a failed upgrade that a user has retried or skipped.
func applyRetryOrSkip(ctx context.Context, hub client.Client, cu *fleetv1.ClusterUpgrade, now time.Time) error {
	if !cu.TriedAgain() && !cu.LeftOut() {
		return nil
	}
	if ended, err := rolloutEnded(ctx, hub, cu); err != nil || ended {
		return err
	}
	status := outcome.AfterSkip(cu, now)
	if cu.TriedAgain() {
		status = afterRetry(outcome.AfterRetry(cu, now))
	}
	before := cu.Status
	wrote, err := kube.WriteStatus(ctx, hub, cu, &cu.Status, status, client.MergeFromWithOptimisticLock{})
	if wrote {
		logStatusChange(ctx, &before, &cu.Status)
	}
	if apierrors.IsConflict(err) {
		return nil // the cache has not seen our own last write
	}
	return err
}

// rolloutEnded reports whether the Rollout of an upgrade has ended. From then on nothing of it is written.
func rolloutEnded(ctx context.Context, hub client.Reader, cu *fleetv1.ClusterUpgrade) (bool, error) {
	ro := &fleetv1.Rollout{}
	err := hub.Get(ctx, types.NamespacedName{Namespace: cu.Namespace, Name: cu.Spec.Rollout.Name}, ro)
	return ro.UID == cu.Spec.Rollout.UID && ro.Status.EndedAt != nil, client.IgnoreNotFound(err)
}

// decide returns the next step, with everything that is reported about it.
func (s *clusterSnapshot) decide(now time.Time) outcome.Input {
	l := outcome.Input{
		Groups: s.Observation.Groups, Orders: s.Observation.ProviderOrders, Step: cluster.Next(s.Observation, now),
		Seen: s.reach.Ready && s.State.Present, States: map[string]string{}, Checked: len(s.checks.Rules) > 0, Evidence: s.evidence,
		Together: s.Observation.Together, MissingNode: s.Observation.Replacement.MissingNode, DeferredSince: s.Observation.Deferral.Since,
		Claimed: s.Observation.Claim.State == cluster.ClaimOurs || (s.Object.Status.Claimed && !s.reach.Ready),
	}
	l.Step = warnOfUnheldPool(l.Step, &s.State, s.Observation.Replacement.Commit)
	if s.overdue && l.Step.Reason == s.Object.Status.Reason && !cluster.Final(l.Step.Phase) {
		l.Step.RequiresAction = true
	}
	if l.Step.Action == cluster.PushCommit {
		l.Commit = Committer().NewCommit(s.Upgrade)
	}
	if l.Step.Action == cluster.ProposeCommit {
		l.Commit = s.newProposal(now)
	}
	if l.Step.Action == cluster.RevertCommit {
		l.RevertCause = s.Observation.Replacement.Commit.RevertCause()
	}
	for _, machine := range s.State.Machines {
		l.States[machine.Name] = string(protocol.OnMachine.Read(machine.Annotations).State())
	}
	return l
}

// omittedStep ends the upgrade of a cluster that is not eligible, or has left the policy.
func omittedStep(spec *fleetv1.ClusterUpgradeSpec) cluster.Step {
	if why := spec.Ineligible; why != nil {
		return cluster.Step{Action: cluster.None, Phase: policy.Ineligible, Reason: why.Reason, Message: why.Message, Settled: true}
	}
	return cluster.Step{
		Action: cluster.None, Phase: policy.Removed, Reason: policy.ReasonUnselected, Settled: true,
		Message: "the policy stopped selecting the cluster before its start",
	}
}

// apply executes a step in the management cluster. The event of the write triggers the next reconcile. refused
// means that nothing was written, because the cluster has changed or the request was denied.
func (r *Reconciler) apply(ctx context.Context, step cluster.Step, s *clusterSnapshot) (result reconcile.Result, refused bool, err error) {
	now := r.Clock.Now()
	if wrote, err := (revertedVersion{s}).record(ctx, step); wrote {
		return resultOfWrite(err)
	}
	switch {
	case step.Action == cluster.None && s.waitEndsWithoutEvent(step):
		return reconcile.Result{RequeueAfter: kube.ResyncEvery(r.Clock, refusalRecheckInterval, step.Wait(now))}, false, nil
	case step.Action == cluster.None && step.Checks != "":
		return reconcile.Result{RequeueAfter: kube.ResyncEvery(r.Clock, kube.MaxRequeue, step.Wait(now))}, false, nil // Another CheckRun may still occupy a required name.
	case step.Action == cluster.None:
		return reconcile.Result{RequeueAfter: kube.ResyncUntil(r.Clock, step.Recheck, now)}, false, nil
	}
	logStep(ctx, step)
	switch step.Action { //nolint:exhaustive // the others write to the management cluster
	case cluster.PushCommit, cluster.ProposeCommit:
		r.commits().queuePush(ctx, *s, step.Action)
	case cluster.RevertCommit:
		r.commits().queueRevert(ctx, *s)
	case cluster.CompleteK8sdUpgrade, cluster.DeleteK8sdUpgrade:
		err = r.dialer().writeK8sdUpgrade(ctx, s, step.Action)
		r.workloads.forget(s.State.Cluster.UID)
	default:
		err = s.execute(ctx, step, now)
	}
	return resultOfWrite(err)
}

func resultOfWrite(err error) (result reconcile.Result, refused bool, _ error) {
	if err != nil && !errors.Is(err, drive.ErrStale) && !errors.Is(err, drive.ErrClaimLost) {
		return reconcile.Result{}, kube.IsDenied(err), err
	}
	return reconcile.Result{RequeueAfter: retryDelay}, err != nil, nil
}
