// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"errors"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// clusterObstacles are the results of the table of obstacles for one cluster.
type clusterObstacles struct {
	model.Obstacles

	refusals model.Obstacles
	addOns   string
}

// obstacles returns the findings for each cluster of the fleet that has not started. The simulation, which may be nil, has their start times.
func (r *Rollout) obstacles(t *Simulation) []clusterObstacles {
	all, clusters := make([]clusterObstacles, len(r.Fleet.Clusters)), model.ByName(r.Hub.WorkloadClusters)
	for i := range all {
		cu := r.Hub.ClusterUpgrades[i]
		wc := clusters[cu.Spec.WorkloadCluster.Name]
		started := !r.initial[cu.Name].StartedAt.IsZero()
		if wc == nil || cluster.Final(r.Fleet.Clusters[i].Phase) || started {
			continue
		}
		u := model.UpgradeOf(wc, r.Hub.Members[wc.Spec.ManagementCluster], cu, r.At)
		if t != nil {
			u.Start = t.Clusters[i].Began
		}
		all[i] = clusterObstacles{refusals: u.Refusals(), addOns: u.AddOns()}
		if !model.Bypasses(cu, fleetv1.BypassObstacles, r.At) {
			all[i].Obstacles = model.FindObstacles(u)
		}
	}
	return all
}

// awaitObstacles gives clusters the wait that the hub would report.
func (r *Rollout) awaitObstacles(at time.Time) {
	clusters := model.ByName(r.Hub.WorkloadClusters)
	for i, found := range r.obstacles(nil) {
		cu := r.Hub.ClusterUpgrades[i]
		if wait := certainWait(cu, clusters[cu.Spec.WorkloadCluster.Name], found); wait.Reason != "" && model.NotStarted(cu) {
			c := &r.Fleet.Clusters[i]
			c.Phase, c.Reason, c.Message, c.Since, c.RequiresAction = policy.Deferred, wait.Reason, wait.Message, at, true
		}
	}
}

// certainWait returns why the hub would not start a planned upgrade. The reason is empty if it would.
func certainWait(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster, found clusterObstacles) policy.Waiting {
	if certain := found.Certain(); certain != "" {
		return policy.Waiting{Reason: policy.ReasonKnownObstacle, Message: certain}
	}
	if refused := found.refusals.Certain(); refused != "" {
		return policy.Waiting{Reason: policy.ReasonVersionRefused, Message: refused}
	}
	if wc == nil || cu.Spec.Ineligible != nil || cluster.Final(policy.ClusterPhase(cu.Status.Phase)) {
		return policy.Waiting{}
	}
	changes, _ := cu.Spec.ClusterAPI.VariableChanges(wc.Status.Variables) // The planner reports the error.
	if err := model.CheckVariableTypes(wc, changes); err != nil {
		return policy.Waiting{Reason: policy.ReasonVersionRefused, Message: err.Error()}
	}
	return policy.Waiting{}
}

// unreadImage warns of an image field that the inventory lacks. The hub plans such a cluster, and reads its template before it starts.
func unreadImage(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) string {
	if wc == nil || cu.Spec.Ineligible != nil {
		return ""
	}
	if _, err := model.ImageChanges(cu.Spec.ClusterAPI, wc); errors.Is(err, nodeimage.ErrUnread) {
		return "unless the inventory is only incomplete, " + err.Error()
	}
	return ""
}

// overviewOf is Overview with the warnings that need the expected times.
func (r *Rollout) overviewOf(t *Simulation) Overview {
	var found findings.WarningsByText
	hosts, clusters := model.NewHosts(r.Hub.Members), model.ByName(r.Hub.WorkloadClusters)
	for i, obstacles := range r.obstacles(t) {
		cu := r.Hub.ClusterUpgrades[i]
		if wait := certainWait(cu, clusters[cu.Spec.WorkloadCluster.Name], obstacles); wait.Reason != "" {
			found.Add(cu.Path(), "the upgrade waits ("+policy.Phrase(wait.Reason)+"), because "+wait.Message)
		}
		found.Add(cu.Path(), obstacles.Warnings()...)
		found.Add(cu.Path(), obstacles.addOns, unreadImage(cu, clusters[cu.Spec.WorkloadCluster.Name]))
		if role := hosts.Role(clusters[cu.Spec.WorkloadCluster.Name]); role != "" && cu.Spec.Wave == fleetv1.WaveCanaries {
			found.Add(cu.Path(), "this canary runs "+role+", so its failure could stop the upgrades and the repair of other clusters: choose another canary")
		}
	}
	o := r.Overview()
	o.Trials = r.trials(t)
	o.Reviews = r.reviews(t)
	o.Warnings = append(o.Warnings, found.Lines()...)
	return o
}

// upcoming returns the warnings about the next release of the policy that none of its steps has shown.
func (s *Series) upcoming() []string {
	series, planned := s.seriesOf(s.chosen()), map[string]bool{}
	for _, step := range s.steps {
		for _, cu := range step.Hub.ClusterUpgrades {
			if step.Policy == s.chosen() {
				planned[cu.Spec.WorkloadCluster.Name] = true
			}
		}
	}
	others := slices.DeleteFunc(series.Selected(), func(wc *fleetv1.WorkloadCluster) bool { return planned[wc.Name] })
	if isMinorPolicy(s.chosen()) { // It patches nothing.
		others = nil
	}
	found := findings.Obstacles(series, others, s.now)
	if len(planned) == 0 {
		found = append(found, findings.Merges(series)...)
	}
	return append(found, unheldSnaps(s.chosen(), series.Selected())...)
}
