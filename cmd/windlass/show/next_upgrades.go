// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"cmp"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/next"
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
func (r *Report) AddNextUpgrades(s *hubstate.State) {
	if r.Hub.Problem() != "" {
		return
	}
	finder, x := next.NewFinder(s, r.Time.Time), &index{State: s, policy: r.Policy}
	selected := map[*fleetv1.WorkloadCluster]bool{}
	for _, wc := range x.selected() {
		selected[wc] = true
	}
	for _, wc := range s.WorkloadClusters {
		switch u := finder.Of(wc); {
		case u == nil:
		case selected[wc], u.Policy == r.Policy:
			r.NextUpgrades = append(r.NextUpgrades, *NextUpgradeOf(s, u, r.Time.Time))
		}
	}
	slices.SortFunc(r.NextUpgrades, func(a, b NextUpgrade) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Cluster, b.Cluster))
	})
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
