// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// limits returns what the report cannot know: first what is wrong with this hub, then what holds for any.
func (b *builder) limits() (all []string) {
	status, _ := show.ReportOf(b.state.WhatIf(model.NewSnapshot("", "")), "", b.now) // It fails only for a named policy.
	if problem := status.Hub.Problem(); problem != "" {
		all = append(all, "The hub is not running, so the state of the clusters may be out of date: "+recordedMessage(problem, b.zone)+".")
	}
	for _, warning := range b.state.Warnings() {
		all = append(all, "Some objects are missing: "+warning)
	}
	if len(b.rollouts) == 0 {
		all = append(all, "The hub has no record of any rollout.")
	} else if first := b.recordedFrom(); first.After(b.from) {
		all = append(all, "The hub has no records from before "+text.Date(first.In(b.zone))+".")
	}
	for _, r := range b.rollouts {
		if r.missingParts > 0 {
			all = append(all, "The record of rollout "+r.Rollout.Name+" is incomplete.")
		}
	}
	all = slices.Concat(all, b.episodeLimits(), b.catalogLimits())
	if b.isPast() {
		all = append(all, "Policies and blocked releases are those of today. A cluster that was deleted since may be missing.")
	}
	if b.groupBy != "" || !b.selector.Empty() {
		all = append(all, "Labels are those of today. A deleted cluster has none, and matches no selector.")
	}
	return append(all,
		"A cluster counts as behind from when the hub learned of a release for it. The release may have been published earlier.",
		"Upgrades by other tools have no times, and may be missing. So may a deleted cluster that no policy selected.",
		"Edits of policies, catalogs and Clusters, such as pauses, blocks and holds, have no recorded author. See Git or the audit log of the API server.")
}

func (b *builder) episodeLimits() []string {
	isFull := slices.ContainsFunc(b.state.Policies, func(p *fleetv1.RolloutPolicy) bool { return len(p.Status.Episodes) == fleetv1.MaxEpisodes })
	wasFull := slices.ContainsFunc(b.rollouts, func(r *recordedRollout) bool {
		return len(r.Episodes) == fleetv1.MaxEpisodes && fleetv1.Instant(r.EndedAt).After(b.from)
	})
	if !isFull && !wasFull {
		return nil
	}
	return []string{fmt.Sprintf("Some faults, reverts, holds, pauses and deleted clusters may be missing: a policy keeps %d between two rollouts.", fleetv1.MaxEpisodes)}
}

func (b *builder) catalogLimits() (all []string) {
	for _, c := range b.state.Catalogs {
		if !model.StaleSince(c, b.now).IsZero() || meta.IsStatusConditionFalse(c.Status.Conditions, fleetv1.ReadyCondition) {
			all = append(all, "VersionCatalog "+c.Name+" is out of date, so newer releases may exist.")
		}
	}
	var uncompared []string
	for _, c := range b.clusters {
		if c.object != nil && b.statusOf(c).Release.Compared.Catalog == "" {
			uncompared = append(uncompared, c.path)
		}
	}
	if len(uncompared) > 0 {
		all = append(all, "No VersionCatalog has releases for "+policy.JoinNames(uncompared)+". Such a cluster counts as behind only once a policy has a newer target.")
	}
	return all
}
