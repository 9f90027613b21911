// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/load"
	"github.com/windlass-dev/windlass/fleet/model"
)

// restart creates the successor of a Rollout that has ended.
func (r actionRunner) restart(ctx context.Context, h model.Hub, a *fleetv1.RolloutAction) (message string, err error) {
	if i := slices.IndexFunc(h.Rollouts, func(ro *fleetv1.Rollout) bool { return createdFor(ro, a) && ro.UID != h.Rollout.UID }); i >= 0 {
		return restarted(h.Rollouts[i]), nil // An earlier attempt created it, and the values may have changed since.
	}
	s := h.Series(policyByName(h))
	target, whyNot := model.RestartTargetAt(s, h.Rollout.Spec.Target, r.clock.Now())
	if whyNot != "" {
		return "", refusedError(whyNot)
	}
	return r.createRestarted(ctx, s.Policy, target, restartNumber(h), a)
}

// createRestarted creates the Rollout for a Restart. Its name follows from its number, so that a retry creates no
// duplicate.
func (r actionRunner) createRestarted(
	ctx context.Context, p *fleetv1.RolloutPolicy, target fleetv1.Target, number int64, a *fleetv1.RolloutAction,
) (message string, err error) {
	request := &fleetv1.RecordedAction{
		Name: a.Name, Verb: a.Spec.Verb, By: a.Spec.By, At: *fleetv1.WholeSeconds(r.clock.Now()), Reason: a.Spec.Reason, Reference: a.Spec.Reference,
		Message: "it follows rollout " + a.Spec.Rollout,
	}
	ro, err := createRollout(ctx, r.hub, p, fleetv1.RolloutSpec{Target: target, Number: number, Action: a.Name, Restart: request, Defaults: true})
	if apierrors.IsAlreadyExists(err) {
		existing := &fleetv1.Rollout{}
		if err = r.live.Get(ctx, client.ObjectKeyFromObject(ro), existing); err == nil && !createdFor(existing, a) {
			return "", refusedError(alreadyRestarted(existing))
		}
	}
	if err != nil {
		return "", err
	}
	return restarted(ro), nil
}

// restartNumber returns the number of the Rollout that a Restart creates.
func restartNumber(h model.Hub) int64 {
	if !h.Rollout.Spec.Step {
		return h.Rollout.Spec.Number + 1
	}
	return max(h.Series(policyByName(h)).NextNumber(), h.Rollout.Spec.Number+1)
}

func restarted(ro *fleetv1.Rollout) string {
	return fmt.Sprintf("Rollout %s of the same target is being planned", ro.Name)
}

// actWithoutRollout returns the result of an action about a Rollout that does not exist. Only Restart is possible. It names the deleted
// Rollout, or the policy if that has never had one.
func (r actionRunner) actWithoutRollout(ctx context.Context, a *fleetv1.RolloutAction) (fleetv1.ActionResult, string, error) {
	missing := fmt.Sprintf("there is no Rollout %s in namespace %s", a.Spec.Rollout, a.Namespace)
	if a.Spec.Verb != fleetv1.VerbRestart {
		return fleetv1.ActionRefused, missing, nil
	}
	if why, err := r.unauthorized(ctx, a); why != "" || err != nil {
		return fleetv1.ActionRefused, why, err
	}
	// The cache may lack the Rollout of an earlier attempt, or an edit that has preceded the action.
	s, err := load.Snapshot(ctx, r.live, a.Namespace, "", model.KindRollout|model.KindPolicy|model.KindCatalog)
	if err = cmp.Or(err, load.Into(ctx, r.hub, &s, model.SeriesKinds)); err != nil {
		return "", "", err
	}
	if i := slices.IndexFunc(s.Rollouts, func(ro *fleetv1.Rollout) bool { return createdFor(ro, a) }); i >= 0 {
		return fleetv1.ActionDone, restarted(s.Rollouts[i]), nil // An earlier attempt created it.
	}
	for _, p := range s.Policies {
		if result, message, err := r.restartDeleted(ctx, s.Series(p), a); result != "" || err != nil {
			return result, message, err
		}
	}
	return fleetv1.ActionRefused, missing, nil
}

// restartDeleted restarts the deleted Rollout of a policy. The result is empty if the action is not about this policy.
func (r actionRunner) restartDeleted(ctx context.Context, series model.Series, a *fleetv1.RolloutAction) (fleetv1.ActionResult, string, error) {
	p := series.Policy
	if i := slices.IndexFunc(p.Status.Steps, func(s fleetv1.PolicyStep) bool { return s.Rollout == a.Spec.Rollout }); i >= 0 && p.Spec.Target.HasSteps() {
		target := series.Target(p.Status.Steps[i].Version)
		// Nothing but a restart continues a minor upgrade, and its rollout still waits for staging.
		if model.Fingerprint(target) != p.Status.Steps[i].Values && !p.HasPatchPolicies() {
			return fleetv1.ActionRefused, model.ValuesReplaced(p, target.Version), nil
		}
		return r.restartStep(ctx, series, target, a)
	}
	target, invalid := model.PolicyTarget(p.Spec.Target, series.Catalog)
	newer := func(ro *fleetv1.Rollout) bool { return ro.Spec.Number > p.Status.Number }
	if invalid == nil && !p.Spec.Target.HasSteps() && restartable(p, target, a.Spec.Rollout) && !slices.ContainsFunc(series.OwnRollouts, newer) {
		message, err := r.createRestarted(ctx, p, target, p.Status.Number+1, a)
		return fleetv1.ActionDone, message, err
	}
	return "", "", nil
}

// restartStep restarts a step without a Rollout, unless its policy has created one since its status was written.
func (r actionRunner) restartStep(ctx context.Context, s model.Series, target fleetv1.Target, a *fleetv1.RolloutAction) (fleetv1.ActionResult, string, error) {
	p := s.Policy
	deleted := &fleetv1.Rollout{Spec: fleetv1.RolloutSpec{Target: target, Number: p.Status.Number, Step: true}}
	for _, ro := range s.OwnRollouts {
		if model.Supersedes(ro, deleted) && ro.Spec.Number > p.Status.Number {
			return fleetv1.ActionRefused, alreadyRestarted(ro), nil
		}
	}
	message, err := r.createRestarted(ctx, p, target, s.NextNumber(), a)
	return fleetv1.ActionDone, message, err
}

// restartable reports whether a name stands for a policy that has no Rollout for its target.
func restartable(p *fleetv1.RolloutPolicy, target fleetv1.Target, name string) bool {
	return p.DeletionTimestamp.IsZero() && (p.Status.Rollout == name && model.HadRollout(p, target) || p.Name == name && p.WaitsForRestart())
}

// createdFor reports whether a Rollout is the result of an action, and not of an earlier one with its name.
func createdFor(ro *fleetv1.Rollout, a *fleetv1.RolloutAction) bool {
	return ro.Spec.Action == a.Name && !ro.CreationTimestamp.Before(&a.CreationTimestamp)
}

// refusedError is the reason why a Restart creates no Rollout.
type refusedError string

func (e refusedError) Error() string { return string(e) }

func alreadyRestarted(next *fleetv1.Rollout) string {
	return fmt.Sprintf("RolloutPolicy %s has a newer rollout: %s", next.Spec.Policy.Name, next.Name)
}
