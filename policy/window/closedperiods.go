// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package window

import (
	"slices"
	"weak"
)

// minCachedSteps is the number of steps from which the result of a search is cached.
const minCachedSteps = 64

// maxClosedPeriods is how many closed periods a calendar caches.
const maxClosedPeriods = 64

// closedPeriod is a long time during which a calendar and others are never open together. The weak pointers let the
// others be garbage collected.
type closedPeriod struct {
	others []weak.Pointer[Calendar]
	period span
}

func (p *closedPeriod) isOf(others []*Calendar) bool {
	return slices.EqualFunc(p.others, others, func(a weak.Pointer[Calendar], b *Calendar) bool { return a.Value() == b })
}

// closedPeriodCache stores long periods without a window, because every decision queries the same sets of calendars.
type closedPeriodCache interface {
	stateSource
	// skipClosed returns the end of the cached closed period that contains a time, or the time itself if there is none.
	skipClosed(at int64) int64
	// cacheClosed stores a long closed period.
	cacheClosed(closed span)
}

// skipClosed implements closedPeriodCache. The period holds for the calendars of the set, so it remains valid when Except removes spans.
func (s Set) skipClosed(at int64) int64 {
	if len(s.calendars) < 2 {
		return at
	}
	first, others := s.calendars[0], s.calendars[1:]
	first.mu.RLock()
	defer first.mu.RUnlock()
	for i := range first.closedPeriods {
		if p := &first.closedPeriods[i]; p.period.start <= at && at < p.period.end && p.isOf(others) {
			return p.period.end
		}
	}
	return at
}

// cacheClosed implements closedPeriodCache. It stores only periods that are closed regardless of Except.
func (s Set) cacheClosed(closed span) {
	switch {
	case len(s.calendars) < 2:
	case len(s.closed) == 0:
		s.calendars[0].cacheClosedWith(s.calendars[1:], closed)
	default:
		// After the last excepted span, only the calendars keep the set closed.
		all, at := Set{calendars: s.calendars}, closed.start
		for _, removed := range s.closed {
			if at < removed.end && removed.end < closed.end {
				at = removed.end
			}
		}
		if !all.stateAt(at).open {
			stateEnd(all, at)
		}
	}
}

// cacheClosedWith stores a period. If it touches the stored period of the same calendars, they become one.
func (c *Calendar) cacheClosedWith(others []*Calendar, closed span) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for i := range c.closedPeriods {
		if p := &c.closedPeriods[i]; p.isOf(others) {
			if p.period.start <= closed.end && closed.start <= p.period.end {
				closed = span{min(p.period.start, closed.start), max(p.period.end, closed.end)}
			}
			p.period = closed
			return
		}
	}
	added := closedPeriod{period: closed}
	for _, other := range others {
		added.others = append(added.others, weak.Make(other))
	}
	if len(c.closedPeriods) < maxClosedPeriods {
		c.closedPeriods = append(c.closedPeriods, added)
		return
	}
	c.closedPeriods[c.nextReplaced] = added
	c.nextReplaced = (c.nextReplaced + 1) % maxClosedPeriods
}
