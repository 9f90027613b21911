// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"cmp"
	"maps"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/policy/release"
)

// The Healthy condition of a cluster is about its machines. This file adds the faults that its policy has seen, as by a failing check.

// Incident is a fault that a cluster has had since an upgrade.
type Incident struct {
	// Namespace contains Policy on the hub, and Cluster is a path.
	Namespace string `json:"namespace"`
	Policy    string `json:"policy"`
	Cluster   string `json:"cluster"`
	// Artifact is the version and the values that the cluster got.
	Artifact string `json:"artifact"`
	// Broken is false once the fault has ended, and for a failed upgrade that has left none.
	Broken bool `json:"broken"`
	// Why has the state of the incident as its reason. Its message has the fault, and what happens next.
	Why *advice.Why `json:"why"`
	// Outlook is only what happens next. It has times in RFC 3339.
	Outlook string `json:"-"`

	fault, upgrade string
}

// addIncidents finds the clusters that are broken, or whose fault still delays a release.
func (f *Fleet) addIncidents() {
	for _, p := range f.State.Policies {
		f.Incidents = append(f.Incidents, f.incidentsOf(p)...)
	}
	slices.SortStableFunc(f.Incidents, func(a, b Incident) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Cluster, b.Cluster))
	})
	for i, x := range f.Incidents {
		c := f.Cluster(x.Namespace, x.Cluster)
		if c == nil {
			continue
		}
		if c.Incident == nil || !c.Incident.Broken { // Two policies may each have one.
			c.Incident = &f.Incidents[i]
		}
	}
}

func (f *Fleet) incidentsOf(p *fleetv1.RolloutPolicy) (all []Incident) {
	stored := model.Incidents(p)
	byCluster := f.shownIncidents(p, stored)
	if len(byCluster) == 0 && len(stored) < release.MaxIncidents {
		return nil
	}
	coming := map[string]*fleetv1.RolloutRollback{}
	for _, spec := range f.State.Series(p).ComingRollbacks() {
		coming[spec.Rollback.Upgrade] = spec.Rollback
	}
	for _, incident := range byCluster {
		if coming[incident.Upgrade] == nil && f.isSettled(p, incident) {
			continue
		}
		outlook, until := f.outlook(p, incident, coming[incident.Upgrade])
		why := &advice.Why{Reason: string(incident.State), Message: incident.Message + "; " + outlook, Since: &metav1.Time{Time: incident.BrokeAt}}
		if !incident.IsBroken() {
			why.Message = outlook + "; the fault was: " + incident.Message
		}
		if incident.OwnFault {
			why.Reason = StateOwnFault
		}
		if incident.RequiresAction {
			why.Until = fleetv1.UntilAct
		} else if until.After(f.Time) {
			why.Until = until.UTC().Format(time.RFC3339)
		}
		all = append(all, Incident{
			Namespace: p.Namespace, Cluster: incident.Cluster, Policy: p.Name, Artifact: incident.Artifact, Broken: f.breaks(p, incident), Why: why,
			Outlook: outlook, fault: incident.Message, upgrade: incident.Upgrade,
		})
	}
	if len(stored) < release.MaxIncidents {
		return all
	}
	return append(all, f.unlistedFaults(p, byCluster)...)
}

// isSettled reports whether a cluster has reached the target after its upgrade failed, for example by hand, and no other cluster
// depends on that result. Its incident stays open until another attempt, which it does not need.
func (f *Fleet) isSettled(p *fleetv1.RolloutPolicy, incident release.Incident) bool {
	cu := model.ByName(f.State.UpgradesOf(p.Namespace, incident.Cluster))[incident.Upgrade]
	if cu == nil || incident.Witness || incident.RequiresAction || f.breaks(p, incident) {
		return false
	}
	ro := f.State.Rollout(p.Namespace, cu.Spec.Rollout.Name)
	return ro != nil && ro.Status.EndedAt != nil && f.State.Recovered(ro, cu)
}

// shownIncidents returns the incident that says most about each cluster.
func (f *Fleet) shownIncidents(p *fleetv1.RolloutPolicy, stored []release.Incident) map[string]release.Incident {
	byCluster := map[string]release.Incident{}
	for _, incident := range stored {
		switch hasFault := release.Incident.IsBroken(byCluster[incident.Cluster]); {
		case hasFault && incident.IsOnlyReported(): // The other incident says more.
		case incident.IsBroken(), incident.IsOpen() && !hasFault && !f.State.Series(p).HasFailed(incident.Artifact):
			byCluster[incident.Cluster] = incident
		}
	}
	return byCluster
}

// unlistedFaults returns the clusters whose checks fail, and for which the status of a policy has no room.
func (f *Fleet) unlistedFaults(p *fleetv1.RolloutPolicy, listed map[string]release.Incident) []Incident {
	upgrades, found := model.ByName(f.State.In(p.Namespace).ClusterUpgrades), map[string]Incident{}
	for _, run := range f.State.CheckRuns {
		cu := upgrades[run.Spec.ClusterUpgrade]
		observes := run.Spec.Observes && !run.Spec.Stopped && run.Namespace == p.Namespace && run.Labels[model.PolicyLabel] == p.Name
		if cu == nil || !observes || run.Status.Result != fleetv1.CheckFailed {
			continue
		}
		if _, isListed := listed[cu.Path()]; !isListed {
			why := &advice.Why{Reason: string(release.IncidentBroken), Message: model.RunState(run, cu.Path()).String(), Since: run.Status.Since}
			found[cu.Path()] = Incident{Namespace: p.Namespace, Cluster: cu.Path(), Policy: p.Name, Artifact: cu.Spec.Artifact, Broken: true, Why: why, fault: why.Message}
		}
	}
	return slices.Collect(maps.Values(found))
}

// StateOwnFault replaces the state of an incident whose fault no release explains.
const StateOwnFault = "OwnFault"

// breaks reports whether the fault of an incident still exists.
func (f *Fleet) breaks(p *fleetv1.RolloutPolicy, incident release.Incident) bool {
	cu := model.ByName(f.State.UpgradesOf(p.Namespace, incident.Cluster))[incident.Upgrade]
	if cu == nil {
		return model.Breaks(incident, nil, nil, nil)
	}
	return model.Breaks(incident, f.State.Rollout(p.Namespace, cu.Spec.Rollout.Name), cu, f.State.ClusterOf(cu))
}
