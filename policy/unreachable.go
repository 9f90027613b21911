// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy/text"
)

// A wave allows two clusters at once, and the management cluster of both becomes unreachable. If they kept their slots, one outage would
// stop the wave everywhere. If slots were freed without a limit, any number of upgrades could run unobserved. So they are freed after a
// grace period, and no cluster starts while more than maxUnknown are in that state.
//
// If most management clusters become unreachable at the same time, the hub itself is the likelier cause, and no cluster starts either.

// unreachable returns a wait if the management cluster is missing, unreachable or not ready.
func (f *Fleet) unreachable(c *Cluster) *Waiting {
	m, known := f.Members[c.Member]
	switch {
	case !known:
		return wait(ReasonMemberUnreachable, "there is no management cluster %s", c.Member)
	case m.Ready:
		return nil
	}
	why := wait(ReasonMemberUnreachable, "management cluster %s is not ready: %s", c.Member, Cause(m.Reason, m.Message))
	why.Since = m.Since
	return why
}

// readOnly returns a wait if the hub has no write access to the management cluster.
func (f *Fleet) readOnly(c *Cluster) *Waiting {
	m := f.Members[c.Member]
	if m.Upgrade {
		return nil
	}
	return wait(ReasonAccessReadOnly, "management cluster %s is read-only: %s", c.Member, m.Message)
}

// unreachableBeyondGrace reports whether the management cluster has been unreachable for the grace period. Its clusters in progress
// then release their slots in the wave, but still count toward its own limit (invariant "Isolated outages").
func (m Member) unreachableBeyondGrace(grace time.Duration, at *decisionTime) bool {
	if m.Ready {
		return false
	}
	ends := m.Since.Add(grace)
	at.recheckAt(ends)
	return !at.now.Before(ends)
}

// tooManyUnknown returns a wait if more clusters in progress are unreachable than unreachable.maxUnknown allows
// (invariant "Isolated outages").
func (s *slots) tooManyUnknown() *Waiting {
	most := s.fleet.Unreachable.MaxUnknown
	if most < 0 {
		most = max(1, s.wave.MaxConcurrency)
	}
	if s.unreachable <= most {
		return nil
	}
	return wait(ReasonMaxUnknown, "%s in progress unreachable for longer than %s, and maxUnknown is %d", text.Count(s.unreachable, "cluster"), text.Duration(s.fleet.Unreachable.Grace), most)
}

// hubIsolated returns a wait if more than half of the management clusters, and at least two, became unreachable within one
// grace period. The hub itself has then probably lost connectivity (invariant "Isolated outages"). Management clusters that
// were never reachable do not count.
func hubIsolated(members map[string]Member, grace time.Duration) *Waiting {
	var outageStarts []time.Time
	known := 0
	for _, m := range members {
		switch {
		case m.Ready:
			known++
		case m.NeverAnswered, m.Since.IsZero(): // It was never reachable.
		default:
			known++
			outageStarts = append(outageStarts, m.Since)
		}
	}
	needed := max(2, known/2+1)
	slices.SortFunc(outageStarts, time.Time.Compare)
	for i := needed - 1; i < len(outageStarts); i++ {
		if outageStarts[i].Sub(outageStarts[i-needed+1]) > grace {
			continue
		}
		why := wait(ReasonHubIsolated, "%d of %d management clusters are unreachable, and at least %d of them became unreachable within "+
			"%s: the hub itself may be isolated", len(outageStarts), known, needed, text.Duration(grace))
		why.Since = outageStarts[i]
		return why
	}
	return nil
}
