// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package window computes when maintenance is allowed. The result depends only on the calendars and the time passed in,
// never on the system clock (invariant "Windows before each start").
//
// A calendar has recurring windows and exclusions, in one time zone. Their durations are elapsed time. Their starts
// are local times: each date and time of a schedule happens once. If the clock shows a time twice, the first one
// counts. If the clock skips it, the start is later by the length of the gap.
//
//	Spec ──Compile──▶ Calendar ──NewSet──▶ Set ──▶ Open, ClosesAt, Next, Fits, Pack
//
// Time zone data is embedded, for images without it. All returned times are in UTC.
//
// The package parses cron and RRULE itself. The common libraries give poor errors, iterate from the first occurrence, are unmaintained,
// or give up before the next leap day. Both forms become rules on wall-clock times, which one file maps to instants. An independent
// minute-by-minute evaluator and a fuzz test check them.
package window
