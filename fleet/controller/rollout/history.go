// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// A report has to say since when a cluster lacked its patch, and whether it was upgraded outside its windows. Weeks later, the
// cluster runs another version, and its calendar may have been edited. The spec of its ClusterUpgrade therefore gets these facts
// while they hold. No decision reads them.

// lagsOf returns, by the name of each upgrade, since when its cluster has lacked a release. That is nil if it lacks none.
func lagsOf(h model.Hub, upgrades []*fleetv1.ClusterUpgrade, now time.Time) map[string]*metav1.Time {
	if len(upgrades) == 0 {
		return nil
	}
	clusters := model.ByName(h.WorkloadClusters)
	s := h.Snapshot
	s.WorkloadClusters = nil
	for _, cu := range upgrades {
		if wc := clusters[cu.Spec.WorkloadCluster.Name]; wc != nil {
			s.WorkloadClusters = append(s.WorkloadClusters, wc)
		}
	}
	lags := s.Lags(now)
	since := make(map[string]*metav1.Time, len(upgrades))
	for _, cu := range upgrades {
		since[cu.Name] = fleetv1.WholeSeconds(lags[cu.Path()].Since)
	}
	return since
}

// lagsAtStart returns spec.behindAtStart for the minor upgrades that a decision starts. A patch that is published while a cluster
// waits for its minor upgrade may never get a plan for that cluster.
func lagsAtStart(h model.Hub, d policy.Decision, byName map[string]*fleetv1.ClusterUpgrade, now time.Time) map[string]*metav1.Time {
	var starting []*fleetv1.ClusterUpgrade
	for _, change := range d.Intents {
		cu := byName[change.ID]
		starts := change.Intent == policy.Run && cu.Status.StartedAt == nil
		if starts && !release.SameMinor(h.Rollout.Spec.Target.Version, cmp.Or(cu.Spec.From...)) {
			starting = append(starting, cu)
		}
	}
	return lagsOf(h, starting, now)
}

// workOutsideWindows returns a function that computes spec.outsideWindow from the other fields of a new spec.
func workOutsideWindows(h model.Hub, f policy.Fleet, now time.Time) func(*fleetv1.ClusterUpgrade, fleetv1.ClusterUpgradeSpec) string {
	const started, continued = "it started while its calendars were closed, because ", "it continued after its maintenance window, because "
	isClosed := closedCalendars(f, h.Rollout.CreationTimestamp.Time)
	return func(cu *fleetv1.ClusterUpgrade, spec fleetv1.ClusterUpgradeSpec) string {
		hasStarted, commit := cu.Status.StartedAt != nil, cu.Status.Commit
		isProposed, isKnown := commit != nil && commit.Proposal != nil, hasStarted && spec.OutsideWindow != ""
		switch cause := bypassOf(cu, spec, now); {
		case isKnown, cu.Status.EndedAt != nil:
			return spec.OutsideWindow
		case isProposed && commit.AppliedAt == nil: // No window binds a review.
			return ""
		case isProposed && isClosed(cu.Name, commit.AppliedAt.Time):
			return started + cmp.Or(cause, "its pull request was merged")
		case spec.Intent != fleetv1.IntentRun:
			return spec.OutsideWindow
		case cause == "", model.PrecedesMerge(h, cu), !isClosed(cu.Name, now):
			return ""
		case hasStarted:
			return continued + cause
		default:
			return started + cause
		}
	}
}

// bypassOf names the action that lets a cluster ignore its calendars; empty if there is none.
func bypassOf(cu *fleetv1.ClusterUpgrade, spec fleetv1.ClusterUpgradeSpec, now time.Time) string {
	switch {
	case model.Bypasses(cu, fleetv1.BypassCalendar, now):
		return "of upgrade-now"
	case spec.AnyTime:
		return "of an expedited release"
	}
	return ""
}

// closedCalendars returns a function that reports whether the calendars of an upgrade are closed at a time, regardless of any bypass.
// Most decisions never call it.
func closedCalendars(f policy.Fleet, from time.Time) func(upgrade string, at time.Time) bool {
	f.Expedite = policy.Expedite{}
	prepare := sync.OnceValues(func() (policy.Timetable, map[string][]string) {
		calendars := map[string][]string{}
		for i := range f.Clusters {
			calendars[f.Clusters[i].ID] = f.Clusters[i].Calendars
		}
		return policy.NewTimetable(f, from), calendars
	})
	return func(upgrade string, at time.Time) bool {
		timetable, calendars := prepare()
		c := &policy.Cluster{ID: upgrade, Calendars: calendars[upgrade]}
		return len(c.Calendars) > 0 && !timetable.Window(c, at).Contains(at)
	}
}
