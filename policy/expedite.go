// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"slices"
	"time"
)

// v1.35.7 fixes a vulnerability, while the rollout of v1.35.6 has a week of waves and soaks left. The fix would wait for that week, and
// then for its own soaks. An Expedite action changes both rollouts until it expires. The new one gets shorter soaks, and with AnyTime
// ignores the calendars. The old one starts no further cluster, finishes those in progress, and then pauses, so that its policy can
// supersede it.

// Expedite is what an Expedite action changes in a rollout. All other gates apply as usual. The zero value changes nothing.
type Expedite struct {
	// Until is when it expires.
	Until time.Time
	// Soak is the longest soak. It is zero for the rollout of another release.
	Soak time.Duration
	// AnyTime bypasses the calendars.
	AnyTime bool
	// YieldTo is the expedited version, if the rollout has an older release. It then only finishes its clusters in progress.
	YieldTo string
	// From is when it starts to apply. Only forecasts set it.
	From time.Time
}

func (e Expedite) appliesAt(now time.Time) bool { return now.Before(e.Until) && !now.Before(e.From) }

// Shorten returns the length of a soak while the action applies.
func (e Expedite) Shorten(soak time.Duration) time.Duration {
	if e.Soak == 0 {
		return soak
	}
	return min(soak, e.Soak)
}

// withExpedite returns the rollout with the soaks that apply now.
func (m *decisionTime) withExpedite(f Fleet) Fleet {
	m.recheckAt(f.Expedite.From, f.Expedite.Until)
	if !f.Expedite.appliesAt(m.now) {
		f.Expedite = Expedite{}
		return f
	}
	f.Trials.Soak = f.Expedite.Shorten(f.Trials.Soak)
	// The caller owns the waves, and needs their usual soaks again after the expiry.
	f.Waves = slices.Clone(f.Waves)
	for i := range f.Waves {
		f.Waves[i].Soak = f.Expedite.Shorten(f.Waves[i].Soak)
	}
	return f
}

// BypassesCalendars reports whether a cluster may work outside its windows now. The caller stores that as Cluster.AnyTime with the
// intent Run, so that the cluster finishes after the action has expired.
func (e Expedite) BypassesCalendars(c *Cluster, now time.Time) bool {
	switch {
	case len(c.Calendars) == 0, c.precedesMerge(): // A merge may come days after the expiry.
		return false
	case c.AnyTime && c.InFlight():
		return true
	}
	return e.AnyTime && e.appliesAt(now)
}

func (e Expedite) yielding() *Waiting {
	return wait(ReasonYieldsToExpedited, "%s is expedited, and supersedes this rollout once its clusters in progress have finished", e.YieldTo)
}

// yielded pauses a rollout that an expedited release may now supersede. Its policy waits for this state instead of counting clusters
// itself, because one might be starting at that moment.
func yielded(s *rolloutSnapshot) *state {
	why := s.LacksFix
	if s.Expedite.YieldTo != "" {
		why = wait(ReasonYieldsToExpedited, "%s is expedited, and supersedes this rollout", s.Expedite.YieldTo)
	}
	if why == nil || s.Paused {
		return nil
	}
	// A proposal or an unreachable cluster may take days, so the fix waits for neither.
	mayFinish := func(c *Cluster) bool { return c.InFlight() && !c.precedesMerge() && s.Members[c.Member].Ready }
	if s.CatalogHold == nil && s.findCluster(mayFinish) != nil {
		return nil
	}
	return &state{PhasePaused, why.Reason, why.Message}
}
