// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy/text"
)

// No cluster of a wave starts: twenty wait for the trial in us-1, and us-1 is deferred. The rollout reports one reason, and the most
// frequent one, WaitingForTrial, would hide the cluster that needs attention. This file collects the waits of the clusters, chooses the
// one to report for the wave, and decides whether that requires action.

func wait(reason, format string, args ...any) *Waiting {
	return &Waiting{Reason: reason, Message: fmt.Sprintf(format, args...), RequiresAction: RequiresAction(reason)}
}

// withCluster prefixes the message with a cluster's path, so that the wait can be reported for the whole wave.
func (w Waiting) withCluster(path string) *Waiting {
	w.Message = path + ": " + w.Message
	return &w
}

// reported returns the wait that the upgrade controller reported. An expiry in the past is omitted, because the controller
// will update it.
func (m *decisionTime) reported(c *Cluster) *Waiting {
	why := &Waiting{
		Reason: c.Reason, Message: c.Message, Since: c.Since, RequiresAction: c.RequiresAction || RequiresAction(c.Reason),
	}
	if c.Until.After(m.now) {
		m.recheckAt(c.Until)
		why.Until, why.RequiresAction = c.Until, false
	}
	return why
}

// clusterWaits returns the waits of individual clusters in plan order: those in found, those of holding clusters and, if
// pending is true, those of the blocked and deferred clusters of the current wave.
func (s *rolloutSnapshot) clusterWaits(found map[int]*Waiting, pending bool) []ClusterWait {
	var waits []ClusterWait
	for i := range s.Clusters {
		c := &s.Clusters[i]
		why := found[i]
		if why == nil && s.reportsWait(i, pending) {
			why = s.reported(c)
		}
		if why != nil {
			waits = append(waits, ClusterWait{c.ID, c.Path, *why})
		}
	}
	return waits
}

// reportsWait reports whether clusterWaits lists the wait that the upgrade controller reports for a cluster.
func (s *rolloutSnapshot) reportsWait(i int, pending bool) bool {
	c := &s.Clusters[i]
	return c.Phase == Holding || pending && s.assignment.wave[i] == s.current && (c.Phase == Deferred || c.blocked())
}

// pendingClusterWaits returns the cluster-specific waits of pending clusters, except those that the upgrade controller reports itself.
func (s *rolloutSnapshot) pendingClusterWaits(found map[int]*Waiting) []ClusterWait {
	var waits []ClusterWait
	for i := range s.Clusters {
		c, why := &s.Clusters[i], found[i]
		if why == nil || !c.pending() || c.intent() != Wait || ReasonIs(why.Reason, ReleasesSlot) {
			continue
		}
		if waits = append(waits, ClusterWait{c.ID, c.Path, *why}); len(waits) == MaxClusterWaits {
			break
		}
	}
	return waits
}

// blocked reports whether the upgrade controller has found that a pending cluster cannot start.
func (c *Cluster) blocked() bool {
	return c.Reason != "" && c.Reason != ReasonWaiting && c.pending() && ReasonIs(c.Reason, ReleasesSlot)
}

// delayed returns a wait if a soak, a deferred canary or the end of the catch-up period blocks the current wave.
func (s *rolloutSnapshot) delayed() *Waiting {
	if why := s.soaking(); why != nil {
		return why
	}
	switch w := s.wave(); {
	case w.Canary && w.deferred > 0:
		return s.canaryDeferred()
	case w.isCatchUp:
		return s.catchUpOver()
	}
	return nil
}

// canaryDeferred returns the wait for the first deferred canary that is not passed over. It blocks all other starts
// (invariant "Canaries go first").
func (s *rolloutSnapshot) canaryDeferred() *Waiting {
	for _, c := range s.wave().all() {
		if c.Phase != Deferred || s.isPassedOver(c) {
			continue
		}
		why := deferredTrial(c, s.expectedBack(c), fmt.Sprintf("canary %s is deferred, and nothing starts before it", c.Path))
		if at := s.passedOverAt(c); !at.IsZero() {
			why.RequiresAction = false
			why.Until = Earlier(why.Until, at)
			why.Message += "; another cluster takes its place if that lasts"
		} else if s.Recovers && s.keepsCanaries() {
			standIns{s}.refuse(c, why)
		}
		return why
	}
	return nil
}

// deferredTrial returns the wait for a deferred cluster that goes first.
func deferredTrial(c *Cluster, until time.Time, what string) *Waiting {
	why := wait(ReasonCanaryDeferred, "%s: %s", what, c.lastError())
	why.Since = c.Since
	why.Until = until
	why.RequiresAction = c.blockedIndefinitely(until)
	return why
}

// expectedBack returns when the wait of a deferred cluster should end, or zero. A MachineHealthCheck takes longer to replace a machine
// than the hub takes to defer its cluster. With automatic recovery, such a cluster gets PassOverAfter, even if none can take its place.
func (s *rolloutSnapshot) expectedBack(c *Cluster) time.Time {
	at := c.Since.Add(PassOverAfter)
	if s.Recovers && !c.Changed && ReasonIs(c.Reason, ForHealth) && s.now.Before(at) {
		s.recheckAt(at)
		return at
	}
	return s.reported(c).Until
}

// idleWait returns the wait of a wave in which no cluster starts, given that of its pending clusters. If those only wait for a
// trial, the reason of the trial says more.
func (s *rolloutSnapshot) idleWait(pending *Waiting, waits []ClusterWait) *Waiting {
	if why := s.overdueReview(); why != nil && (pending == nil || pending.Reason == ReasonMaxConcurrency) {
		return why
	}
	if pending != nil && pending.Reason != ReasonWaitingForTrial {
		return s.slots.withProposal(pending, s.decisionTime)
	}
	if pending != nil {
		waits = s.trialsFirst(waits)
	}
	return cmp.Or(s.stuck(waits), pending)
}

// trialsFirst returns the waits of clusters, starting with those that try an artifact.
func (s *rolloutSnapshot) trialsFirst(waits []ClusterWait) []ClusterWait {
	tries := func(w ClusterWait) bool {
		return slices.ContainsFunc(s.artifacts.all, func(a *artifact) bool { return a.first != nil && a.first.ID == w.ID })
	}
	return slices.SortedStableFunc(slices.Values(waits), func(a, b ClusterWait) int { return CompareBools(tries(b), tries(a)) })
}

// stuck returns why the current wave makes no progress although no gate is closed, or nil if it is progressing.
func (s *rolloutSnapshot) stuck(waits []ClusterWait) *Waiting {
	if s.incomplete != nil {
		return s.incomplete
	}
	if why := cmp.Or(s.delayed(), s.trialWait()); why != nil {
		return why
	}
	w := s.wave()
	switch {
	case s.isolated != nil && w.deferred > 0:
		return s.isolated // The clusters are deferred only because the hub is isolated.
	case w.active == 0 && w.verified == 0 && w.deferred > 0 && !w.isCatchUp && len(waits) > 0:
		return w.allDeferred(waits[0], s)
	}
	if why := w.waitForFirstSuccess(s.schedules); why != nil {
		return why
	}
	// A cluster is still working, so the wave makes progress, whatever the others wait for.
	if w.active > w.held {
		return nil
	}
	if len(waits) == 0 {
		return s.awaitedRetry()
	}
	return waits[0].Waiting.withCluster(waits[0].Path)
}

// allDeferred returns the wait of a wave that has no success and whose remaining clusters are all deferred. It requires
// action if none of them will recover automatically.
func (w *wave) allDeferred(first ClusterWait, s *rolloutSnapshot) *Waiting {
	why := wait(ReasonNoSuccessYet, "no cluster of wave %s has succeeded, %d deferred: the next wave waits for the "+
		"first success: %s: %s", w.Name, w.deferred, first.Path, first.Waiting.Message)
	why.RequiresAction = true
	for _, c := range w.all() {
		if c.Phase == Deferred {
			until := s.expectedBack(c)
			why.RequiresAction = why.RequiresAction && c.blockedIndefinitely(until)
			why.Until = Earlier(why.Until, until)
		}
	}
	return why
}

// blockedIndefinitely reports whether the wait of a cluster has no end, and is not reported for a management cluster or another rollout.
func (c *Cluster) blockedIndefinitely(until time.Time) bool {
	if c.reportsRequiredAction() {
		return c.RequiresAction
	}
	awaitsOtherRollout := c.Reason == ReasonClaimedByOther || c.Reason == ReasonEarlierUpgradeUnfinished
	return until.IsZero() && c.Reason != ReasonMemberUnreachable && !awaitsOtherRollout
}

// reportsRequiredAction reports whether a deferred cluster is expected to recover by itself, until its own status requires action.
func (c *Cluster) reportsRequiredAction() bool {
	return c.deferredLocally() || c.Reason == ReasonRepositoryUnreachable
}

// waitSummary aggregates the waits of a wave's clusters.
type waitSummary struct {
	// first is the first wait in plan order, and soonest is the one that expires first.
	first, soonest *Waiting
	// counts is keyed by reason. reasons lists its keys in order of appearance.
	counts  map[string]int
	reasons []string
	total   int
}

// add records the wait of a number of clusters.
func (s *waitSummary) add(why *Waiting, clusters int) {
	if s.first == nil {
		s.first, s.counts = why, map[string]int{}
	}
	if s.first.Reason == ReasonWaitingForTrial && why.Reason != ReasonWaitingForTrial { // It may be the wait of the trial itself.
		s.first = why
	}
	if !why.Until.IsZero() && (s.soonest == nil || why.Until.Before(s.soonest.Until)) {
		s.soonest = why
	}
	if s.counts[why.Reason] == 0 {
		s.reasons = append(s.reasons, why.Reason)
	}
	s.counts[why.Reason] += clusters
	s.total += clusters
}

// waiting returns the wait to report for the wave: the one that expires first, or else the first in plan order. If the
// reasons differ, the message includes the number of clusters for each.
func (s *waitSummary) waiting() *Waiting {
	reported := cmp.Or(s.soonest, s.first)
	if reported == nil || len(s.reasons) == 1 {
		return reported
	}
	each := make([]string, 0, len(s.reasons))
	for _, reason := range s.reasons {
		each = append(each, fmt.Sprintf("%s (%d)", Phrase(reason), s.counts[reason]))
	}
	why := *reported
	why.Message += fmt.Sprintf("; %s waiting: %s", text.Count(s.total, "cluster"), strings.Join(each, ", "))
	return &why
}
