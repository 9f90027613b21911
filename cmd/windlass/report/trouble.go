// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"fmt"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Trouble is a kind of problem that --fail-on looks for.
type Trouble string

// The kinds of problems.
const (
	// Halted: a rollout is Halted.
	Halted Trouble = "halted"
	// Failed: a cluster of a rollout failed, and is not healthy at the target.
	Failed Trouble = "failed"
	// Stalled: something waits for a person.
	Stalled Trouble = "stalled"
	// Unreachable: a management cluster does not answer, or has not yet.
	Unreachable Trouble = "unreachable"
)

// Troubles lists every kind.
func Troubles() []Trouble { return []Trouble{Halted, Failed, Stalled, Unreachable} }

// ParseTrouble reads a kind; the error lists all of them.
func ParseTrouble(text string) (Trouble, error) {
	var names []string
	for _, t := range Troubles() {
		if string(t) == text {
			return t, nil
		}
		names = append(names, string(t))
	}
	return "", fmt.Errorf("%q is not known; use one of %s", text, strings.Join(names, ", "))
}

// Find lists the problems of one kind in a report, one line each, in the order of the report.
func (r Report) Find(t Trouble) []string {
	var found []string
	put := func(of Trouble, is bool, what string, why *Why) {
		if of == t && is {
			found = append(found, strings.TrimSuffix(what+": "+why.line(), ": "))
		}
	}
	stalled := func(why *Why) bool { return why.own() != nil && why.Until == fleetv1.UntilAct }
	for _, mc := range r.ManagementClusters {
		put(Unreachable, mc.Reachable != "True", "management cluster "+r.name(mc.Namespace, mc.Name), mc.Why)
	}
	for _, ro := range r.Rollouts {
		name := "rollout " + r.name(ro.Namespace, ro.Name)
		put(Halted, ro.Phase == string(fleetv1.RolloutHalted), name, ro.Why)
		put(Stalled, stalled(ro.Why), name, ro.Why)
		for _, w := range ro.Waves {
			for _, c := range w.Clusters {
				put(Failed, c.failed(), "cluster "+r.name(c.Namespace, c.Name), c.Why)
				put(Stalled, stalled(c.Why) && !c.settled(), "cluster "+r.name(c.Namespace, c.Name), c.Why)
			}
		}
	}
	for _, h := range r.Holds {
		put(Stalled, true, "cluster "+r.name(h.Namespace, h.Cluster), &Why{Reason: "Held", Message: h.Describe()})
	}
	return found
}

// failed reports whether a cluster failed and is still there as its upgrade left it.
func (c Cluster) failed() bool { return c.Phase == string(fleetv1.UpgradeFailed) && !c.settled() }

// settled reports whether nothing is left to do for a cluster, whatever became of its upgrade.
func (c Cluster) settled() bool { return c.AtTarget || c.Deleted }
