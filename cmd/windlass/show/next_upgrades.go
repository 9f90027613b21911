// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/fleet/view/status"
)

// NextUpgrade is the next upgrade of a cluster, with what a user may not expect of it.
type NextUpgrade struct {
	next.Upgrade

	Warnings findings.List `json:"warnings,omitempty"`
}

// NextUpgradeOf returns nil for nil.
func NextUpgradeOf(s *hubstate.State, u *next.Upgrade, now time.Time) *NextUpgrade {
	if u == nil {
		return nil
	}
	in := findings.Input{State: s, Now: now}
	in.AddNext(u)
	return &NextUpgrade{*u, findings.Find(in, findings.NextUpgrade)}
}

// AddNextUpgrades sets NextUpgrades. That can take a simulation for each policy, so a report that is redrawn on each change omits it.
func (r *Report) AddNextUpgrades(fleet *status.Fleet) {
	for _, c := range r.Clusters {
		if u := NextUpgradeOf(fleet.State, fleet.Cluster(c.Namespace, c.Cluster).Next(), r.Time.Time); u != nil {
			r.NextUpgrades = append(r.NextUpgrades, *u)
		}
	}
}

// nextUpgrades prints a row for each cluster that has not started.
func (p *page) nextUpgrades() {
	var rows []term.Row
	for _, u := range p.NextUpgrades {
		if u.Started {
			continue
		}
		earliest := "now"
		if u.NotBefore.IsZero() {
			earliest = none
		} else if u.NotBefore.After(p.Time.Time) {
			earliest = p.instant(u.NotBefore)
		}
		what := u.Release
		if timing := u.Timing(p.Time.Time); timing != "" {
			what += " " + timing
		}
		if len(u.Delays) > 0 {
			what += "; waits for " + u.Waits()
		}
		rows = append(rows, term.Row{Cells: []string{p.name(u.Namespace, u.Cluster), earliest, term.Line(what)}})
	}
	p.table("NEXT UPGRADES", "CLUSTER EARLIEST EXPECTED", rows)
}
