// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package diagnose

import (
	"fmt"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// obstacles warns of those that make no cluster wait, and of annotations that protect no management cluster.
func (d *Diagnosis) obstacles(in *hubstate.State, now time.Time) {
	var found findings.WarningsByText
	for _, wc := range in.WorkloadClusters {
		cu := nextUpgrade(in, wc)
		u := model.UpgradeOf(wc, in.ManagementCluster(wc.Namespace, wc.Spec.ManagementCluster), cu, now)
		if cu != nil && cu.Spec.Predicted != nil {
			u.Start = fleetv1.Instant(cu.Spec.Predicted.StartAt)
		}
		found.Add(wc.Path(), model.FindObstacles(u).Warnings()...)
		if name := wc.Status.RunsManagementCluster; name != "" && in.ManagementCluster(wc.Namespace, name) == nil {
			found.Add(wc.Path(), fmt.Sprintf("its annotation %s is %q: use the name of a ManagementCluster in namespace %s, such as %s",
				fleetv1.RunsManagementClusterAnnotation, name, wc.Namespace, wc.Spec.ManagementCluster))
		}
	}
	d.Warnings = append(d.Warnings, shorten(found.Lines(), "warnings are about known obstacles")...)
}

// nextReleases warns of what the policies would run into, before a rollout shows it.
func (d *Diagnosis) nextReleases(in *hubstate.State, now time.Time) {
	var found []string
	for _, p := range in.Policies {
		if len(p.Spec.PatchedBy) > 0 { // Its patch policies have the same clusters and calendars.
			continue
		}
		series := in.Series(p)
		unplanned := slices.DeleteFunc(series.Selected(), func(wc *fleetv1.WorkloadCluster) bool { return nextUpgrade(in, wc) != nil })
		found = append(found, findings.Windows(series, in.In(p.Namespace).Calendars, now)...)
		found = append(found, findings.Obstacles(series, unplanned, now)...)
		for _, merge := range findings.Merges(series) {
			found = append(found, "policy "+in.Qualify(p.Namespace, p.Name)+": "+term.Line(merge))
		}
	}
	d.Warnings = append(d.Warnings, advice.EndOfLifeWarnings(in, in.WorkloadClusters, now)...)
	d.Warnings = append(d.Warnings, shorten(append(found, surprises(in, now)...), "warnings are about the next releases")...)
}

// surprises returns the warnings of the next upgrades. windlass status has their commands.
func surprises(in *hubstate.State, now time.Time) []string {
	var found findings.WarningsByText
	finder := next.NewFinder(in, now)
	for _, wc := range in.WorkloadClusters {
		if u := finder.Of(wc); u != nil {
			for _, w := range u.Warnings {
				found.Add(wc.Path(), w.Message)
			}
		}
	}
	return found.Lines()
}

// nextUpgrade returns an upgrade of a cluster that has yet to start, or nil.
func nextUpgrade(in *hubstate.State, wc *fleetv1.WorkloadCluster) *fleetv1.ClusterUpgrade {
	for _, cu := range in.UpgradesOf(wc.Namespace, wc.Path()) {
		ro := in.Rollout(cu.Namespace, cu.Spec.Rollout.Name)
		if ro != nil && ro.Status.EndedAt == nil && cu.Status.StartedAt == nil && !cluster.Final(policy.ClusterPhase(cu.Status.Phase)) {
			return cu
		}
	}
	return nil
}
