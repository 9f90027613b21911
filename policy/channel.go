// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import "time"

// The canary has got v1.35.6 from its snap channel, and that moves to v1.35.7 before the last wave. A refresh would now install what no
// canary has run. A cluster that installs a channel therefore starts a machine only while that is known to have the release of the
// rollout (invariant "A release supersedes nothing"). Clusters that are refreshed by revision continue. Once the rollout cannot continue
// without the others, it pauses until the next release supersedes it.

// channelWait returns why a cluster may not install its channel now, or nil.
func (sc *scheduleCache) channelWait(c *Cluster) *Waiting {
	until := sc.fleet.ChannelKnownUntil
	switch {
	case c.ChannelMoved != "":
		return wait(ReasonChannelMoved, "%s", c.ChannelMoved)
	case c.ByRevision, until.IsZero():
		return nil
	case sc.now.Before(until):
		sc.recheckAt(until)
		return nil
	}
	// The last read is too old. An outage of the snap store must not look like a channel that has stayed the same.
	return wait(ReasonVersionNotConfirmed, "the channel may have moved; no machine starts until the VersionCatalog has read the snap store again")
}

// mayContinue returns why the next machine of a cluster may not start, or else until when it may. Besides a window, that needs a snap
// channel that still has the release.
func (sc *scheduleCache) mayContinue(c *Cluster) (why *Waiting, until time.Time) {
	if why := stagePaused(c); why != nil {
		return why, time.Time{}
	}
	if c.precedesMerge() { // The time of the merge is unknown, so only a Freeze applies, and there is no start deadline.
		h := sc.of(c)
		h.recheckFreezes()
		return h.noMachine, time.Time{}
	}
	why, until = sc.of(c).mayStart(nextUnit(c.Work))
	if why == nil {
		why = sc.channelWait(c)
	}
	return why, until
}

// lostChannel reports whether a cluster has machines left, and its channel has another release.
func (c *Cluster) lostChannel() bool {
	return c.ChannelMoved != "" && !c.final() && !c.Skip && c.Phase != Verifying
}

// continuesWithout reports whether the waves do not wait for a cluster whose channel has moved, because others are refreshed by
// revision.
func (s *rolloutSnapshot) continuesWithout(c *Cluster) bool {
	return s.hasRevisions && c.lostChannel() && !c.InFlight() && !s.inCanaryWave(c) && s.artifacts.of(c).first != c
}

// channelMoved pauses a rollout that cannot continue without a cluster whose channel has moved.
func channelMoved(s *rolloutSnapshot) *state {
	lost := s.findCluster((*Cluster).lostChannel)
	if lost == nil || s.wave() == nil {
		return nil
	}
	needed := s.findCluster(func(c *Cluster) bool { return c.lostChannel() && !s.continuesWithout(c) })
	other := s.findCluster(func(c *Cluster) bool { return c.InFlight() || s.isAvailable(c) })
	hasWork := other != nil || s.soaking() != nil || s.soakingTrial() != nil
	if needed == nil && hasWork {
		return nil
	}
	message := lost.ChannelMoved + "; no further machine starts, and the next release that qualifies supersedes this rollout"
	if c := s.findCluster(func(c *Cluster) bool { return c.lostChannel() && c.Changed }); c != nil {
		message += ". " + c.Path + " is partially upgraded: " + PartialUpgradeWarning
	}
	return &state{PhasePaused, ReasonChannelMoved, message}
}
