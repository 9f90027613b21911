// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// setSummary sets the fields that concern the whole rollout: the policy, the result, the totals, and the actions,
// Freezes and blocks.
func setSummary(r *fleetv1.RolloutRecordSpec, h model.Hub, s fleetv1.RolloutStatus) {
	ro := h.Rollout
	r.Policy, r.Target, r.Version = ro.Spec.Policy.Name, model.Text(ro.Spec.Target), ro.Spec.Target.Version
	r.Values = boundValues(ro.Spec.Target.Values)
	r.Repair = ro.Spec.Rollback.Summary()
	if undo := ro.Spec.Rollback; undo != nil && !undo.Correction {
		r.Undoes = undo.Rollout
	}
	r.Settings, r.Digest, r.Action = s.Settings, s.Digest, ro.Spec.Action
	r.Phase, r.Plan, r.Waves, r.Actions = s.Phase, s.Plan, s.Waves, s.Actions
	if restart := ro.Spec.Restart; restart != nil && len(r.Actions) < fleetv1.MaxActions {
		r.Actions = append([]fleetv1.RecordedAction{*restart}, r.Actions...)
	}
	r.CheckHistory, r.Caveat = s.CheckHistory, s.Caveat
	r.LoweredApprovals = s.LoweredApprovals
	r.Done, r.Failed, r.Deferred = s.Done, s.Failed, s.Deferred
	r.CreatedAt, r.StartedAt, r.EndedAt = fleetv1.WholeSeconds(ro.CreationTimestamp.Time), s.StartedAt, s.EndedAt
	if c := meta.FindStatusCondition(s.Conditions, fleetv1.ReadyCondition); c != nil {
		r.Reason, r.Message = c.Reason, c.Message
	}
	r.Episodes = ro.Status.Episodes
	if h.Policy != nil {
		r.Episodes = h.Policy.Status.Episodes
		if text, err := yaml.Marshal(h.Policy.Spec); err == nil {
			r.PolicySpec = fleetv1.BoundTo(fleetv1.MaxRecordedPolicy, string(text))
		}
		if change := h.Policy.Spec.Change; change != nil {
			r.Reference, r.RequestedBy = change.Reference, change.RequestedBy
		}
	}
	r.Freezes = freezes(h, fleetv1.Instant(s.EndedAt))
	r.Blocks = blocks(h)
}

// blocks returns the blocks of the rollout's release that were not removed before it was created.
func blocks(h model.Hub) (list []fleetv1.RecordedBlock) {
	if h.Catalog == nil {
		return nil
	}
	target := &h.Rollout.Spec.Target
	for _, b := range h.Catalog.Status.Blocks {
		wasOver := b.Until != nil && !b.Until.After(h.Rollout.CreationTimestamp.Time)
		if b.Covers(target.Version, target.Values) && !wasOver {
			list = append(list, b)
		}
	}
	return list[max(0, len(list)-maxBlocks):]
}

// approvals returns the Approvals of the rollout.
func approvals(h model.Hub, clusters []fleetv1.RecordedCluster) []fleetv1.RecordedApproval {
	used := map[string]bool{}
	for _, c := range clusters {
		for _, a := range ptr.Deref(c.Start, fleetv1.UpgradeStart{}).Approvals {
			used[a.Name] = true
		}
	}
	var list []fleetv1.RecordedApproval
	for _, a := range h.Approvals {
		if a.Spec.Rollout != h.Rollout.Name {
			continue
		}
		given := fleetv1.RecordedApproval{
			Name: a.Name, Wave: a.Spec.Wave, Decision: a.Spec.Decision, By: a.Spec.By, At: fleetv1.WholeSeconds(a.CreationTimestamp.Time),
			PlanDigest: a.Spec.PlanDigest, Reason: a.Spec.Reason, Reference: a.Spec.Reference, Used: used[a.Name],
		}
		if c := meta.FindStatusCondition(a.Status.Conditions, fleetv1.ValidCondition); c != nil {
			given.Valid = c.Reason
		}
		list = append(list, given)
	}
	slices.SortFunc(list, func(a, b fleetv1.RecordedApproval) int {
		return cmp.Or(fleetv1.Instant(a.At).Compare(fleetv1.Instant(b.At)), cmp.Compare(a.Name, b.Name))
	})
	return list[max(0, len(list)-fleetv1.MaxRecordedActs):]
}

// freezes returns the Freezes that covered clusters of the rollout between its creation and its end.
func freezes(h model.Hub, end time.Time) []fleetv1.RecordedFreeze {
	covering := map[string]bool{}
	for _, fz := range model.Fleet(h).Freezes {
		covering[fz.Name] = true
	}
	var list []fleetv1.RecordedFreeze
	for _, fz := range h.Freezes {
		f := RecordedFreeze(fz, h.Rollout.Namespace)
		wasOver := f.Until != nil && f.Until.Before(&h.Rollout.CreationTimestamp)
		if covering[f.Name] && !fleetv1.Instant(f.From).After(end) && !wasOver {
			list = append(list, f)
		}
	}
	slices.SortFunc(list, func(a, b fleetv1.RecordedFreeze) int {
		return cmp.Or(fleetv1.Instant(a.From).Compare(fleetv1.Instant(b.From)), cmp.Compare(a.Name, b.Name))
	})
	return list[max(0, len(list)-fleetv1.MaxRecordedActs):]
}

// RecordedFreeze returns a Freeze as the records of a namespace have it.
func RecordedFreeze(fz *fleetv1.Freeze, namespace string) fleetv1.RecordedFreeze {
	from, until := model.FreezeSpan(&fz.Spec)
	return fleetv1.RecordedFreeze{
		Name: strings.TrimPrefix(fz.Namespace+"/"+fz.Name, namespace+"/"), Scope: fz.Status.Scope, Effect: cmp.Or(fz.Spec.Effect, fleetv1.FreezeNoNewMachines),
		From: fleetv1.WholeSeconds(policy.Later(from, fz.CreationTimestamp.Time)), Until: fleetv1.WholeSeconds(until),
		By: fz.Spec.By, LiftedBy: fz.Spec.LiftedBy, Reason: fz.Spec.Reason, Reference: fz.Spec.Reference,
	}
}
