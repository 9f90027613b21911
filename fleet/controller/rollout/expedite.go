// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// expediteActions returns the Expedite actions of a policy that are not being deleted, the newest first.
func expediteActions(ctx context.Context, hub client.Reader, p types.NamespacedName) ([]*fleetv1.RolloutAction, error) {
	all, err := kube.List[fleetv1.RolloutAction](ctx, hub, client.InNamespace(p.Namespace))
	all = slices.DeleteFunc(all, func(a *fleetv1.RolloutAction) bool {
		return a.Spec.Verb != fleetv1.VerbExpedite || a.Spec.Policy != p.Name || !a.DeletionTimestamp.IsZero()
	})
	slices.SortFunc(all, func(a, b *fleetv1.RolloutAction) int {
		return cmp.Or(b.CreationTimestamp.Compare(a.CreationTimestamp.Time), cmp.Compare(a.Name, b.Name))
	})
	return all, err
}

// storeExpedited answers the new Expedite actions of a policy, and copies those that apply to its status. That is derived from the
// actions in each reconcile, so a crash between the writes loses nothing.
func (r *PolicyReconciler) storeExpedited(ctx context.Context, s model.Series, now time.Time) error {
	p := s.Policy
	actions, err := r.answerExpedites(ctx, client.ObjectKeyFromObject(p), func(a *fleetv1.RolloutAction) string { return expediteRefusal(s, a, now) })
	if err != nil {
		return err
	}
	before := slices.Clone(p.Status.Expedited)
	// The fixes come first, so that no cluster gets one that a minor upgrade does not know.
	if _, err := kube.WriteStatus(ctx, r.Hub, p, &p.Status.Fixes, model.Fixes(p, actions), client.MergeFromWithOptimisticLock{}); err != nil {
		return client.IgnoreNotFound(err)
	}
	if _, err := kube.WriteStatus(ctx, r.Hub, p, &p.Status.Expedited, expeditedAt(actions, now), client.MergeFromWithOptimisticLock{}); err != nil {
		return client.IgnoreNotFound(err)
	}
	for _, e := range p.Status.Expedited {
		isKnown := slices.ContainsFunc(before, func(known fleetv1.ExpeditedRelease) bool { return known.Action == e.Action })
		if !isKnown && r.Events != nil {
			r.Events.Eventf(p, nil, corev1.EventTypeNormal, "Expedited", "Deciding", "%s: %s", model.DescribeExpedited(e), e.Reason)
		}
	}
	return nil
}

// expeditedAt returns the releases of the accepted actions that have not expired. The newest action for a release wins.
func expeditedAt(actions []*fleetv1.RolloutAction, now time.Time) (all []fleetv1.ExpeditedRelease) {
	for _, a := range actions {
		for _, e := range a.Expedites() {
			isListed := slices.ContainsFunc(all, func(newer fleetv1.ExpeditedRelease) bool { return newer.Release == e.Release })
			if a.Status.Result == fleetv1.ActionDone && now.Before(e.Until.Time) && !isListed && len(all) < fleetv1.MaxExpedited {
				all = append(all, e)
			}
		}
	}
	return all
}

// answerExpedites returns the Expedite actions of a policy, after it has written the result of each new one.
func (r *PolicyReconciler) answerExpedites(
	ctx context.Context, p types.NamespacedName, refusal func(*fleetv1.RolloutAction) string,
) ([]*fleetv1.RolloutAction, error) {
	actions, err := expediteActions(ctx, r.Hub, p)
	if err != nil {
		return nil, err
	}
	for _, a := range actions {
		if a.Status.Result != "" {
			continue
		}
		why, err := actionRunner{unverifiedAction: r.UnverifiedAction}.unauthorized(ctx, a)
		if err != nil {
			return nil, err
		}
		result := expediteResult(a, cmp.Or(why, refusal(a)), r.Clock.Now())
		if _, err := kube.WriteStatus(ctx, r.Hub, a, &a.Status, result, client.MergeFromWithOptimisticLock{}); err != nil {
			return nil, err
		}
		logAction(ctx, a)
	}
	return actions, nil
}

func expediteResult(a *fleetv1.RolloutAction, refusal string, now time.Time) fleetv1.RolloutActionStatus {
	at := fleetv1.WholeSeconds(now)
	if refusal != "" {
		return fleetv1.RolloutActionStatus{Result: fleetv1.ActionRefused, Message: fleetv1.Bound(refusal), At: at}
	}
	var versions []string
	for _, e := range a.Expedites() {
		versions = append(versions, e.Version())
	}
	message := fmt.Sprintf("policy %s expedites %s until %s", a.Spec.Policy, strings.Join(versions, ", "), a.Spec.Until.UTC().Format(time.RFC3339))
	return fleetv1.RolloutActionStatus{Result: fleetv1.ActionDone, Message: fleetv1.Bound(message), At: at}
}

// expediteRefusal returns why an action is refused, or an empty string.
func expediteRefusal(s model.Series, a *fleetv1.RolloutAction, now time.Time) string {
	const clockSkew = time.Minute // The client has computed spec.until.
	latest := a.CreationTimestamp.Add(fleetv1.MaxExpedite)
	switch {
	case len(a.Expedites()) == 0:
		return "spec.releases, spec.soak and spec.until: are required with Expedite"
	case s.Policy.HasPatchPolicies():
		return fmt.Sprintf("spec.policy: %s is a minor upgrade, which is never expedited; name one of its patch policies, for example %s", s.Policy.Name, s.Policy.Spec.PatchedBy[0])
	case a.Spec.Until.After(latest.Add(clockSkew)):
		return fmt.Sprintf("spec.until: must be at most %s after the action was created, for example %s", text.Setting(fleetv1.MaxExpedite), latest.UTC().Format(time.RFC3339))
	case !now.Before(a.Spec.Until.Time):
		return "spec.until: has passed"
	case s.Policy.Spec.Target.Catalog() != "" && !isRead(s.Catalog): // A restored action may be ahead of its catalog.
		return ""
	}
	for _, e := range a.Expedites() {
		switch known := s.ReleaseIDs(e.Version()); {
		case len(known) == 0:
			return fmt.Sprintf("spec.releases: policy %s has no release %q; name a version of its catalog or its target", s.Policy.Name, e.Version())
		case !slices.Contains(known, e.Release):
			return fmt.Sprintf("spec.releases: %q matches no release of policy %s; its current one is %s", e.Release, s.Policy.Name, known[0])
		}
	}
	return ""
}

func isRead(c *fleetv1.VersionCatalog) bool { return c != nil && c.Status.ObservedGeneration > 0 }

// refuseExpedites answers the new actions of a policy that the cache does not have, or that cannot be read.
func (r *PolicyReconciler) refuseExpedites(ctx context.Context, p types.NamespacedName, why string) error {
	_, err := r.answerExpedites(ctx, p, func(*fleetv1.RolloutAction) string { return "spec.policy: RolloutPolicy " + p.Name + " " + why })
	return err
}

// refuseOrphanedExpedites is refuseExpedites, unless the policy is only missing in the cache.
func (r *PolicyReconciler) refuseOrphanedExpedites(ctx context.Context, p types.NamespacedName) error {
	if err := r.Live.Get(ctx, p, &fleetv1.RolloutPolicy{}); !apierrors.IsNotFound(err) {
		return err
	}
	return r.refuseExpedites(ctx, p, "does not exist")
}

// dropDeletedExpedites keeps an action from applying until its policy is reconciled, as after a restart of the hub.
func (in inputs) dropDeletedExpedites(ctx context.Context, h *model.Hub) error {
	if h.Policy == nil || len(h.Policy.Status.Expedited) == 0 {
		return nil
	}
	p := h.Policy.DeepCopy()
	h.Policy = p
	h.Policies = model.With(h.Policies, p)
	actions, err := expediteActions(ctx, in.hub, client.ObjectKeyFromObject(p))
	existing := model.ByName(actions)
	p.Status.Expedited = slices.DeleteFunc(p.Status.Expedited, func(e fleetv1.ExpeditedRelease) bool { return existing[e.Action] == nil })
	return err
}

// calendarBypasses returns a function that computes spec.anyTime of an upgrade with a new intent.
func calendarBypasses(f policy.Fleet, now time.Time) func(*fleetv1.ClusterUpgrade, fleetv1.Intent) bool {
	bypasses := map[string]bool{}
	for i := range f.Clusters {
		if c := &f.Clusters[i]; f.Expedite.BypassesCalendars(c, now) {
			bypasses[c.ID] = true
		}
	}
	return func(cu *fleetv1.ClusterUpgrade, intent fleetv1.Intent) bool {
		hasEnded := cu.Spec.Intent == fleetv1.IntentRun && cu.Status.EndedAt != nil
		if intent != fleetv1.IntentRun || hasEnded {
			return cu.Spec.AnyTime
		}
		return bypasses[cu.Name]
	}
}
