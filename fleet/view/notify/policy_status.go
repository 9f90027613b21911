// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"
	"unicode/utf8"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/status"
)

// Those who have only kubectl or a GitOps tool read the status of a policy. This file copies the required action of windlass status there,
// so that both tell the same. No decision reads the result.

// pendingAction is what a poll has found for a policy that requires action.
type pendingAction struct {
	generation int64
	stalls     bool
}

// storeInPolicies keeps status.actionRequired and the condition Stalled current. A generation gets them only in its second poll, so that
// the health check of a GitOps tool passes for the sync that carries a correction.
func (r *RequiredActions) storeInPolicies(ctx context.Context, s *hubstate.State, items []advice.Item, now time.Time) error {
	if r.Writer == nil {
		return nil
	}
	var errs []error
	pending := map[types.UID]pendingAction{}
	fleet := sync.OnceValue(func() *status.Fleet { return status.Of(s, now) })
	for _, cached := range s.Policies {
		i := slices.IndexFunc(items, func(item advice.Item) bool { return isHalt(s, item, cached) || isBreakage(fleet, item, cached) })
		stalls := i >= 0
		if !stalls {
			i = slices.IndexFunc(items, func(item advice.Item) bool { return item.Affects(cached) })
		}
		var action *fleetv1.RequiredAction
		if i >= 0 {
			pending[cached.UID] = pendingAction{cached.Generation, stalls}
			previous := r.pending[cached.UID]
			if startsToStall := stalls && !previous.stalls; startsToStall || previous.generation != cached.Generation {
				continue
			}
			action = requiredAction(items[i], cached.Generation)
		}
		p := cached.DeepCopy()
		// The patch replaces all conditions, so it needs the lock. The next poll repeats it after a conflict.
		_, err := kube.WriteStatus(ctx, r.Writer, p, &p.Status, withAction(cached, action, stalls, now), client.MergeFromWithOptimisticLock{})
		if !apierrors.IsConflict(err) {
			errs = append(errs, client.IgnoreNotFound(err))
		}
	}
	r.pending = pending
	return errors.Join(errs...)
}

func isHalt(s *hubstate.State, item advice.Item, p *fleetv1.RolloutPolicy) bool {
	return item.Affects(p) && item.Kind == "Rollout" && s.Rollout(item.Namespace, item.Name).Status.Phase == fleetv1.RolloutHalted
}

// isBreakage reports whether an item names a broken cluster. One without a policy counts for the policies of that cluster.
func isBreakage(fleet func() *status.Fleet, item advice.Item, p *fleetv1.RolloutPolicy) bool {
	if item.Reason == fleetv1.ClusterBrokenReason && item.Affects(p) {
		return true
	}
	return slices.ContainsFunc(item.Causes, func(cause advice.Cause) bool {
		if cause.Cluster == "" {
			return false
		}
		c := fleet().Cluster(item.Namespace, cause.Cluster)
		if c == nil || c.Fault == nil || !c.Fault.Breaks {
			return false
		}
		return item.Affects(p) || item.Policy == "" && slices.Contains(c.Policies, p)
	})
}

func requiredAction(item advice.Item, generation int64) *fleetv1.RequiredAction {
	action := &fleetv1.RequiredAction{Reason: item.Reason, Message: fleetv1.Bound(describe(item, nil)), ObservedGeneration: generation}
	if len(item.Causes) > 0 && item.Causes[0].Why != nil {
		action.Since = fleetv1.WholeSeconds(fleetv1.Instant(item.Causes[0].Why.Since))
	}
	for _, step := range item.Steps[:min(len(item.Steps), fleetv1.MaxRequiredSteps)] {
		command := step.Command("", "")
		if utf8.RuneCountInString(command) > fleetv1.MaxMessage { // A part of a command may do something else.
			command = ""
		}
		action.Steps = append(action.Steps, fleetv1.RequiredStep{Advice: fleetv1.Bound(step.When), Command: command})
	}
	return action
}

// withAction returns the status of a policy with a required action, which may be nil.
func withAction(p *fleetv1.RolloutPolicy, action *fleetv1.RequiredAction, stalls bool, now time.Time) fleetv1.RolloutPolicyStatus {
	s := *p.Status.DeepCopy()
	s.ActionRequired = action
	if !stalls {
		meta.RemoveStatusCondition(&s.Conditions, fleetv1.StalledCondition)
		return s
	}
	meta.SetStatusCondition(&s.Conditions, metav1.Condition{
		Type: fleetv1.StalledCondition, Status: metav1.ConditionTrue, Reason: action.Reason, Message: action.Message,
		ObservedGeneration: p.Generation, LastTransitionTime: metav1.NewTime(now),
	})
	return s
}
