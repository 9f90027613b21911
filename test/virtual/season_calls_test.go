// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/fleet/view/advice"
)

// These are the causes that releases have.
const (
	badImage  faultKind = "a bad image"
	unpatched faultKind = "no patch for a week after minAge because of bad images"
)

// selfHealing is how long each cause may last without a person. No person is ever needed for the other kinds.
var selfHealing = map[faultKind]time.Duration{
	oldManifest: 0, unpatched: 0, noReview: 0, deletedProposal: 0, mergeInStop: 0,
	unreachable: 15 * time.Minute, noQuota: 30 * time.Minute,
	applicationOutage: 2 * time.Hour, deadWorker: 2 * time.Hour, badImage: 3 * time.Hour, flappingOutage: 2 * flapPeriod,
	blockedDrain: day, unreadyPod: day, attachedVolume: day, storeDown: day, snapConflict: day, failingDownloads: day,
	pausedCluster: week,
}

// staleAfter is how long status may still list a cause that has ended.
const staleAfter = time.Hour

// cause is a fault, or the damage of a bad build in one cluster, for which a person may be called.
type cause struct {
	period
	kind     faultKind
	clusters []*seasonCluster
	// node is the dead worker, and build the bad one.
	node  string
	build *build
	// doubts are the good builds that it has made look bad, and resolvedAt is when the last of its effects has ended.
	doubts     []int
	resolvedAt time.Time
	calls      []call
}

func (s *season) addCause(kind faultKind, clusters ...*seasonCluster) *cause {
	x := &cause{from: s.Clock.Now(), kind: kind, clusters: clusters}
	s.causes = append(s.causes, x)
	return x
}

func (x *cause) String() string {
	return fmt.Sprintf("%s in %s since %s", x.kind, x.clusters[0].name, x.from.Format("Jan _2 15:04"))
}

// needsPerson reports whether a cause has lasted for longer than the hub waits, or has yet to end.
func (x *cause) needsPerson() bool {
	limit, mayNeed := selfHealing[x.kind]
	return mayNeed && (x.until.IsZero() || x.until.Sub(x.from) >= limit)
}

// faultOf returns the current fault of a kind, or nil.
func (s *season) faultOf(c *seasonCluster, kind faultKind) *cause {
	for _, x := range s.causes {
		if x.kind == kind && x.contains(s.Clock.Now()) && slices.Contains(x.clusters, c) {
			return x
		}
	}
	return nil
}

func (s *season) has(c *seasonCluster, kind faultKind) bool { return s.faultOf(c, kind) != nil }

func (s *season) endDamage(c *seasonCluster) {
	for x := s.faultOf(c, badImage); x != nil; x = s.faultOf(c, badImage) {
		x.until = s.Clock.Now()
	}
}

// faults returns the periods in which a cluster had a fault that no release has caused.
func (s *season) faults(c *seasonCluster) (all []period) {
	for _, x := range s.causes {
		if x.kind != badImage && x.kind != unpatched && slices.Contains(x.clusters, c) {
			all = append(all, x.period)
		}
	}
	return all
}

// isCurrent reports whether a cause lasts, or still keeps a build from some cluster.
func (s *season) isCurrent(x *cause) bool {
	lacks := func(c *seasonCluster) bool { return c.exists.until.IsZero() && len(c.got) <= slices.Max(x.doubts) }
	if x.contains(s.Clock.Now()) || len(x.doubts) > 0 && slices.ContainsFunc(s.clusters, lacks) {
		x.resolvedAt = s.Clock.Now()
	}
	return s.Clock.Since(x.resolvedAt) < staleAfter || s.Clock.Since(x.until) < staleAfter
}

// explanations returns the current causes in the clusters that an item names. Any other can explain a lag, or an item without a cluster.
func (s *season) explanations(item advice.Item) []*cause {
	text, _ := json.Marshal(item) //nolint:errchkjson // It is output of windlass status -o json.
	isNamed := func(c *seasonCluster) bool {
		return c.isNamedIn(text) || item.Kind == "ManagementCluster" && item.Name == c.member
	}
	var own, all []*cause
	for _, x := range s.causes {
		if item.Kind == "ManagementCluster" && x.kind != unreachable {
			continue
		}
		if _, mayNeed := selfHealing[x.kind]; !mayNeed || !s.isCurrent(x) {
			continue
		}
		all = append(all, x)
		if slices.ContainsFunc(x.clusters, isNamed) {
			own = append(own, x)
		}
	}
	if len(own) == 0 && (item.Reason == "PatchOverdue" || !slices.ContainsFunc(s.clusters, isNamed)) {
		return all
	}
	return own
}

// recordCalls gives each new item of windlass status to one of its causes: preferably one that needs a person and has had no call.
func (s *season) recordCalls(items []advice.Item) {
	if len(items)+len(s.log.listed) == 0 {
		return
	}
	known := len(s.log.all)
	s.log.readItems()
	for _, c := range s.log.all[known:] {
		item := items[slices.IndexFunc(items, func(item advice.Item) bool { return item.Reason == c.Reason && item.What == c.Message })]
		causes := s.explanations(item)
		s.note(fmt.Sprintf("a person is called: %s, for %v", describeAction(item), causes))
		if len(causes) == 0 {
			s.baseless = append(s.baseless, c)
			continue
		}
		i := slices.IndexFunc(causes, func(x *cause) bool { return x.needsPerson() && len(x.calls) == 0 })
		if i < 0 {
			i = max(0, slices.IndexFunc(causes, (*cause).needsPerson))
		}
		causes[i].calls = append(causes[i].calls, c)
	}
}

// callCount divides the calls of a season. first has one for each cause that has needed a person and got a call.
type callCount struct{ first, repeated, needless []string }

func (s *season) countCalls() (count callCount) {
	for _, c := range s.baseless {
		count.needless = append(count.needless, c.At.Format("Jan _2 15:04 ")+c.Reason)
	}
	for _, x := range s.causes {
		for i, c := range x.calls {
			text := fmt.Sprintf("%s %s for %s", c.At.Format("Jan _2 15:04"), c.Reason, x)
			switch {
			case !x.needsPerson():
				count.needless = append(count.needless, text)
			case i > 0:
				count.repeated = append(count.repeated, text)
			default:
				count.first = append(count.first, text)
			}
		}
	}
	return count
}

// judgeCalls requires that a person is called once for each cause, and only when needed.
func (s *season) judgeCalls() {
	if count := s.countCalls(); len(count.repeated)+len(count.needless) > 0 {
		s.fail(fmt.Sprintf("these calls are repeated: %q, and these needless: %q", count.repeated, count.needless))
	}
}
