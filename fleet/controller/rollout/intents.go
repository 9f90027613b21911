// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"time"

	"k8s.io/apimachinery/pkg/api/equality"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
)

// intents returns the specs that change: those that stop a cluster, and the others. A start is written on the hub
// before anything is written to a management cluster (invariant "Intent before effect").
func intents(h model.Hub, f policy.Fleet, d policy.Decision, now time.Time) (stops, others []desiredSpec) {
	windowEnd, anyTime := windowEnds(f, now), calendarBypasses(f, now)
	held := map[string]*fleetv1.Waiting{}
	for _, hold := range d.Held {
		held[hold.ID] = outcome.Hold(hold.Waiting)
	}
	byName, changed := model.ByName(h.ClusterUpgrades), map[string]bool{}
	behindAtStart, outsideWindow := lagsAtStart(h, d, byName, now), workOutsideWindows(h, f, now)
	starts := &outcome.StartRecorder{Hub: h, Fleet: f, Decision: d, Now: now}
	clusters, inventory := clustersByID(f), model.ByName(h.WorkloadClusters)
	var wants []desiredSpec
	for _, change := range d.Intents {
		changed[change.ID] = true
		cu := byName[change.ID]
		spec := cu.Spec
		spec.Intent, spec.Hold = fleetv1.Intent(change.Intent), held[cu.Name]
		spec.NotAfter = fleetv1.WholeSeconds(change.NotAfter)
		spec.NotAfterFor, spec.NotAfterPool = deadlineFor(h, cu, spec)
		spec.WindowEnd = windowEnd(cu)
		spec.Trial = isTrial(cu, d)
		spec.AnyTime = anyTime(cu, spec.Intent)
		if since, found := behindAtStart[cu.Name]; found {
			spec.BehindAtStart = since
		}
		spec.OutsideWindow = outsideWindow(cu, spec)
		spec.Start = starts.WithIntent(cu, spec)
		spec = model.WithCoverage(spec, cu, inventory[spec.WorkloadCluster.Name], clusters[cu.Name])
		wants = append(wants, desiredSpec{cu, spec})
	}
	for _, cu := range h.ClusterUpgrades {
		if cu.Spec.Rollout.UID != h.Rollout.UID || changed[cu.Name] {
			continue
		}
		spec := cu.Spec
		spec.NotAfterFor, spec.NotAfterPool = deadlineFor(h, cu, spec)
		spec.Hold, spec.WindowEnd = held[cu.Name], windowEnd(cu)
		spec.Trial = isTrial(cu, d)
		spec.AnyTime = anyTime(cu, spec.Intent)
		spec.OutsideWindow = outsideWindow(cu, spec)
		spec.Start = starts.WithoutIntent(cu, spec)
		if c := clusters[cu.Name]; c != nil {
			spec = model.WithLoss(withMembership(spec, c), h.Rollout, cu, c, now)
		}
		if mayDiffer(&spec, &cu.Spec) {
			wants = append(wants, desiredSpec{cu, spec})
		}
	}
	return changedSpecs(wants)
}

// withMembership returns the spec of an upgrade with what its cluster covers, and whether that has left the policy.
func withMembership(spec fleetv1.ClusterUpgradeSpec, c *policy.Cluster) fleetv1.ClusterUpgradeSpec {
	spec.Coverage = string(c.Coverage)
	spec.Unselected = c.Unselected
	return spec
}

// clustersByID returns the clusters of a decision by the name of their upgrade.
func clustersByID(f policy.Fleet) map[string]*policy.Cluster {
	all := make(map[string]*policy.Cluster, len(f.Clusters))
	for i := range f.Clusters {
		all[f.Clusters[i].ID] = &f.Clusters[i]
	}
	return all
}

// changedSpecs drops the specs that are stored already, and separates those that stop a cluster.
func changedSpecs(wants []desiredSpec) (stops, others []desiredSpec) {
	for _, w := range wants {
		switch {
		case equality.Semantic.DeepEqual(w.spec, w.cu.Spec):
		case w.stops():
			stops = append(stops, w)
		default:
			others = append(others, w)
		}
	}
	return stops, others
}

// mayDiffer compares the fields that change without the intent. Most upgrades have no hold, and need no deep comparison.
func mayDiffer(a, b *fleetv1.ClusterUpgradeSpec) bool {
	return a.Trial != b.Trial || a.AnyTime != b.AnyTime || a.Hold != b.Hold || a.NotAfterFor != b.NotAfterFor || a.NotAfterPool != b.NotAfterPool ||
		a.WindowEnd != b.WindowEnd || a.OutsideWindow != b.OutsideWindow || a.Start != b.Start || a.ArtifactLost != b.ArtifactLost ||
		a.Coverage != b.Coverage || a.Unselected != b.Unselected
}

func isTrial(cu *fleetv1.ClusterUpgrade, d policy.Decision) bool {
	if trial, changes := d.TrialChanges[cu.Name]; changes {
		return trial
	}
	return cu.Spec.Trial
}

// deadlineFor returns the role, and the MachinePool if any, for which notAfter is computed: those that start next.
func deadlineFor(h model.Hub, cu *fleetv1.ClusterUpgrade, spec fleetv1.ClusterUpgradeSpec) (role fleetv1.OwnerRole, pool string) {
	if spec.Intent == fleetv1.IntentRun && spec.NotAfter == nil && model.PrecedesMerge(h, cu) {
		return fleetv1.RoleControlPlane, ""
	}
	if spec.NotAfter == nil {
		return "", ""
	}
	if spec.Intent == fleetv1.IntentRun {
		if role, pool = model.NextGroup(h, cu); role != "" {
			return role, pool
		}
	}
	return spec.NotAfterFor, spec.NotAfterPool
}
