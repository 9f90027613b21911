// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// maxUrgent is the maximum and default duration of an UpgradeNow action.
const maxUrgent = 24 * time.Hour

// actionRunner applies or refuses RolloutActions.
type actionRunner struct {
	hub              client.Client
	live             client.Reader
	writer           writer
	clock            clock.PassiveClock
	unverifiedAction func(context.Context, *fleetv1.RolloutAction) (string, error)
	decide           func(context.Context, model.Hub) (reconcile.Result, error)
}

// pendingActions returns the RolloutActions of a Rollout that have no result yet, oldest first.
func pendingActions(ctx context.Context, hub client.Reader, rollout types.NamespacedName) ([]*fleetv1.RolloutAction, error) {
	all, err := kube.List[fleetv1.RolloutAction](ctx, hub, client.InNamespace(rollout.Namespace))
	all = slices.DeleteFunc(all, func(a *fleetv1.RolloutAction) bool {
		return a.Spec.Rollout != rollout.Name || a.Status.Result != "" || !a.DeletionTimestamp.IsZero()
	})
	slices.SortFunc(all, func(a, b *fleetv1.RolloutAction) int {
		return cmp.Or(a.CreationTimestamp.Compare(b.CreationTimestamp.Time), cmp.Compare(a.Name, b.Name))
	})
	return all, err
}

// act applies one action. It writes the ClusterUpgrades first, then the Rollout, which records the action, and the
// action's own status last. After a crash at any point, the next reconcile therefore makes only the remaining writes.
func (r actionRunner) act(ctx context.Context, h model.Hub, a *fleetv1.RolloutAction) error {
	done := recorded(h.Rollout, a)
	if done != nil && isRepeat(h.Rollout, a, done) {
		return r.writeResult(ctx, a, fleetv1.ActionRefused, fmt.Sprintf("an action with this name and spec was applied at %s; to repeat it, "+
			"use another name", done.At.UTC().Format(time.RFC3339)), r.clock.Now())
	}
	var err error
	if done == nil {
		done, err = r.applyOrRefuse(ctx, h, a)
	}
	if err == nil && done != nil && a.Spec.Verb == fleetv1.VerbCancel && h.Rollout.Status.EndedAt == nil {
		_, err = r.decide(ctx, h) // Withdraw its clusters now, because other Rollouts may be reconciled next.
	}
	if apierrors.IsConflict(err) {
		return nil // The cache is stale. The watch event of the conflicting write triggers a retry.
	}
	if err != nil || done == nil {
		return err
	}
	return r.writeResult(ctx, a, fleetv1.ActionDone, done.Message, done.At.Time)
}

// applyOrRefuse applies an action and returns its record. It returns nil if the action is refused.
func (r actionRunner) applyOrRefuse(ctx context.Context, h model.Hub, a *fleetv1.RolloutAction) (*fleetv1.RecordedAction, error) {
	now := r.clock.Now()
	refusal, err := r.refusal(ctx, h, a)
	if err != nil {
		return nil, err
	}
	if refusal != "" {
		return nil, r.writeResult(ctx, a, fleetv1.ActionRefused, refusal, now)
	}
	if a.Spec.Verb == fleetv1.VerbRollback {
		return r.rollBack(ctx, h, a, now)
	}
	f := fleetFor(h, a)
	o := policy.Act(f, policy.Action{
		Name: a.Name, Verb: policy.Verb(a.Spec.Verb), Clusters: a.Spec.Clusters,
	}, now)
	if o.Refused {
		return nil, r.writeResult(ctx, a, fleetv1.ActionRefused, o.Message, now)
	}
	if a.Spec.Verb == fleetv1.VerbRestart {
		o.Message, err = r.restart(ctx, h, a)
	} else if err = r.actOnClusters(ctx, h, a, o.Clusters, true); err == nil && h.Rollout.Status.EndedAt == nil {
		failures, remark := overrideChecks(h, f, a, o, now)
		o.Message += remark
		status := outcome.Acted(h.Rollout, a, o, now)
		status.CheckHistory.Failures = failures
		err = r.writer.writeStatus(ctx, h.Rollout, status)
	}
	if refused, is := errors.AsType[refusedError](err); is {
		return nil, r.writeResult(ctx, a, fleetv1.ActionRefused, refused.Error(), now)
	}
	return &fleetv1.RecordedAction{Message: o.Message, At: metav1.NewTime(now)}, err
}

// recorded returns the Rollout's record of an action, or nil. It also matches a copy of the action that was restored
// from Git or from a backup.
func recorded(ro *fleetv1.Rollout, a *fleetv1.RolloutAction) *fleetv1.RecordedAction {
	i := slices.IndexFunc(ro.Status.Actions, func(done fleetv1.RecordedAction) bool {
		if done.SpecHash == "" { // Earlier releases stored no hash.
			return done.Name == a.Name && done.Verb == a.Spec.Verb && done.By == a.Spec.By && done.Reason == a.Spec.Reason
		}
		return done.Name == a.Name && done.SpecHash == outcome.SpecHash(a)
	})
	if i < 0 {
		return nil
	}
	return &ro.Status.Actions[i]
}

// isRepeat reports whether an action was created again after it was applied, other than by a restore of the whole
// Rollout.
func isRepeat(ro *fleetv1.Rollout, a *fleetv1.RolloutAction, done *fleetv1.RecordedAction) bool {
	another := done.UID != a.UID && (done.UID != "" || a.CreationTimestamp.After(done.At.Time))
	return another && !ro.CreationTimestamp.After(done.At.Time)
}

// fleetFor returns the input for policy.Act. It clears the action name on clusters that another action changed, because
// names can be reused.
func fleetFor(h model.Hub, a *fleetv1.RolloutAction) policy.Fleet {
	reused := slices.ContainsFunc(h.Rollout.Status.Actions, func(done fleetv1.RecordedAction) bool { return done.Name == a.Name })
	others := map[string]bool{}
	for _, cu := range h.ClusterUpgrades {
		others[cu.Name] = cu.Spec.ActionUID != a.UID && (cu.Spec.ActionUID != "" || reused)
	}
	f := model.Fleet(h)
	for i := range f.Clusters {
		if others[f.Clusters[i].ID] {
			f.Clusters[i].Action = ""
		}
	}
	return f
}

// refusal returns why an action is refused regardless of the state of its Rollout, or an empty string.
func (r actionRunner) refusal(ctx context.Context, h model.Hub, a *fleetv1.RolloutAction) (string, error) {
	if why, err := r.unauthorized(ctx, a); why != "" || err != nil {
		return why, err
	}
	until := urgentUntil(a)
	switch {
	case a.Spec.Verb == fleetv1.VerbRestart:
		return restartRefusal(h, a), nil
	case a.Spec.Verb != fleetv1.VerbUpgradeNow:
		return "", nil
	case until.Sub(a.CreationTimestamp.Time) > maxUrgent:
		return fmt.Sprintf("spec.until: must be at most %s after the action was created, for example %s", text.Duration(maxUrgent),
			a.CreationTimestamp.Add(maxUrgent).UTC().Format(time.RFC3339)), nil
	case !r.clock.Now().Before(until):
		return "spec.until: has passed", nil
	}
	return "", nil
}

// unauthorized returns why an action cannot be trusted, or an empty string.
func (r actionRunner) unauthorized(ctx context.Context, a *fleetv1.RolloutAction) (string, error) {
	if why := a.Spec.WhyUnknown(); why != "" {
		return why, nil
	}
	if r.unverifiedAction == nil {
		return "its author is not verified", nil
	}
	return r.unverifiedAction(ctx, a)
}

// urgentUntil returns when UpgradeNow ends.
func urgentUntil(a *fleetv1.RolloutAction) time.Time {
	if a.Spec.Until != nil {
		return a.Spec.Until.Time
	}
	return a.CreationTimestamp.Add(maxUrgent)
}

// actOnClusters applies an action to one batch of ClusterUpgrades, and returns errMoreBatches if more remain.
func (r actionRunner) actOnClusters(ctx context.Context, h model.Hub, a *fleetv1.RolloutAction, ids []string, byUser bool) error {
	var wants []desiredSpec
	for _, cu := range h.ClusterUpgrades {
		if cu.Spec.Rollout.UID != h.Rollout.UID || !slices.Contains(ids, cu.Name) {
			continue
		}
		spec := *cu.Spec.DeepCopy()
		spec.Action, spec.ActionUID = a.Name, a.UID
		switch a.Spec.Verb {
		case fleetv1.VerbRetry:
			spec.Retries++
			spec.Intent, spec.NotAfter, spec.NotAfterFor, spec.NotAfterPool, spec.Hold = fleetv1.IntentWait, nil, "", "", nil
		case fleetv1.VerbSkip:
			spec.Skip = true
		case fleetv1.VerbUpgradeNow:
			spec.Urgent = &fleetv1.Urgent{Until: metav1.NewTime(urgentUntil(a).Truncate(time.Second)), Bypass: a.Spec.Bypass}
		case fleetv1.VerbResume, fleetv1.VerbCancel, fleetv1.VerbPromote, fleetv1.VerbRestart, fleetv1.VerbRollback, fleetv1.VerbExpedite:
		}
		wants = append(wants, desiredSpec{cu, spec})
	}
	if a.Spec.Verb == fleetv1.VerbRetry {
		withCurrentRepositories(h, firstBatch(wants), byUser)
	}
	if err := r.writer.writeSpecs(ctx, firstBatch(wants)); err != nil || len(wants) <= batchSize {
		return err
	}
	return errMoreBatches
}

// writeResult writes the result of an action. The optimistic lock ensures that it is written only once.
func (r actionRunner) writeResult(
	ctx context.Context, a *fleetv1.RolloutAction, result fleetv1.ActionResult, message string, at time.Time,
) error {
	s := fleetv1.RolloutActionStatus{
		Result: result, Message: fleetv1.Bound(message), At: new(metav1.NewTime(at.Truncate(time.Second))),
	}
	wrote, err := kube.WriteStatus(ctx, r.hub, a, &a.Status, s, client.MergeFromWithOptimisticLock{})
	if wrote {
		logAction(ctx, a)
	}
	if apierrors.IsConflict(err) {
		return nil // The action already has a result that is not in the cache yet.
	}
	return client.IgnoreNotFound(err)
}

// restartRefusal returns why a Restart may not create a Rollout, or an empty string. It ignores a Rollout that an
// earlier attempt created for the same action.
func restartRefusal(h model.Hub, a *fleetv1.RolloutAction) string {
	p := policyByName(h)
	if p == nil {
		return fmt.Sprintf("RolloutPolicy %s no longer exists: apply it again", h.Rollout.Spec.Policy.Name)
	}
	if r := h.Rollout.Spec.Rollback; r != nil {
		return fmt.Sprintf("a rollback cannot be restarted: run windlass rollback %s -n %s, or publish a corrected image", r.Cluster, a.Namespace)
	}
	for _, other := range h.Rollouts {
		newer := other.Spec.Policy.UID != h.Rollout.Spec.Policy.UID && !other.Spec.Step || model.Supersedes(other, h.Rollout)
		if other.Spec.Policy.UID == p.UID && newer && !createdFor(other, a) {
			return alreadyRestarted(other)
		}
	}
	if !model.Wants(p, h.Rollout.Spec) {
		return fmt.Sprintf("RolloutPolicy %s has a new target: its rollout starts automatically", p.Name)
	}
	if c := h.Catalog; model.ReleasesOf(c).Block(h.Rollout.Spec.Target.Version) != "" && !p.HasPatchPolicies() {
		next := "the policy continues with the next release"
		if p.Spec.Target.Follow == nil {
			next = "unblock it, or change the version in the policy"
		}
		return fmt.Sprintf("VersionCatalog %s blocks %s: %s", c.Name, h.Rollout.Spec.Target.Version, next)
	}
	return ""
}

// policyByName returns the RolloutPolicy with the name that the Rollout references, or nil. Its UID differs if the
// policy was deleted and recreated.
func policyByName(h model.Hub) *fleetv1.RolloutPolicy {
	i := slices.IndexFunc(h.Policies, func(p *fleetv1.RolloutPolicy) bool {
		return p.Name == h.Rollout.Spec.Policy.Name && p.DeletionTimestamp.IsZero()
	})
	if i < 0 {
		return nil
	}
	return h.Policies[i]
}

// handleOrphanedActions handles the pending actions that reference a Rollout that does not exist.
func (r actionRunner) handleOrphanedActions(ctx context.Context, rollout types.NamespacedName) error {
	actions, err := pendingActions(ctx, r.hub, rollout)
	if err != nil || len(actions) == 0 {
		return err
	}
	if err := r.live.Get(ctx, rollout, &fleetv1.Rollout{}); !apierrors.IsNotFound(err) {
		return err // The Rollout is not in the cache yet.
	}
	var errs []error
	for _, a := range actions {
		result, message, err := r.actWithoutRollout(ctx, a)
		if err == nil {
			err = r.writeResult(ctx, a, result, message, r.clock.Now())
		}
		errs = append(errs, err)
	}
	return kube.Join(errs...)
}
