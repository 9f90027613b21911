// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"fmt"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
	"github.com/windlass-dev/windlass/policy/window"
)

const day = 24 * time.Hour

// shortTimeout warns if a policy can overtake the one that it follows, although nothing is wrong there.
func shortTimeout(in *Input, s model.Series) []string {
	follow := s.Policy.Spec.Target.Follow
	if follow == nil || follow.AfterTimeout == nil {
		return nil
	}
	var needed time.Duration
	left := model.ByName(s.Policies) // The policies may form a cycle.
	for p := left[follow.After]; p != nil && p.Spec.Target.Follow != nil; p = left[p.Spec.Target.Follow.After] {
		delete(left, p.Name)
		needed += TimeToVerify(p, s.Catalog, s.Snapshot, in.Now)
	}
	if needed <= follow.AfterTimeout.Duration {
		return nil
	}
	return []string{fmt.Sprintf("policy %s can install a release before policy %s has tried it: its afterTimeout is %s, but minAge, windows and soaks "+
		"can take %s there. Set target.follow.afterTimeout: %s", s.Policy.Name, follow.After, text.Setting(follow.AfterTimeout.Duration),
		text.Setting(needed.Truncate(time.Hour)+time.Hour), text.Setting(TimeoutFor(needed)))}
}

// TimeoutFor returns an afterTimeout in whole days that has at least half a day to spare.
func TimeoutFor(needed time.Duration) time.Duration {
	return min((needed+day/2).Truncate(day)+day, 365*day)
}

// TimeToVerify returns how long a following policy can take for a patch, if that is published at the worst time and nothing fails.
func TimeToVerify(p *fleetv1.RolloutPolicy, catalog *fleetv1.VersionCatalog, s model.Snapshot, now time.Time) time.Duration {
	p = p.DeepCopy()
	p.Status = fleetv1.RolloutPolicyStatus{}
	if model.Target(p.Spec.Target).Traits().WritesVersion {
		p.Spec.Target.ClusterAPI = &fleetv1.ClusterAPITarget{} // Its images are not published yet.
	}
	s.Policies = []*fleetv1.RolloutPolicy{p}
	s.Rollouts, s.ClusterUpgrades, s.Catalogs, s.Freezes = nil, nil, nil, nil // Only windows, soaks and limits count.
	minors := map[string]bool{}
	for _, wc := range s.Series(p).Selected() {
		minors[version.MinorOf(model.OldestKubelet(wc))] = true
	}
	var longest time.Duration
	for minor := range minors {
		ro := next.Unstored(p, fleetv1.RolloutSpec{Target: p.Spec.Target.ForVersion(minor + ".999"), Number: 1, Step: true})
		if h, _, err := next.Plan(s.Hub(ro), now); err == nil {
			longest = max(longest, longestRollout(unhindered(model.Fleet(h)), now))
		}
	}
	return p.Spec.MinAge(catalog) + longest
}

// unhindered returns a rollout that waits only for its windows, soaks and limits.
func unhindered(f policy.Fleet) policy.Fleet {
	f.Paused = false
	f.CatalogHold = nil
	f.ChannelKnownUntil = time.Time{}
	for name, m := range f.Members {
		f.Members[name] = policy.Member{Ready: true, Upgrade: true, MaxConcurrentClusters: m.MaxConcurrentClusters}
	}
	for i := range f.Clusters {
		c := &f.Clusters[i]
		c.Health = policy.Healthy
		c.PausedSince = time.Time{}
		c.ChannelMoved = ""
	}
	return f
}

// longestRollout simulates a rollout that has just missed a window of its first cluster.
func longestRollout(f policy.Fleet, now time.Time) (longest time.Duration) {
	if len(f.Clusters) == 0 {
		return 0
	}
	first := &f.Clusters[0]
	for _, missed := range worstWindows(f, now) {
		predictions := simulate.Predict(f, missed.End)
		took := predictions[first.ID].End.Sub(predictions[first.ID].Start)
		tooLate := policy.Later(missed.Start, missed.End.Add(-took))
		for i := range f.Clusters {
			if p, found := predictions[f.Clusters[i].ID]; found {
				longest = max(longest, p.End.Add(f.Waves[f.Clusters[i].Wave].Soak).Sub(tooLate))
			}
		}
	}
	return longest
}

// worstWindows returns the windows of one week, and that before the longest closure within a year. It takes them from the first cluster
// that has any.
func worstWindows(f policy.Fleet, now time.Time) (worst []window.Span) {
	i := slices.IndexFunc(f.Clusters, func(c policy.Cluster) bool { return len(c.Calendars) > 0 })
	if i < 0 {
		return []window.Span{{Start: now, End: now}}
	}
	const maxSimulated = 7
	timetable := policy.NewTimetable(f, now)
	var beforeClosure window.Span
	var closure time.Duration
	for w := timetable.Window(&f.Clusters[i], now); !w.End.IsZero() && w.End.Sub(now) < window.Horizon; {
		if len(worst) < maxSimulated && w.End.Sub(now) <= 7*day {
			worst = append(worst, w)
		}
		following := timetable.Window(&f.Clusters[i], w.End)
		if gap := following.Start.Sub(w.End); gap > closure {
			closure = gap
			beforeClosure = w
		}
		w = following
	}
	if closure > 0 && !slices.Contains(worst, beforeClosure) {
		worst = append(worst, beforeClosure)
	}
	return worst
}
