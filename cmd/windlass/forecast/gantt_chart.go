// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"time"

	"github.com/windlass-dev/windlass/policy/window"
)

// The code in gantt*.go draws when clusters are upgraded: a row for each, time from left to right. The same chart always gives the
// same bytes.

// Chart is the content of a Gantt chart.
type Chart struct {
	// Title and Subtitle are above the chart.
	Title, Subtitle string
	// Span is the time that is shown. Bars and hours outside of it are not drawn.
	Span window.Span
	// Zone is the time zone of the time axis. It defaults to UTC.
	Zone *time.Location
	// Groups are drawn from top to bottom.
	Groups []ChartGroup
	// Freezes are drawn over all rows.
	Freezes []ChartFreeze
}

// ChartGroup is a wave.
type ChartGroup struct {
	// Name and Note are shown on the left.
	Name, Note string
	// Rows are drawn from top to bottom.
	Rows []ChartRow
}

// ChartRow is a cluster.
type ChartRow struct {
	// Label is shown if there is room, and as the tooltip of a bar.
	Label string
	// Part names a subdivision of the group, such as a management cluster. The first row of a part shows it if there is no room for labels.
	Part string
	// Hours are the times in which its calendars are open; nil means always. Adjacent rows with the same Key have the same hours.
	Hours []window.Span
	Key   string
	// Bars are the times in which machines were upgraded.
	Bars []Bar
}

// Bar is a period in which machines of a cluster were upgraded.
type Bar struct {
	Span window.Span
	Kind BarKind
}

// BarKind is the state of the cluster after the bar. It is also the CSS class.
type BarKind string

// These are the kinds of bars.
const (
	// BarDone marks a cluster that succeeded.
	BarDone BarKind = "done"
	// BarActive marks a cluster that is still in progress.
	BarActive BarKind = "active"
	// BarFailed marks a cluster that failed.
	BarFailed BarKind = "failed"
	// BarDeferred marks the time at which a deferred cluster would have started.
	BarDeferred BarKind = "deferred"
)

// ChartFreeze is a period in which nothing may start.
type ChartFreeze struct {
	Span window.Span
	Name string
}
