// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"cmp"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy/text"
)

// unreachable is the wait for a management cluster that does not answer or is not ready.
func (f *Fleet) unreachable(c *Cluster) *Waiting {
	m, known := f.Members[c.Member]
	switch {
	case !known:
		return wait(ReasonMemberUnreachable, "there is no management cluster %s", c.Member)
	case m.Ready:
		return nil
	}
	why := wait(ReasonMemberUnreachable, "management cluster %s is not ready: %s", c.Member, cmp.Or(m.Message, m.Reason))
	why.Since = m.Since
	return why
}

// readOnly is the wait until the hub may write to a management cluster.
func (f *Fleet) readOnly(c *Cluster) *Waiting {
	m := f.Members[c.Member]
	if m.Upgrade {
		return nil
	}
	return wait(ReasonAccessReadOnly, "management cluster %s is read-only: %s", c.Member, m.Message)
}

// silentForLong: it has not answered for longer than the grace. Then its clusters in flight release the slots of their
// wave, but not those of the member (law 14).
func (m Member) silentForLong(grace time.Duration, at *moment) bool {
	if m.Ready {
		return false
	}
	ends := m.Since.Add(grace)
	at.recheckAt(ends)
	return !at.now.Before(ends)
}

// tooManyUnknown is why nothing may start while more clusters in flight are out of sight than unreachable.maxUnknown
// allows (law 14).
func (s *slots) tooManyUnknown() *Waiting {
	most := s.fleet.Unreachable.MaxUnknown
	if most < 0 {
		most = max(1, s.wave.MaxConcurrency)
	}
	if s.silent <= most {
		return nil
	}
	return wait(ReasonMaxUnknown, "%s in progress unreachable for longer than %s, and maxUnknown is %d", text.Count(s.silent, "cluster"), text.Duration(s.fleet.Unreachable.Grace), most)
}

// hubIsolated is why nothing may start when more than half of the members, and at least two, stopped answering within
// one grace of each other (law 14): then the hub itself is probably cut off. Members that have never answered do not
// count.
func hubIsolated(members map[string]Member, grace time.Duration) *Waiting {
	var fell []time.Time
	known := 0
	for _, m := range members {
		switch {
		case m.Ready:
			known++
		case m.NeverAnswered, m.Since.IsZero(): // it was never seen
		default:
			known++
			fell = append(fell, m.Since)
		}
	}
	needed := max(2, known/2+1)
	slices.SortFunc(fell, time.Time.Compare)
	for i := needed - 1; i < len(fell); i++ {
		if fell[i].Sub(fell[i-needed+1]) > grace {
			continue
		}
		why := wait(ReasonHubIsolated, "%d of %d management clusters are unreachable, and at least %d of them became unreachable within "+
			"%s: the hub itself may be isolated", len(fell), known, needed, text.Duration(grace))
		why.Since = fell[i]
		return why
	}
	return nil
}
