// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/next"
)

// A canary that the hub refuses delays each release, and tries none. This file asks the table of findings about a draft, so
// that it can choose a cluster that starts, and name those that do not.

// obstacles are the results for the clusters of one policy.
type obstacles struct {
	// stopped has the paths of the clusters that the hub would not start.
	stopped map[string]bool
	// upgrades are what the policy would give each cluster.
	upgrades []next.Planned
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
	alone := *objects
	alone.Policies = []*fleetv1.RolloutPolicy{p}
	alone = withRepository(alone)
	includeWaiting(p)
	d.obstacles.upgrades = next.Assume(alone, p, objects.WorkloadClusters, d.nextVersion, now)
	d.obstacles.stopped = map[string]bool{}
	in := findings.Input{State: hubstate.New(alone), Now: now, Chosen: alone.Policies, Upgrades: d.obstacles.upgrades}
	for _, f := range findings.Find(in, findings.Draft).With(findings.Refusal) {
		d.obstacles.stopped[f.Object] = true
	}
	for _, wc := range objects.WorkloadClusters {
		d.obstacles.stopped[wc.Path()] = d.obstacles.stopped[wc.Path()] || awaitsConsent(wc)
	}
	return nil
}

// nextVersion is empty if the version of a cluster is unknown. For a snap channel, it is a minor version.
func (d draft) nextVersion(wc *fleetv1.WorkloadCluster) string {
	switch {
	case d.Following == nil:
		return d.fixedVersion()
	case d.Following.InPlace:
		return next.Patch(model.OldestKubelet(wc))
	}
	return next.Patch(next.ClusterVersion(wc))
}

// canStart reports whether nothing is known to keep the policy from upgrading a cluster.
func (d draft) canStart(wc *fleetv1.WorkloadCluster) bool {
	isPaused := meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.PausedCondition)
	mayLackStore := !d.ReplacesMachines() && findings.InstallsFile(wc)
	return !d.obstacles.stopped[wc.Path()] && !unsupported(wc) && !isPaused && !mayLackStore
}

// preferStartable removes the clusters that cannot start, unless that would leave none.
func (d draft) preferStartable(clusters []*fleetv1.WorkloadCluster) []*fleetv1.WorkloadCluster {
	if !slices.ContainsFunc(clusters, d.canStart) {
		return clusters
	}
	return slices.DeleteFunc(slices.Clone(clusters), func(wc *fleetv1.WorkloadCluster) bool { return !d.canStart(wc) })
}
