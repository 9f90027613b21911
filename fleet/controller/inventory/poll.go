// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"cmp"
	"time"
)

// The hub reads an object that it does not watch at pollInterval, and at shortPollInterval while it expects a change.
const (
	pollInterval      = 15 * time.Minute
	shortPollInterval = time.Minute
)

// poll schedules the reads of an object that the hub does not watch.
type poll struct {
	next time.Time
	// missingSince is the first of the consecutive reads whose result was missing, or zero.
	missingSince time.Time
}

// pollResult describes why an object may change soon.
type pollResult struct {
	// urgent means that the read has failed, or that a user has to change a setting or a permission.
	urgent bool
	// missing means that an object or the result of a sync is absent. It usually arrives within minutes or never.
	missing bool
}

// after returns the schedule that follows a read. What stays missing for a whole pollInterval causes no more extra requests.
func (p poll) after(now time.Time, result pollResult) poll {
	following := poll{next: now.Add(pollInterval)}
	if result.missing {
		following.missingSince = cmp.Or(p.missingSince, now)
	}
	mayArrive := result.missing && now.Sub(following.missingSince) < pollInterval
	if result.urgent || mayArrive {
		following.next = now.Add(shortPollInterval)
	}
	return following
}
