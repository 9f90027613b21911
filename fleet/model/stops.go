// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// freezes returns the Freezes that cover a cluster of the rollout, by name.
func (b *builder) freezes() []policy.Freeze {
	var list []policy.Freeze
	for _, fz := range b.hub.Freezes {
		s := &fz.Spec
		f := policy.Freeze{
			Name: fz.Name, Reason: s.Reason, By: s.By, From: floor(s.From), Until: ceil(s.Until),
			Created: fz.CreationTimestamp.Time, NewClustersOnly: s.Effect == fleetv1.FreezeNoNewClusters,
		}
		if fz.Namespace != b.hub.Rollout.Namespace {
			f.Name = fz.Namespace + "/" + fz.Name
		}
		f.All, f.Clusters = b.coveredBy(s)
		f.Named = b.namedBy(s)
		if f.All || len(f.Clusters) > 0 {
			list = append(list, f)
		}
	}
	slices.SortFunc(list, func(a, b policy.Freeze) int { return cmp.Compare(a.Name, b.Name) })
	return list
}

// coveredBy returns which clusters of the rollout a Freeze covers: all, or some.
func (b *builder) coveredBy(s *fleetv1.FreezeSpec) (all bool, some map[string]bool) {
	if FreezeUnreadable(s) || value(s.Scope.All) || slices.Contains(s.Scope.Policies, b.hub.Rollout.Spec.Policy.Name) {
		return true, nil // An invalid scope stops everything (invariant "No implicit widening").
	}
	some, covers := map[string]bool{}, coverage(&s.Scope)
	stageOf := b.hub.stageFinder(b.hub.Policy)
	for _, cu := range b.ownUpgrades {
		stage := stageOf(b.recorded(cu))
		ofFrozenPolicy := stage != nil && slices.Contains(s.Scope.Policies, stage.Name)
		if ofFrozenPolicy || covers(cu.Spec.ManagementCluster, cu.Path(), b.recorded(cu)) {
			some[cu.Name] = true
		}
	}
	return false, some
}

// namedBy returns the clusters of the rollout that a Freeze lists by name, or nil.
func (b *builder) namedBy(s *fleetv1.FreezeSpec) (named map[string]bool) {
	if len(s.Scope.Clusters) == 0 {
		return nil
	}
	paths := set(s.Scope.Clusters)
	named = map[string]bool{}
	for _, cu := range b.ownUpgrades {
		if paths[cu.Path()] {
			named[cu.Name] = true
		}
	}
	return named
}

func hasNoScope(s *fleetv1.FreezeScope) bool {
	return !value(s.All) && len(s.Policies) == 0 && len(s.Clusters) == 0 && len(s.ManagementClusters) == 0
}

// mayBeMisspelled reports whether a field may be missing because it, or a field below it, is unknown or unreadable.
func mayBeMisspelled(unknown []string, field string) bool {
	return slices.ContainsFunc(unknown, func(path string) bool {
		return path == field || strings.HasPrefix(path, field+".") || strings.HasPrefix(path, fleetv1.UnreadablePrefix)
	})
}

// approvals returns the Approvals of the rollout, by name. One with an unknown field counts only if it is a rejection.
func (b *builder) approvals() []policy.Approval {
	var list []policy.Approval
	for _, a := range b.hub.Approvals {
		s := &a.Spec
		if a.Namespace != b.hub.Rollout.Namespace || s.Rollout != b.hub.Rollout.Name || len(s.Unknown) > 0 && s.Decision != fleetv1.DecisionRejected ||
			!a.DeletionTimestamp.IsZero() {
			continue
		}
		list = append(list, policy.Approval{
			Name: a.Name, By: s.By, Wave: s.Wave, Digest: s.PlanDigest, Rejected: s.Decision != fleetv1.DecisionApproved,
			Reason: s.Reason, At: a.CreationTimestamp.Time, ExpiresAt: floor(s.ExpiresAt),
			Kept:     b.hub.Rollout.Status.KeepsRejection(a),
			Verified: b.hub.AuthorsVerified != nil && b.hub.AuthorsVerified(a),
		})
	}
	slices.SortFunc(list, func(a, b policy.Approval) int { return cmp.Compare(a.Name, b.Name) })
	return list
}

func floor(t *metav1.Time) time.Time { return fleetv1.Instant(t).Truncate(time.Second) }

func ceil(t *metav1.Time) time.Time {
	at := floor(t)
	if !at.IsZero() && at.Before(t.Time) {
		at = at.Add(time.Second)
	}
	return at
}
