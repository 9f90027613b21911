// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package status

// Figure names a number of clusters that views show. Figures overlap: a cluster may be broken, behind and overdue.
type Figure string

// The figures. Their values appear in JSON, metrics and URLs.
const (
	FigureClusters           Figure = "clusters"
	FigureHealthy            Figure = "healthy"
	FigureUnhealthy          Figure = "unhealthy"
	FigureBroken             Figure = "broken"
	FigureHealthUnknown      Figure = "healthUnknown"
	FigureUpToDate           Figure = "upToDate"
	FigureBehind             Figure = "behind"
	FigureAwaitingCorrection Figure = "awaitingCorrection"
	FigureBlocked            Figure = "blocked"
	FigureReleaseUnknown     Figure = "releaseUnknown"
	FigureDelayed            Figure = "delayed"
	FigureOverdue            Figure = "overdue"
	FigureUpgrading          Figure = "upgrading"
)

// figures says which clusters each figure counts. docs/status.md has the same table for users.
var figures = map[Figure]func(*Cluster) bool{
	FigureClusters: func(*Cluster) bool { return true },

	FigureHealthy:       func(c *Cluster) bool { return c.Health() == Healthy },
	FigureUnhealthy:     func(c *Cluster) bool { return c.Health() == Unhealthy },
	FigureBroken:        func(c *Cluster) bool { return c.Health() == Broken },
	FigureHealthUnknown: func(c *Cluster) bool { return c.Health() == HealthUnknown },

	FigureUpToDate:           func(c *Cluster) bool { return c.Release.IsCurrent },
	FigureBehind:             func(c *Cluster) bool { return c.Release.IsBehind() },
	FigureAwaitingCorrection: func(c *Cluster) bool { return c.Release.AwaitsCorrection },
	FigureBlocked:            func(c *Cluster) bool { return c.Release.Blocked != "" },
	FigureReleaseUnknown:     func(c *Cluster) bool { return c.Release.isUnknown() },

	FigureDelayed: func(c *Cluster) bool { return c.isLate() && !c.hasLongLag() },
	FigureOverdue: func(c *Cluster) bool { return c.isLate() && c.hasLongLag() },

	FigureUpgrading: func(c *Cluster) bool { return c.Progress.Stage == StageUpgrading },
}

// Counts reports whether a figure includes a cluster. An unknown figure includes none.
func (f Figure) Counts(c *Cluster) bool {
	counts, found := figures[f]
	return found && counts(c)
}

// Totals has each figure, also if it is zero.
type Totals map[Figure]int

// TotalsOf counts some clusters of a fleet.
func TotalsOf(clusters []*Cluster) Totals {
	totals := make(Totals, len(figures))
	for figure, counts := range figures {
		n := 0
		for _, c := range clusters {
			if counts(c) {
				n++
			}
		}
		totals[figure] = n
	}
	return totals
}
