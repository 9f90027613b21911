// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
)

const (
	// staleCacheDelay is the requeue delay when the cache lacks this controller's last write. The watch event usually
	// arrives sooner.
	staleCacheDelay = time.Second
	// releaseTimeout is how long the deletion of a Rollout waits until its upgrades are withdrawn
	// (invariant "Bounded deletion").
	releaseTimeout = 20 * time.Second
)

// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=rollouts,verbs=get;list;watch;patch;delete
// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=rollouts/status,verbs=patch
// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=clusterupgrades,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=maintenancecalendars;freezes;approvals,verbs=get;list;watch
// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=rolloutactions,verbs=get;list;watch
// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=rolloutactions/status,verbs=patch
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create;patch

// Reconciler decides on one Rollout at a time, so that limits shared by several rollouts are counted correctly.
type Reconciler struct {
	// Hub is the hub's cached client; Live reads without the cache.
	Hub   client.Client
	Live  client.Reader
	Clock clock.PassiveClock
	// RateLimit limits status writes.
	RateLimit *kube.WriteLimiter[types.UID]
	// HubNamespace is the hub's own namespace: its Freezes apply to every namespace. It may be empty.
	HubNamespace string
	// AuthorsVerified returns a function that reports whether the API server verified the author of an Approval.
	// Without it, or after an error, no author is verified.
	AuthorsVerified func(context.Context, []*fleetv1.Approval) (func(*fleetv1.Approval) bool, error)
	// UnverifiedAction returns why the API server did not verify the author of a RolloutAction, or an empty string. If
	// it is nil, all actions are refused.
	UnverifiedAction func(context.Context, *fleetv1.RolloutAction) (string, error)
	// Health reports how current the health of clusters is. If it is nil, health counts as current.
	Health HealthSource
	// Events records Kubernetes events. It may be nil.
	Events events.EventRecorder

	fresh    freshness
	compiled model.Calendars
	backlog  backlogs
	// decided holds the keys of the Rollouts for which Decided is true.
	decided sync.Map
	// applied holds, for each Rollout, the last result of controlsFingerprint for which all resulting stops are in the cache.
	applied sync.Map
	// authorsUnknown is true when the last check of the authors of Approvals failed. No event reports when it works
	// again, so it is retried.
	authorsUnknown bool
	// startedAt is the time of the first decision of this process.
	startedAt time.Time
}

func (r *Reconciler) inputs() inputs       { return inputs{r.Hub, r.HubNamespace} }
func (r *Reconciler) writer() writer       { return writer{r.Hub, &r.fresh, r.RateLimit} }
func (r *Reconciler) planner() planner     { return planner{r.Hub, r.writer(), r.Clock, &r.backlog} }
func (r *Reconciler) finalizer() finalizer { return finalizer{r.Hub, r.Live, &r.backlog} }

func (r *Reconciler) actionRunner() actionRunner {
	return actionRunner{r.Hub, r.Live, r.writer(), r.Clock, r.UnverifiedAction, r.decide}
}

// Reconcile plans a new Rollout, or decides which clusters of a planned one may start. Pending RolloutActions are
// handled first. The status of a Rollout that has ended is written here only to migrate it.
func (r *Reconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	ro, err := r.read(ctx, req.NamespacedName)
	if apierrors.IsNotFound(err) {
		r.forget(req.NamespacedName)
		return r.withRequeue(reconcile.Result{}, cmp.Or(r.actionRunner().handleOrphanedActions(ctx, req.NamespacedName), r.finalizer().deleteUpgradesOf(ctx, req.NamespacedName)))
	}
	if err != nil {
		return reconcile.Result{}, err
	}
	if err := r.writePendingBatch(ctx, ro); err != nil {
		return r.withRequeue(reconcile.Result{}, err)
	}
	h, current, err := r.gather(ctx, ro)
	if err != nil {
		return reconcile.Result{}, err
	}
	if !current {
		return reconcile.Result{RequeueAfter: staleCacheDelay}, nil
	}
	if due, err := r.writer().migrateStatus(ctx, h); due {
		return r.withRequeue(reconcile.Result{}, err) // The write triggers the next reconcile.
	}
	stored := h.ClusterUpgrades
	h.Snapshot = h.Migrated()
	result, err := r.advance(ctx, h)
	if err != nil {
		return result, err
	}
	return r.withRequeue(result, r.writer().migrateUpgrades(ctx, h, stored))
}

// advance takes the next step of a Rollout.
func (r *Reconciler) advance(ctx context.Context, h model.Hub) (reconcile.Result, error) {
	if h.Lacks(model.HubKinds) { // An unread Freeze would stop nothing, and an unread ClusterUpgrade would use no slot.
		return reconcile.Result{}, errors.New("the inputs of the decision are incomplete")
	}
	ro := h.Rollout
	if len(h.PendingActions) > 0 {
		return r.withRequeue(reconcile.Result{}, r.actionRunner().act(ctx, h, h.PendingActions[0])) // The write triggers the next reconcile.
	}
	if ro.Status.EndedAt != nil {
		return r.afterEnd(ctx, h)
	}
	if changed, err := r.storeChecks(ctx, h); changed {
		return r.withRequeue(reconcile.Result{}, err)
	}
	if isPlanning(ro) && h.Policy != nil && !h.Superseded && !h.RollbackIsObsolete() {
		return r.withRequeue(r.planAndReport(ctx, h))
	}
	r.backlog.of(ro).toCreate = nil
	return r.withRequeue(r.recoverOrDecide(ctx, h))
}

// planAndReport advances the plan. While that is not committed, it reports the reason in the status.
func (r *Reconciler) planAndReport(ctx context.Context, h model.Hub) (reconcile.Result, error) {
	committed, err := r.planner().plan(ctx, &h)
	if err != nil || committed {
		return reconcile.Result{}, r.reportDenial(ctx, h.Rollout, policy.ReasonRequestFailed, err) // A commit triggers the next reconcile.
	}
	result, err := r.decide(ctx, h)
	if err == nil && len(r.backlog.of(h.Rollout).toCreate) > 0 {
		err = errMoreBatches
	}
	return result, err
}

// withRequeue schedules an early reconcile if work is left, if an object has changed since it was read, or if the authors of
// Approvals could not be checked.
func (r *Reconciler) withRequeue(result reconcile.Result, err error) (reconcile.Result, error) {
	if errors.Is(err, errMoreBatches) {
		return reconcile.Result{RequeueAfter: batchDelay}, nil
	}
	if apierrors.IsConflict(err) {
		return reconcile.Result{RequeueAfter: staleCacheDelay}, nil
	}
	if r.authorsUnknown {
		result.RequeueAfter = kube.Soonest(result.RequeueAfter, staleCacheDelay)
	}
	return result, err
}

// afterEnd removes the finalizer of a Rollout that has ended, so that it does not block the deletion of its namespace when no hub runs.
func (r *Reconciler) afterEnd(ctx context.Context, h model.Hub) (reconcile.Result, error) {
	if h.Rollout.DeletionTimestamp.IsZero() {
		r.forget(client.ObjectKeyFromObject(h.Rollout))
		return r.finalizer().removeFinalizer(ctx, h.Rollout)
	}
	return r.finalizer().release(ctx, h.Rollout, h, r.Clock.Now())
}

// read reads a Rollout. One without a plan is read live: if its plan is already committed, planning again would delete
// running upgrades (invariant "Fixed membership").
func (r *Reconciler) read(ctx context.Context, key types.NamespacedName) (*fleetv1.Rollout, error) {
	ro := &fleetv1.Rollout{}
	if err := r.Hub.Get(ctx, key, ro); err != nil || ro.Status.Plan != nil {
		return ro, err
	}
	ro = &fleetv1.Rollout{}
	return ro, r.Live.Get(ctx, key, ro)
}

// decide makes a decision, writes the intents that change, and reports the result. The error is a conflict if an object has changed
// since it was read.
func (r *Reconciler) decide(ctx context.Context, h model.Hub) (reconcile.Result, error) {
	ro, now, f := h.Rollout, r.Clock.Now(), model.Fleet(h)
	r.startedAt = cmp.Or(r.startedAt, now)
	d := policy.Decide(f, now)
	stops, others := intents(h, f, d, now)
	stopped, changed := changedIntents(stops), changedIntents(firstBatch(others))
	if key := client.ObjectKeyFromObject(ro); len(stops) == 0 {
		if r.applied.Store(key, controlsFingerprint(h)); len(others) == 0 {
			r.decided.Store(key, nil)
		}
	}
	if err := r.writer().writeStops(ctx, h, stops); err != nil {
		return reconcile.Result{}, r.reportDenial(ctx, ro, policy.ReasonStopFailed, err)
	}
	logIntents(ctx, d, stopped)
	d, clocks := policy.TimeWaits(f, d, observedClocks(&ro.Status, r.startedAt), coveredWaits(h), now)
	d = withRecovery(h, f, d, now)
	status := r.status(h, f, d, now)
	h.RecordRecoveries(&status, now)
	expedited := h.RecordExpedite(&status, now)
	status.Waits = outcome.TimedWaits(clocks)
	next := policy.Earlier(policy.Earlier(d.Recheck, r.confirmHealth(ctx, ro, d, now)), outcome.AnnounceWave(&status, f, d, now))
	if err := cmp.Or(r.writer().markRolledBack(ctx, h, d, now), r.writer().markUnchecked(ctx, h, d, &status)); err != nil {
		return reconcile.Result{}, r.reportDenial(ctx, ro, policy.ReasonRequestFailed, err)
	}
	if err := r.finalizer().record(ctx, h, status); err != nil {
		return reconcile.Result{}, r.reportDenial(ctx, ro, policy.ReasonRequestFailed, err)
	}
	if expedited || precedesStarts(&ro.Status, &status) {
		if err := r.reportStatus(ctx, ro, status, f, d); err != nil {
			return reconcile.Result{}, err
		}
	}
	if err := cmp.Or(r.writer().writeSpecs(ctx, firstBatch(others)), r.writer().requestChecks(ctx, h, d)); err != nil {
		return reconcile.Result{}, r.reportDenial(ctx, ro, policy.ReasonRequestFailed, err)
	}
	logIntents(ctx, d, changed)
	r.reportOverruledDeferrals(h, firstBatch(others), now)
	if wait := r.RateLimit.Wait(ro.UID); wait > 0 && onlyDetailsChanged(&ro.Status, &status) {
		return reconcile.Result{RequeueAfter: wait}, nil // The intents are written, and status details can wait.
	}
	if err := r.reportStatus(ctx, ro, status, f, d); err != nil {
		return reconcile.Result{}, err
	}
	if !ro.DeletionTimestamp.IsZero() {
		return r.finalizer().release(ctx, ro, h, now)
	}
	predictAfter, err := r.writer().updatePredictions(ctx, h, f, &r.backlog.of(ro).prediction, now)
	return reconcile.Result{RequeueAfter: kube.Soonest(kube.ResyncUntil(r.Clock, next, now), predictAfter)}, err
}

// onlyDetailsChanged reports whether a status may be written later. Edits, failed checks and episodes could not be derived again.
func onlyDetailsChanged(previous, current *fleetv1.RolloutStatus) bool {
	return current.Phase == previous.Phase && current.Wave == previous.Wave && current.EndedAt == nil && !recordsEdit(previous, current) &&
		len(current.CheckHistory.Failures) == len(previous.CheckHistory.Failures) && equality.Semantic.DeepEqual(current.Episodes, previous.Episodes)
}

// precedesStarts reports whether a status has to be stored before the starts that follow from it.
func precedesStarts(previous, current *fleetv1.RolloutStatus) bool {
	return outcome.Closes(*previous, *current) || evidenceChanged(previous, current) || recordsEdit(previous, current)
}

// evidenceChanged reports whether an artifact has a new result, which is written before the starts that follow from it.
func evidenceChanged(previous, current *fleetv1.RolloutStatus) bool {
	return slices.ContainsFunc(current.Artifacts, func(a fleetv1.RolloutArtifact) bool {
		isStored := func(stored fleetv1.RolloutArtifact) bool { return stored.Artifact == a.Artifact }
		return a.Cluster != "" && !slices.ContainsFunc(previous.Artifacts, isStored)
	})
}

// status returns the new status of the Rollout after a decision.
func (r *Reconciler) status(h model.Hub, f policy.Fleet, d policy.Decision, now time.Time) fleetv1.RolloutStatus {
	s := outcome.Rollout(h.Rollout, f, d, now)
	s.CheckHistory.Failures, s.Caveat = checkFailures(h), f.Caveat
	switch {
	case s.EndedAt != nil:
		s.Episodes = nil
	case h.Policy != nil:
		s.Episodes = nil
		for _, e := range h.Policy.Status.Episodes { // The response to the write is decoded into this status, and the policy is cached.
			s.Episodes = append(s.Episodes, *e.DeepCopy())
		}
	}
	digest, covered := model.ApprovalDigest(h, f)
	s.Digest, s.Settings = digest, ""
	if digest == "" {
		return s
	}
	s.InheritedCalendars = model.InheritedCalendars(h, f)
	s.ApprovalCounts = model.ApprovalCounts(f)
	if text := covered.Text(); len(text) <= fleetv1.MaxSettings {
		s.Settings = text // If they do not fit, the next digest covers the settings that are current then.
	}
	if !outcome.Ended(s.Phase) {
		s.ETA = model.ETA(h)
	}
	return s
}

// controlsFingerprint identifies the versions of the objects with which users stop a rollout.
func controlsFingerprint(h model.Hub) string {
	all := []string{fmt.Sprint(h.Rollout.UID, h.Rollout.DeletionTimestamp.IsZero(), h.Rollout.Status.Phase == fleetv1.RolloutCancelled)}
	add := func(o client.Object) { all = append(all, fmt.Sprint(o.GetUID(), o.GetGeneration())) }
	if h.Policy != nil {
		add(h.Policy)
	}
	if h.Catalog != nil {
		all = append(all, fmt.Sprint(h.Catalog.UID, h.Catalog.ResourceVersion)) // Withdrawn releases are in the status.
	}
	for _, p := range h.Policies {
		all = append(all, fmt.Sprint(p.Status.Suspensions, p.Status.Fixes))
		if h.Policy != nil && slices.Contains(h.Policy.Spec.PatchedBy, p.Name) {
			add(p)
		}
	}
	for _, o := range h.Freezes {
		add(o)
	}
	for _, o := range h.Calendars {
		add(o)
	}
	for _, o := range h.PendingActions {
		add(o)
	}
	slices.Sort(all)
	return strings.Join(all, ",")
}

// Current reports whether the intents of a Rollout's clusters reflect its policy, Freezes, calendars and actions in
// their cached versions. It is safe for concurrent use.
func (r *Reconciler) Current(ctx context.Context, rollout types.NamespacedName) bool {
	applied, found := r.applied.Load(rollout)
	ro := &fleetv1.Rollout{}
	if !found || r.Hub.Get(ctx, rollout, ro) != nil {
		return false
	}
	h, err := r.inputs().read(ctx, model.NewSnapshot(ro.Namespace, r.HubNamespace), ro, controlKinds)
	return err == nil && applied == controlsFingerprint(h)
}
