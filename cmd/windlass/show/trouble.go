// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"fmt"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/status"
)

// Trouble is a kind of problem that --fail-on looks for.
type Trouble string

// The kinds of problems.
const (
	// Halted means that a rollout is Halted.
	Halted Trouble = "halted"
	// Failed means that a cluster of a rollout failed and is not healthy at the target.
	Failed Trouble = "failed"
	// Stalled means that the report lists a required action.
	Stalled Trouble = "stalled"
	// Unreachable means that a management cluster is unreachable or has not been reached yet.
	Unreachable Trouble = "unreachable"
	// Skipped means that a cluster of a rollout was skipped and is not healthy at the target.
	Skipped Trouble = "skipped"
)

// Troubles lists every kind.
func Troubles() []Trouble { return []Trouble{Halted, Failed, Stalled, Unreachable, Skipped} }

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

// Find lists the problems of one kind in a report, one line each, in the order of the report. If the hub is not running, no kind
// of problem can be ruled out.
func (r Report) Find(t Trouble) []string {
	var found []string
	put := func(of Trouble, is bool, what string, why *advice.Why) {
		if of == t && is {
			found = append(found, strings.TrimSuffix(what+": "+reasonLine(why), ": "))
		}
	}
	if r.Hub.Problem() != "" && t != Stalled {
		put(t, true, "the hub is not running", r.Hub.Why)
	}
	for _, n := range r.Required {
		var first *advice.Why
		if len(n.Causes) > 0 {
			first = n.Causes[0].Why
		}
		put(Stalled, true, n.What, first)
	}
	for _, mc := range r.ManagementClusters {
		put(Unreachable, mc.Reachable != "True", "management cluster "+r.name(mc.Namespace, mc.Name), mc.Why)
	}
	for _, ro := range r.Rollouts {
		put(Halted, ro.Phase == string(fleetv1.RolloutHalted), "rollout "+r.name(ro.Namespace, ro.Name), ro.Why)
		for c := range ro.Clusters {
			put(Failed, isLeft(c, status.StageFailed), "cluster "+r.name(c.Namespace, c.Name), c.Why)
			put(Skipped, isLeft(c, status.StageSkipped), "cluster "+r.name(c.Namespace, c.Name), c.Why)
		}
	}
	return found
}

// isLeft reports whether a cluster has failed or was skipped, and has neither reached the target nor been deleted since.
func isLeft(c *status.RolloutCluster, stage status.Stage) bool {
	return c.Stage == stage && !c.Settled()
}
