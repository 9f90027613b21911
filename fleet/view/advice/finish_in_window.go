// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"fmt"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// skippedWindows returns an item for a rollout whose clusters let short windows pass for weeks, because finishInWindow waits for a long one.
func (a advisor) skippedWindows(ro *fleetv1.Rollout) []Item {
	waitsForWindow := policy.ReasonIs(waitOf(ro).Reason, policy.ForWindow)
	finishesInWindow := func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.Upgrade.FinishInWindow }
	if !waitsForWindow || !slices.ContainsFunc(a.UpgradesIn(ro), finishesInWindow) {
		return nil
	}
	f := a.Fleet(ro)
	timetable := policy.NewTimetable(f, a.now)
	var causes []Cause
	for i := range f.Clusters {
		if start := timetable.SkipsWindowsUntil(&f.Clusters[i]); !start.IsZero() {
			message := "with upgrade.finishInWindow, it skips all shorter windows until " + start.UTC().Format(time.RFC3339)
			causes = append(causes, Cause{f.Clusters[i].Path, action(policy.ReasonWindowTooShort, message, waitOf(ro).Since)})
		}
	}
	if len(causes) == 0 {
		return nil
	}
	s := a.rolloutSubject(ro)
	what := fmt.Sprintf("rollout %s lets usable windows pass for %s", s.label(), text.Count(len(causes), "cluster"))
	return []Item{s.itemWith(s.offer(nil, lengthenWindows, allowSeveralWindows), policy.ReasonWindowTooShort, what, causes...)}
}

func allowSeveralWindows(s subject) []Step {
	return slices.Concat(
		kubectl("let an upgrade take several windows", "patch", []string{"rolloutpolicy", s.policyName},
			"--type=merge", "-p", `{"spec":{"upgrade":{"finishInWindow":false}}}`),
		applyEditToRollout(s))
}

func lengthenWindows(subject) []Step {
	return kubectl("make the frequent windows long enough for a whole cluster", "edit", []string{"maintenancecalendars"})
}
