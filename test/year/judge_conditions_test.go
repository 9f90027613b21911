// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"path"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/client-go/tools/events"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/notify"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy/version"
	"github.com/windlass-dev/windlass/test/virtual"
)

// judgeConditions compares what kubectl shows of each policy with the nodes, and with windlass status and windlass clusters.
func (j *viewJudge) judgeConditions(rows []clusterRow) {
	actions := &notify.RequiredActions{Hub: j.Operator(), Writer: j.Operator(), Events: &events.FakeRecorder{}, Clock: j.Clock}
	for range 2 { // An action counts from its second poll.
		if err := actions.Poll(j.t.Context()); err != nil {
			j.fail("polling the required actions: %v", err)
		}
	}
	var report struct{ Required []advice.Item }
	j.decode(&report, "status")
	for _, p := range virtual.List[*fleetv1.RolloutPolicy](j.Env) {
		if meta.FindStatusCondition(p.Status.Conditions, fleetv1.ReconcilingCondition) != nil {
			j.object("policy %s has the condition Reconciling", p.Name)
		}
		j.judgeStalled(p, report.Required, rows)
		if !p.HasPatchPolicies() {
			j.judgeUpToDate(p, slices.DeleteFunc(slices.Clone(rows), func(row clusterRow) bool {
				return !slices.Contains(j.existing(p.Name), j.cluster(path.Base(row.Cluster)))
			}))
		}
	}
}

func (j *viewJudge) judgeStalled(p *fleetv1.RolloutPolicy, required []advice.Item, rows []clusterRow) {
	own := slices.DeleteFunc(slices.Clone(required), func(item advice.Item) bool { return !item.Affects(p) })
	isBroken := func(cause advice.Cause) bool {
		return slices.ContainsFunc(rows, func(row clusterRow) bool { return row.Cluster == cause.Cluster && row.Health == status.Broken })
	}
	want := slices.ContainsFunc(own, func(item advice.Item) bool {
		isHalted := func(ro *fleetv1.Rollout) bool {
			return ro.Name == item.Name && ro.Status.Phase == fleetv1.RolloutHalted
		}
		return slices.ContainsFunc(item.Causes, isBroken) || slices.ContainsFunc(virtual.List[*fleetv1.Rollout](j.Env), isHalted)
	})
	if got := meta.IsStatusConditionTrue(p.Status.Conditions, fleetv1.StalledCondition); got != want || (p.Status.ActionRequired != nil) != (len(own) > 0) {
		j.object("policy %s has Stalled %t and the action %+v, but windlass status lists %+v", p.Name, got, p.Status.ActionRequired, own)
	}
	if want {
		j.seenConditions[fleetv1.StalledCondition]++
	}
}

func (j *viewJudge) judgeUpToDate(p *fleetv1.RolloutPolicy, rows []clusterRow) {
	want, oldest := true, ""
	for _, row := range rows {
		want = want && row.BehindSince.IsZero() && row.Blocked == ""
		if oldest == "" || version.Newer(oldest, row.Version) {
			oldest = row.Version
		}
	}
	c := meta.FindStatusCondition(p.Status.Conditions, fleetv1.UpToDateCondition)
	if got := meta.IsStatusConditionTrue(p.Status.Conditions, fleetv1.UpToDateCondition); got != want || p.Status.OldestVersion != oldest {
		j.object("policy %s has %+v and the oldest version %s, but windlass clusters has up to date %t and %s", p.Name, c, p.Status.OldestVersion, want, oldest)
	}
	j.seenConditions[fleetv1.UpToDateCondition+"="+string(c.Status)]++
}
