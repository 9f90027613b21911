// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/windlass-dev/windlass/cmd/windlass/diagnose"
	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// A canary that the hub refuses delays each release, and tries none. This file runs the checks of windlass preflight on a draft, so
// that it can choose a cluster that starts, and name those that do not.

// obstacles are the results for the clusters of one policy.
type obstacles struct {
	// stopped has the clusters that the hub would not start.
	stopped map[*fleetv1.WorkloadCluster]bool
	// warnings name them with the cause, and also the clusters that their cloud upgrades.
	warnings []string
}

// findObstacles checks the upgrade to the fixed target of the draft, or else to the next patch of each cluster.
func (d *draft) findObstacles(objects *model.Snapshot, now time.Time) error {
	trial := *d
	trial.Canaries = onlyHosts // They are not chosen yet.
	trial.Catalog = cmp.Or(d.Catalog, "images")
	p, err := trial.parse()
	if err != nil {
		return err
	}
	p.Spec.Clusters = fleetv1.ClusterSelection{All: new(true)}
	includeWaiting(p)
	alone := *objects
	alone.Policies = []*fleetv1.RolloutPolicy{p}
	fleet := diagnose.NewFleet(&alone, now)
	var found findings.WarningsByText
	d.obstacles.stopped = map[*fleetv1.WorkloadCluster]bool{}
	for _, wc := range alone.Series(p).WithoutCalendar() {
		d.obstacles.stopped[wc] = true
		found.Add(wc.Path(), "the hub will not upgrade it, because "+model.WhyNoCalendar(p, objects.Calendars)+". Correct its labels, or add a calendar for it")
	}
	for _, wc := range objects.WorkloadClusters {
		if fleet.To = d.nextVersion(wc); fleet.To == "" {
			continue
		}
		u := fleet.UpgradeBy(p, wc)
		findings := model.Obstacles(diagnose.Obstacles(wc, u).Findings)
		if findings.Certain() != "" || awaitsConsent(wc) {
			d.obstacles.stopped[wc] = true
		}
		if hasOwnWarning(wc) {
			findings = u.Refusals()
		}
		if cause := findings.Certain(); cause != "" {
			found.Add(wc.Path(), "the hub will not upgrade it, because "+cause)
		}
		found.Add(wc.Path(), model.Obstacles(u.CloudWarnings()).Warnings()...)
	}
	d.obstacles.warnings = found.Lines()
	return nil
}

// nextVersion is empty if the version of a cluster is unknown. For a snap channel, it is a minor version.
func (d draft) nextVersion(wc *fleetv1.WorkloadCluster) string {
	switch {
	case d.Following == nil:
		return d.fixedVersion()
	case d.Following.InPlace:
		return findings.NextPatch(model.OldestKubelet(wc))
	}
	return findings.NextPatch(findings.ClusterVersion(wc))
}

// hasOwnWarning reports whether another note of the draft explains why a cluster is not patched.
func hasOwnWarning(wc *fleetv1.WorkloadCluster) bool {
	if model.SupportsInPlace(wc) {
		return wc.Status.ClusterClass != ""
	}
	return hasFixedKubelet(wc)
}

// canStart reports whether nothing is known to keep the policy from upgrading a cluster.
func (d draft) canStart(wc *fleetv1.WorkloadCluster) bool {
	isPaused := meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.PausedCondition)
	mayLackStore := !d.ReplacesMachines() && findings.InstallsFile(wc)
	return !d.obstacles.stopped[wc] && !unsupported(wc) && !isPaused && !mayLackStore
}

// preferStartable removes the clusters that cannot start, unless that would leave none.
func (d draft) preferStartable(clusters []*fleetv1.WorkloadCluster) []*fleetv1.WorkloadCluster {
	if !slices.ContainsFunc(clusters, d.canStart) {
		return clusters
	}
	return slices.DeleteFunc(slices.Clone(clusters), func(wc *fleetv1.WorkloadCluster) bool { return !d.canStart(wc) })
}
