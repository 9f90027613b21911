// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package upgrade upgrades one workload cluster of a rollout: it reads the cluster from its management cluster, asks
// policy/cluster for the next step, carries it out and reports it. It is the only writer of a ClusterUpgrade's
// status, and never writes its spec.
package upgrade

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/outbound"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/drive"
	"github.com/windlass-dev/windlass/fleet/member"
	"github.com/windlass-dev/windlass/fleet/objects"
	"github.com/windlass-dev/windlass/fleet/ratelimit"
	"github.com/windlass-dev/windlass/fleet/report"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=clusterupgrades,verbs=get;list;watch
// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=clusterupgrades/status,verbs=patch

// Reconciler carries out ClusterUpgrades.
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
	RateLimit *ratelimit.Limiter[types.UID]
	// Outbound limits the addresses of workload clusters.
	Outbound outbound.Rules
	// Connect replaces the connections to workload clusters in simulations. It is nil in the hub.
	Connect func(*fleetv1.ClusterUpgrade) (*CheckedCluster, error)

	memory    memory
	workloads workloadReader
	// stopping counts the stops that are being written, and latestStop is the last one of any upgrade.
	stopping   atomic.Int32
	latestStop atomic.Pointer[writtenStop]
}

// retryDelay is how soon to try again after a conflict, or after a write that may cause no event.
const retryDelay = 500 * time.Millisecond

// askAgain is how soon Cluster API is asked again whether it accepts a version.
const askAgain = time.Minute

// connectDelay is how soon to look again whether a management cluster is connected. Usually an event comes first.
const connectDelay = 10 * time.Second

// Reconcile takes one step.
func (r *Reconciler) Reconcile(ctx context.Context, req mcreconcile.Request) (reconcile.Result, error) {
	known, cu := r.memory.take(req.NamespacedName), &fleetv1.ClusterUpgrade{}
	if err := r.Hub.Get(ctx, req.NamespacedName, cu); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	defer r.memory.keep(req.NamespacedName, known)
	if !known.catchUp(cu) {
		return reconcile.Result{}, nil // the event of our own last write is still to come
	}
	ctx = log.IntoContext(ctx, log.FromContext(ctx).WithValues(
		"cluster", cu.Spec.Cluster.Key().String(),
		"rollout", cu.Namespace+"/"+cu.Spec.Rollout.Name))
	switch wait := firstStatusAt(cu).Sub(r.Clock.Now()); {
	case wait > 0:
		return reconcile.Result{RequeueAfter: wait}, nil
	case cu.Spec.Ineligible != nil:
		l := report.Input{Step: ineligibleStep(cu.Spec.Ineligible)}
		return reconcile.Result{}, r.writeStatus(ctx, cu, report.Upgrade(cu, l, r.Clock.Now()), known)
	case cu.Spec.Unreadable != "" && cu.Spec.Intent == fleetv1.IntentWait:
		return reconcile.Result{}, nil // its rollout is paused, and says why
	case isOver(cu):
		known.status, known.acknowledged = nil, ""
		return reconcile.Result{}, r.takeUp(ctx, cu)
	}
	if ended, err := r.rolloutEnded(ctx, cu); err != nil || ended {
		known.status, known.acknowledged = nil, ""
		return reconcile.Result{}, err // what is left on the member is removed by Orphans
	}
	result, err := r.step(ctx, cu, known)
	if apierrors.IsConflict(err) {
		return reconcile.Result{RequeueAfter: retryDelay}, nil // its spec has changed
	}
	return result, err
}

// step reads, decides, reports and acts, in this order: a crash in between is visible, and the step is repeated.
func (r *Reconciler) step(ctx context.Context, stored *fleetv1.ClusterUpgrade, known *uncached) (reconcile.Result, error) {
	cu := known.newest(stored)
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
	if pending := s.migrations(r.Clock.Now()); len(pending) > 0 {
		return migrate(ctx, s.Writer, pending)
	}
	if errors.Is(r.addWorkloadEvidence(ctx, s), errBusy) {
		return reconcile.Result{RequeueAfter: retryDelay}, nil
	}
	s.markUnconfirmed(known)
	return r.act(ctx, s, stored, known)
}

// act takes the step that follows from a snapshot.
func (r *Reconciler) act(ctx context.Context, s *snapshot, stored *fleetv1.ClusterUpgrade, known *uncached) (reconcile.Result, error) {
	cu, now := s.Object, r.Clock.Now()
	l := s.decide(now)
	if mayRecover(cu) && !l.Step.AllProven && cu.Status.ProvenSince == nil {
		return reconcile.Result{}, nil // it is as it failed: the status says more than the cluster does now
	}
	if wait := r.stopFirst(ctx, s, l.Step, known, now); wait > 0 {
		return reconcile.Result{RequeueAfter: wait}, nil
	}
	status := report.Upgrade(cu, l, now)
	later := known.delay(stored.Status, status, r.memory.count(), now)
	if later == 0 {
		if wait := r.RateLimit.Wait(cu.UID); wait > 0 && canWait(stored, l, now) {
			return reconcile.Result{RequeueAfter: ratelimit.Soonest(wait, l.Step.Wait(now))}, nil
		}
		if err := r.report(ctx, s, stored, status, known, l.Step); err != nil {
			return reconcile.Result{}, err
		}
	}
	result, refused, err := r.applyGuarded(ctx, l.Step, s)
	known.recordWrite(l.Step, cu.Status, status, refused, err)
	if err == nil {
		result.RequeueAfter = ratelimit.Soonest(ratelimit.Soonest(result.RequeueAfter, later), s.nextWorkloadRead(l.Step))
	}
	return result, err
}

// report writes the status, and then asks for the checks that belong to it.
func (r *Reconciler) report(
	ctx context.Context, s *snapshot, stored *fleetv1.ClusterUpgrade, status fleetv1.ClusterUpgradeStatus, known *uncached, step cluster.Step,
) error {
	if err := r.writeStatus(ctx, stored, status, known); err != nil {
		return err
	}
	return r.requestChecks(ctx, s, stored, step, r.Clock.Now())
}

// isFinished reports whether the upgrade has ended and is cleaned up.
func isFinished(cu *fleetv1.ClusterUpgrade) bool {
	return cluster.Final(policy.ClusterPhase(cu.Status.Phase)) && cu.Status.Settled
}

// mayRecover reports whether the upgrade has failed and nobody has asked for another try. If the cluster is found at the
// target later, it has succeeded.
func mayRecover(cu *fleetv1.ClusterUpgrade) bool {
	return isFinished(cu) && cu.Status.Phase == fleetv1.UpgradeFailed && !cu.TriedAgain() && !cu.LeftOut()
}

// isOver reports whether nothing that happens to the cluster changes the upgrade any more.
func isOver(cu *fleetv1.ClusterUpgrade) bool { return isFinished(cu) && !mayRecover(cu) }

// takeUp writes what a person asked for after a cluster had failed: that it is tried again, or left out.
func (r *Reconciler) takeUp(ctx context.Context, cu *fleetv1.ClusterUpgrade) error {
	if !cu.TriedAgain() && !cu.LeftOut() {
		return nil
	}
	if ended, err := r.rolloutEnded(ctx, cu); err != nil || ended {
		return err
	}
	status := report.LeftOut(cu, r.Clock.Now())
	if cu.TriedAgain() {
		status = report.TriedAgain(cu, r.Clock.Now())
	}
	_, err := objects.WriteStatus(ctx, r.Hub, cu, &cu.Status, status, client.MergeFromWithOptimisticLock{})
	if apierrors.IsConflict(err) {
		return nil // the cache has not seen our own last write
	}
	return err
}

// rolloutEnded reports whether the Rollout of an upgrade has ended. From then on nothing of it is written.
func (r *Reconciler) rolloutEnded(ctx context.Context, cu *fleetv1.ClusterUpgrade) (bool, error) {
	ro := &fleetv1.Rollout{}
	err := r.Hub.Get(ctx, types.NamespacedName{Namespace: cu.Namespace, Name: cu.Spec.Rollout.Name}, ro)
	return ro.UID == cu.Spec.Rollout.UID && ro.Status.EndedAt != nil, client.IgnoreNotFound(err)
}

// readMember reads the management cluster, and what the hub knows about it.
func (r *Reconciler) readMember(ctx context.Context, cu *fleetv1.ClusterUpgrade) (*snapshot, error) {
	mc := &fleetv1.ManagementCluster{}
	key := types.NamespacedName{Namespace: cu.Namespace, Name: cu.Spec.ManagementCluster}
	if err := r.Hub.Get(ctx, key, mc); client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	name := member.Name(cu.Namespace, cu.Spec.ManagementCluster)
	m, engaged := r.Members.Member(name)
	reach := reachOf(mc, engaged, r.Members.Health(name), cu.Spec.ClusterAPI)
	reach.SilentSince = silentSince(mc, cu)
	reach.ProviderAbsent, reach.EngineAbsent = providerAbsent(mc), engineAbsent(mc)
	if mc.Spec.Engine != fleetv1.EngineAgent {
		reach.Hub = r.HubID
	}
	ro := &fleetv1.Rollout{}
	key.Name = cu.Spec.Rollout.Name
	if err := r.Hub.Get(ctx, key, ro); client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	reach.WaveOpen = isWaveOpen(ro, cu)
	d := drive.Member{MayWrite: r.MayWrite, Holder: drive.Holder{
		Hub: r.HubID, UID: cu.UID, Rollout: types.NamespacedName{Namespace: cu.Namespace, Name: cu.Spec.Rollout.Name},
	}}
	d.Format1Agent = hasFormat1Agent(mc)
	w := member.World{}
	if reach.Ready {
		d.Client, d.Live, d.Kinds = m.Cluster.GetClient(), m.Cluster.GetAPIReader(), m.Kinds
		var err error
		if w, err = m.Read(ctx, cu.Spec.Cluster.Key(), cu.Spec.Cluster.UID); err != nil {
			reach.Ready, reach.Message = false, err.Error()
		}
	}
	s, err := r.withPoolNodes(ctx, observe(cu, reach, d.View(w), d))
	if err != nil {
		return nil, err
	}
	if err := s.markAbandoned(ctx, r.Hub); err != nil {
		return nil, err
	}
	err = r.readChecks(ctx, s, ro, r.Clock.Now())
	if w.Present && err == nil {
		s.Observation, err = s.method.Inspect(ctx, s.Upgrade)
		s.addEvidence()
		s.refuseUnreadPools()
	}
	return s, err
}

// decide returns the next step, with everything that is reported about it.
func (s *snapshot) decide(now time.Time) report.Input {
	l := report.Input{
		Owners: s.Observation.Owners, Orders: s.Observation.ProviderOrders, Step: cluster.Next(s.Observation, now),
		Seen: s.reach.Ready && s.State.Present, States: map[string]string{}, Checked: len(s.checks.Rules) > 0, Evidence: s.evidence,
		Claimed: s.Observation.Claim.State == cluster.ClaimOurs || (s.Object.Status.Claimed && !s.reach.Ready),
	}
	for _, machine := range s.State.Machines {
		l.States[machine.Name] = string(protocol.OnMachine.Read(machine.Annotations).State())
	}
	return l
}

// reachOf decides whether a management cluster may be read, and written to upgrade its clusters in this way.
func reachOf(mc *fleetv1.ManagementCluster, engaged bool, h member.Health, replaced *fleetv1.ClusterAPITarget) Reach {
	readOnly := mc.WhyReadOnly(replaced)
	reach := Reach{Access: readOnly == "", WorkloadAccess: mc.Spec.WorkloadAccess.Allows(fleetv1.WorkloadAccessRead)}
	ready := meta.FindStatusCondition(mc.Status.Conditions, fleetv1.ReadyCondition)
	switch {
	case mc.UID == "":
		reach.Message = "its ManagementCluster does not exist"
	case ready == nil:
		reach.Message = "its ManagementCluster has not been reconciled yet"
	case mc.Status.ObservedGeneration != mc.Generation:
		reach.Message = "its ManagementCluster has not been reconciled since it was changed"
	case !member.Accepted(mc):
		reach.Message = fmt.Sprintf("management cluster %s: %s: %s", mc.Name, ready.Reason, ready.Message)
	case !engaged || h.State != member.Ready:
		reach.Connecting = true
		reach.Message = fmt.Sprintf("management cluster %s: %s: %s", mc.Name, h.State, h.Message)
	case readOnly != "":
		reach.Ready, reach.Message = true, fmt.Sprintf("management cluster %s is read-only: %s", mc.Name, readOnly)
	default:
		reach.Ready = true
	}
	return reach
}

// providerAbsent reports whether a provider's controllers should refresh machines there, but none is running.
func providerAbsent(mc *fleetv1.ManagementCluster) bool {
	return mc.Spec.Refresher() != fleetv1.RefreshK8sd && (mc.Status.Engine == nil || !mc.Status.Engine.ProviderPresent)
}

// engineAbsent reports whether the engine should run there, and does not.
func engineAbsent(mc *fleetv1.ManagementCluster) bool {
	return mc.Spec.Engine == fleetv1.EngineAgent && (mc.Status.Engine == nil || !mc.Status.Engine.AgentPresent)
}

// ineligibleStep ends the upgrade of a cluster that is not eligible.
func ineligibleStep(why *fleetv1.Ineligible) cluster.Step {
	return cluster.Step{
		Action: cluster.None, Phase: policy.Ineligible, Reason: why.Reason, Message: why.Message, Settled: true,
	}
}

// apply carries out a step in the management cluster. The event of the write triggers the next reconcile. refused: it was not
// written, since the cluster has changed.
func (r *Reconciler) apply(ctx context.Context, step cluster.Step, s *snapshot) (result reconcile.Result, refused bool, err error) {
	now := r.Clock.Now()
	switch {
	case step.Action == cluster.None && (s.Observation.Refused != "" || s.Observation.Replacement.Blocker.ActionRequired || s.awaitsProvider(step)):
		return reconcile.Result{RequeueAfter: ratelimit.Soonest(askAgain, step.Wait(now))}, false, nil // no event says that a request would be accepted now
	case step.Action == cluster.None && step.Checks != "":
		return reconcile.Result{RequeueAfter: ratelimit.Soonest(ratelimit.MaxRequeue, step.Wait(now))}, false, nil // another run may have the name of one
	case step.Action == cluster.None:
		return reconcile.Result{RequeueAfter: min(step.Wait(now), ratelimit.MaxRequeue)}, false, nil
	}
	log.FromContext(ctx).Info("acting", "action", step.Action, "reason", step.Reason, "message", step.Message,
		"phase", step.Phase, "owner", step.Owner, "machine", step.CurrentMachine)
	err = s.carryOut(ctx, step, now)
	if err != nil && !errors.Is(err, drive.ErrStale) && !errors.Is(err, drive.ErrClaimLost) {
		return reconcile.Result{}, false, fmt.Errorf("%s: %w", step.Action, err)
	}
	return reconcile.Result{RequeueAfter: retryDelay}, err != nil, nil
}
