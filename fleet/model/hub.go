// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// HubKinds are the kinds that the decisions about a rollout depend on.
const HubKinds = SeriesKinds | KindApproval

// Hub is a Snapshot of one namespace, related to one Rollout. It has the ClusterUpgrades of all Rollouts, because limits count them
// (invariant "Intent before effect").
type Hub struct {
	Snapshot

	Rollout *fleetv1.Rollout
	// Policy is the policy of the rollout. It is nil if that was deleted, even if another policy now has its name.
	Policy *fleetv1.RolloutPolicy
	// Catalog is the VersionCatalog that the policy follows, if that exists.
	Catalog *fleetv1.VersionCatalog
	// Superseded means that the policy has a newer Rollout, or no longer has the version of this step.
	Superseded bool
	// Siblings are the UIDs of the other Rollouts of the same policy.
	Siblings map[types.UID]bool
	// Members are the ManagementClusters by name.
	Members map[string]*fleetv1.ManagementCluster

	// The rollout controller sets the fields below to what only it knows.

	// PlanReason and PlanMessage explain why planning is blocked.
	PlanReason, PlanMessage string
	// PendingActions are the RolloutActions of the rollout that have no result yet, oldest first.
	PendingActions []*fleetv1.RolloutAction
	// AuthorsVerified reports whether the API server verified the author of an Approval; nil means that none is
	// verified.
	AuthorsVerified func(*fleetv1.Approval) bool
	// HealthAsOf is, by management cluster, the latest time at which the health of its clusters is known to have been current.
	HealthAsOf map[string]time.Time
	// Compiled caches calendars between decisions; it may be nil.
	Compiled *Calendars
}

// Hub relates the objects to a Rollout, which need not be among them. What only the rollout controller knows is taken from statuses.
func (s Snapshot) Hub(ro *fleetv1.Rollout) Hub {
	s = s.In(ro.Namespace)
	h := Hub{Snapshot: s, Rollout: ro, Members: ByName(s.ManagementClusters), AuthorsVerified: wasVerified, Compiled: &Calendars{}}
	for _, p := range s.Policies {
		if belongsTo(ro, p) && p.DeletionTimestamp.IsZero() {
			h.Policy = p
			h.Catalog = Named(s.Catalogs, p.Spec.Target.Catalog())
		}
	}
	if why := ro.Status.Waiting; ro.Status.Plan == nil && why != nil {
		h.PlanReason = why.Reason
		h.PlanMessage = why.Message
	}
	if !ro.IsRollback() { // It neither takes the slots of a wave, nor waits for them.
		h.findSiblings()
	}
	return h
}

// findSiblings sets Siblings and Superseded.
func (h *Hub) findSiblings() {
	h.Siblings = map[types.UID]bool{}
	for _, other := range h.Rollouts {
		if other.UID != h.Rollout.UID && other.Spec.Policy.UID == h.Rollout.Spec.Policy.UID && !other.IsRollback() {
			h.Siblings[other.UID] = true
			h.Superseded = h.Superseded || Supersedes(other, h.Rollout)
		}
	}
	if p := h.Policy; p != nil && (h.Rollout.Spec.Step || p.Spec.Target.HasSteps()) && p.Spec.WhyUnknown() == "" {
		h.Superseded = h.Superseded || !Wants(p, h.Rollout.Spec)
	}
}

// wasVerified reports whether the hub has found that the API server verified the author of an Approval. That is the case
// if the Valid condition exists and is not Unknown.
func wasVerified(a *fleetv1.Approval) bool {
	valid := meta.FindStatusCondition(a.Status.Conditions, fleetv1.ValidCondition)
	return valid != nil && valid.Status != metav1.ConditionUnknown
}
