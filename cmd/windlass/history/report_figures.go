// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import "slices"

// Figures summarize rows.
type Figures struct {
	// Clusters counts the clusters that existed at the end of the period. WithoutMiss is the part of them that had no missed row and a supported
	// version. Unsupported counts those past their end of life. GoneWithMiss counts the further clusters that had a missed row, and
	// were deleted or left the policy. ClusterPercent is the share of WithoutMiss in Clusters and GoneWithMiss, rounded down.
	Clusters       int  `json:"clusters"`
	WithoutMiss    int  `json:"clustersWithoutMiss"`
	GoneWithMiss   int  `json:"goneWithMiss"`
	ClusterPercent *int `json:"percentOfClustersWithoutMiss,omitempty"`
	Unsupported    int  `json:"unsupported"`
	// Met, Late, Open and Unknown count the rows by result. Overdue counts the open ones that have missed the objective.
	Met     int `json:"met"`
	Late    int `json:"late"`
	Open    int `json:"open"`
	Overdue int `json:"overdue"`
	Unknown int `json:"unknown"`
	// Percent is the share of Met in Met, Late and Overdue, rounded down. It is nil without any.
	Percent *int `json:"percentWithinObjective,omitempty"`
	// Median and Worst are times to patch. They are zero if none was measured.
	Median Seconds `json:"medianSeconds,omitempty"`
	Worst  Seconds `json:"worstSeconds,omitempty"`
}

// isMeasured reports whether Behind is a time to patch.
func (r Row) isMeasured() bool { return !r.Since.IsZero() && !r.PatchedAt.IsZero() }

// judged sets the result. A cluster that was seen behind after the objective has missed it, whatever happened afterwards.
func (r Row) judged(objective Seconds) Row {
	r.Missed = r.Behind > objective
	switch {
	case r.Result == Open:
	case r.Missed:
		r.Result = Late
	case r.isMeasured():
		r.Result = Met
	default:
		r.Result = Unknown
	}
	return r
}

// tally collects the clusters of a report or of a group.
type tally struct {
	Figures

	rows []Row
}

func (t *tally) addCluster(rows []Row, unsupported bool) {
	t.Clusters++
	if unsupported {
		t.Unsupported++
	} else if !hasMiss(rows) {
		t.WithoutMiss++
	}
}

func hasMiss(rows []Row) bool {
	return slices.ContainsFunc(rows, func(r Row) bool { return r.Missed })
}

func (t *tally) figures() Figures {
	f := t.Figures
	var times []Seconds
	for _, r := range t.rows {
		switch r.Result {
		case Met:
			f.Met++
		case Late:
			f.Late++
		case Unknown:
			f.Unknown++
		case Open:
			f.Open++
			if r.Missed {
				f.Overdue++
			}
		}
		if r.isMeasured() {
			times = append(times, r.Behind)
		}
	}
	if f.ratedClusters() > 0 {
		f.ClusterPercent = new(100 * f.WithoutMiss / f.ratedClusters())
	}
	if f.decided() > 0 {
		f.Percent = new(100 * f.Met / f.decided())
	}
	f.Median, f.Worst = medianAndWorst(times)
	return f
}

// decided counts the rows that have met or missed the objective.
func (f Figures) decided() int { return f.Met + f.Late + f.Overdue }

// ratedClusters counts the clusters of ClusterPercent. Deleting a cluster does not undo its miss.
func (f Figures) ratedClusters() int { return f.Clusters + f.GoneWithMiss }
