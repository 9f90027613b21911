// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"
	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/cmd/windlass/internal/images"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/releases"
	"github.com/windlass-dev/windlass/fleet/advice"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// lag is how long a cluster has lacked a release or an image that a catalog has.
type lag time.Duration

func (l lag) String() string { return duration.ShortHumanDuration(time.Duration(l)) }

// addLags adds how long each cluster has been behind, and whether that is on schedule.
func (s *hubView) addLags(f *fleet, now time.Time) {
	byNamespace := map[string]map[string]release.Lag{}
	for _, c := range f.clusters {
		if byNamespace[c.Namespace] == nil {
			byNamespace[c.Namespace] = s.In(c.Namespace).Lags(now)
		}
		if l, found := byNamespace[c.Namespace][c.Path]; found {
			c.Lag = lag(max(0, now.Sub(l.Since)))
		}
		if c.State == stateBehind {
			c.Next = s.nextOf(c)
		}
		switch {
		case c.Next == nil:
		case c.Progress == stateUpgraded, c.Progress == "":
			c.State = stateAwaitingRelease
		default: // It has missed the current release too.
			c.State = stateWaiting
		}
		switch {
		case s.isOnSchedule(c):
			c.Schedule = onSchedule
		case c.Patch == behind && time.Duration(c.Lag) >= release.LagGrace:
			c.Schedule = overdue
		}
	}
}

// isOnSchedule reports whether a cluster is up to date, or only waits for its turn.
func (s *hubView) isOnSchedule(c *cluster) bool {
	switch {
	case c.Patch != behind:
		return c.Patch == upToDate
	case c.Health == healthUnknown:
		return false
	case c.State == stateAwaitingRelease:
		return time.Duration(c.Lag) < release.LagGrace || !s.holdsReleases(s.Policy(c.Namespace, c.Next.Policy))
	case c.Progress == stateUpgrading:
		return true
	case c.Progress == stateWaiting, c.Progress == stateHolding:
		return !hasStopped(s.Rollout(c.Namespace, c.Rollout.Name))
	}
	return false
}

func hasStopped(ro *fleetv1.Rollout) bool {
	return ro.Status.Until == fleetv1.UntilAct || ro.Status.Phase == fleetv1.RolloutHalted || ro.Status.Phase == fleetv1.RolloutPaused
}

// holdsReleases reports whether a policy, or one that it follows, is paused or requires action. follow.after may form a cycle.
func (s *hubView) holdsReleases(p *fleetv1.RolloutPolicy) bool {
	for range s.Policies {
		requiresAction := slices.ContainsFunc(s.report.Required, func(item advice.Item) bool {
			return item.Namespace == p.Namespace && item.Policy == p.Name && !policy.ReasonIs(item.Reason, policy.ReleasesSlot)
		})
		if requiresAction || p.Spec.Paused {
			return true
		}
		if p = s.Policy(p.Namespace, ptr.Deref(p.Spec.Target.Follow, fleetv1.Follow{}).After); p == nil {
			break
		}
	}
	return false
}

// isUpcoming reports whether a next version with this reason starts without an action.
func isUpcoming(reason string) bool {
	r := policy.LookupReason(reason)
	return r.Of == policy.OfStep && r.Ends == policy.ByEvent
}

// nextOf returns the release that a policy is going to install in a cluster, or nil.
func (s *hubView) nextOf(c *cluster) *nextVersion {
	for _, p := range s.Policies {
		for _, step := range observe.NextReleases(p, c.Release.Version) {
			starts := step.NotBefore != nil || isUpcoming(step.Reason)
			if starts && !p.Spec.Paused && step.Gain != release.GainsMinor && len(p.Spec.PatchedBy) == 0 && s.Selects(p, c.Object) {
				return &nextVersion{PolicyStep: releases.WithEarliestStart(step.PolicyStep), Policy: p.Name, NextImage: s.imageOf(p, step.Next)}
			}
		}
	}
	return nil
}

// imageOf returns the node image with which a policy would install a version; empty if it has none.
func (s *hubView) imageOf(p *fleetv1.RolloutPolicy, v string) string {
	if p == nil || v == "" {
		return ""
	}
	c := s.Catalog(p.Namespace, p.Spec.Target.Catalog())
	if c == nil {
		return ""
	}
	newest, _ := observe.Namespace{Catalogs: []*fleetv1.VersionCatalog{c}}.Series(p).Outlook().Newest(v)
	return images.Label(newest)
}
