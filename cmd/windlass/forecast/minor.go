// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"fmt"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// revisionInterval is assumed for a channel with too little history.
const revisionInterval = 7 * 24 * time.Hour

func isMinorPolicy(p *fleetv1.RolloutPolicy) bool { return len(p.Spec.PatchedBy) > 0 }

// patchPolicies returns the policies that p names in patchedBy.
func patchPolicies(p *fleetv1.RolloutPolicy, all []*fleetv1.RolloutPolicy) []*fleetv1.RolloutPolicy {
	return slices.DeleteFunc(slices.Clone(all), func(other *fleetv1.RolloutPolicy) bool { return !slices.Contains(p.Spec.PatchedBy, other.Name) })
}

// namedCalendars returns the calendars that apply because a policy names them, and not through their selectors.
func (r *Rollout) namedCalendars() []string {
	names, _ := r.Policy.Spec.CalendarsOf(r.Hub.Rollout, r.Hub.Calendars)
	for _, p := range patchPolicies(r.Policy, r.Hub.Policies) {
		common, _ := p.Spec.CalendarsOf(r.Hub.Rollout, r.Hub.Calendars)
		names = slices.Concat(names, common)
	}
	return names
}

// addEarlierPasses shows a minor upgrade that its release has passed staging in an earlier rollout, whose upgrades its Hub lacks.
func addEarlierPasses(s *Series, r *Rollout) {
	if !isMinorPolicy(r.Policy) {
		return
	}
	hub := r.Hub
	hub.Rollouts = s.state.Rollouts
	hub.ClusterUpgrades = s.state.ClusterUpgrades
	awaited := map[string]string{}
	for _, c := range model.Fleet(hub).Clusters {
		awaited[c.ID] = c.Others.AwaitedStage
	}
	for i := range r.Fleet.Clusters {
		c := &r.Fleet.Clusters[i]
		c.Others.AwaitedStage = awaited[c.ID]
	}
}

// missingDrain warns of the upgrades that wait for the permission to drain.
func (r *Rollout) missingDrain() []string {
	var found findings.WarningsByText
	for i := range r.Fleet.Clusters {
		if c := &r.Fleet.Clusters[i]; c.Reason == policy.ReasonDrainNotPermitted {
			found.Add(c.Path, "the upgrade waits, because "+c.Message)
		}
	}
	return found.Lines()
}

// outrunByChannel warns if the next revision of the snap may replace each one before it reaches all clusters of a minor upgrade.
func outrunByChannel(s model.Series, calendars []*fleetv1.MaintenanceCalendar, now time.Time) []string {
	waiting := model.AwaitingMinorUpgrade(s)
	if len(waiting) == 0 || s.Catalog == nil || !followsChannel(s.Policy.Spec.Target) {
		return nil
	}
	interval, published, cause := expectedRevisions(s, waiting[0], now)
	route := findings.NewRoute(s, waiting, calendars)
	var longest time.Duration
	for _, at := range published {
		longest = max(longest, route.Takes(at))
	}
	if longest < interval {
		return nil
	}
	return []string{fmt.Sprintf("the minor upgrade may not finish: it refreshes by channel, so minAge, a window and the soak of staging, and a window of production "+
		"must fit between two revisions of the snap. They take up to %s, and %s. Add maintenance windows until it has finished, or shorten minAge and the soaks",
		roughly(longest), cause)}
}

// expectedRevisions returns how often the channel of a minor upgrade moves, some times at which it may do so, and the source of that estimate.
func expectedRevisions(s model.Series, wc *fleetv1.WorkloadCluster, now time.Time) (interval time.Duration, published []time.Time, cause string) {
	// A new minor version has little history, so that of the present one comes next.
	for _, minor := range []string{s.Policy.Spec.Target.Follow.UpTo, model.StepMinor(wc)} {
		history := cadence{releases: s.ReleaseTimes(wc, minor+".0", now)}
		gaps := history.gaps()
		if interval, measured := median(gaps[min(1, len(gaps)):]); measured {
			last := history.releases[len(history.releases)-1]
			next := last.Add(now.Sub(last).Truncate(interval) + interval)
			return interval, []time.Time{next, next.Add(interval)}, fmt.Sprintf("%s has had one about every %s", minor, roughly(interval))
		}
	}
	for at := now; at.Sub(now) < revisionInterval; at = at.Add(time.Hour) {
		published = append(published, at)
	}
	return revisionInterval, published, fmt.Sprintf("revisions can come every %s (VersionCatalog %s has too little history to tell)", roughly(revisionInterval), s.Catalog.Name)
}
