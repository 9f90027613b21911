// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// Preview is a plan with the expected times of each cluster.
type Preview struct {
	Overview `json:",inline"`
	// From is when the rollout would start. EndsAt is the latest expected end of a cluster. Untold counts the clusters without an
	// expected time. Stopped explains why the rollout does not end, if it does not.
	From    time.Time `json:"from"`
	EndsAt  time.Time `json:"endsAt,omitzero"`
	Untold  int       `json:"untold,omitempty"`
	Stopped string    `json:"stopped,omitempty"`
	// Waves are in rollout order.
	Waves []PreviewWave `json:"waves"`
	// AtTarget are the clusters that need no upgrade.
	AtTarget []string `json:"clustersAtTarget,omitempty"`
	// Repositories have the commits for the clusters that Git declares.
	Repositories []Repository `json:"repositories,omitempty"`
}

// PreviewWave is one wave of a plan.
type PreviewWave struct {
	Name string `json:"name"`
	// Begins and Ends are the expected times, absent if unknown.
	Begins time.Time `json:"begins,omitzero"`
	Ends   time.Time `json:"ends,omitzero"`
	// Clusters are in plan order.
	Clusters []PreviewCluster `json:"clusters"`
}

// PreviewCluster is one cluster of a plan.
type PreviewCluster struct {
	Position int         `json:"position"`
	Path     string      `json:"path"`
	Groups   []NodeGroup `json:"owners"`
	// Start and End are the expected times of the upgrade. If they are unknown, Reason is set.
	Start time.Time `json:"start,omitzero"`
	End   time.Time `json:"end,omitzero"`
	// WindowStart and WindowEnd bound the window in which the upgrade starts, in the time zone of its calendar. They are nil if no
	// calendar applies.
	WindowStart *time.Time `json:"windowStart,omitempty"`
	WindowEnd   *time.Time `json:"windowEnd,omitempty"`
	// Windows counts the maintenance windows that it needs.
	Windows int    `json:"windows,omitempty"`
	Reason  string `json:"reason,omitempty"`
	Message string `json:"message,omitempty"`
}

// NodeGroup is a node group of a cluster: its control plane or a pool of workers.
type NodeGroup struct {
	Kind     string            `json:"kind"`
	Name     string            `json:"name"`
	Role     fleetv1.OwnerRole `json:"role"`
	Machines int32             `json:"machines"`
	Target   string            `json:"target"`
	Version  string            `json:"version"`
}

func (r *Rollout) previewOf(t *Simulation) Preview {
	p := Preview{Overview: r.overviewOf(t), From: r.At, Stopped: t.Stopped, AtTarget: r.Plan.AtTarget}
	if t.Stopped == "" && t.Phase == policy.PhaseHalted {
		p.Stopped = "it halts: " + policy.Cause(t.Reason, t.Message)
	}
	recorded, index := model.ByName(r.Hub.WorkloadClusters), make(map[string]int, len(t.Clusters))
	for i, cu := range r.Hub.ClusterUpgrades { // the upgrades, the fleet and the simulation all list clusters in plan order
		index[cu.Spec.WorkloadCluster.Name] = i
	}
	for _, w := range r.Plan.Waves {
		wave := PreviewWave{Name: w.Name}
		for _, placed := range w.Clusters {
			i := index[placed.ID]
			c := r.preview(t.Clusters[i], r.Fleet.Clusters[i].Calendars)
			c.Position = placed.Position
			for _, o := range r.Hub.ClusterUpgrades[i].Spec.Owners {
				machines := nodeGroup(recorded[placed.ID], o).Replicas
				c.Groups = append(c.Groups, NodeGroup{Kind: o.Kind, Name: o.Name, Role: o.Role, Machines: machines, Target: o.Target, Version: o.Version})
			}
			if c.End.IsZero() {
				p.Untold++
			}
			wave.Begins, wave.Ends = policy.Earlier(wave.Begins, c.Start), policy.Later(wave.Ends, c.End)
			wave.Clusters = append(wave.Clusters, c)
		}
		p.EndsAt = policy.Later(p.EndsAt, wave.Ends)
		p.Waves = append(p.Waves, wave)
	}
	return p
}

// preview returns the expected upgrade of a cluster with these calendars.
func (r *Rollout) preview(c simulate.ClusterResult, calendars []string) PreviewCluster {
	row := PreviewCluster{Path: c.Path, Groups: []NodeGroup{}}
	if c.Phase != policy.Succeeded {
		row.Reason, row.Message = cmp.Or(c.Reason, string(cmp.Or(c.Phase, policy.Pending))), c.Message
		return row
	}
	row.Start, row.End, row.Windows = c.Began, c.Ended, c.Windows
	if !c.Window.Start.IsZero() && !c.Window.End.IsZero() {
		zone := model.FirstZone(&r.Fleet, calendars)
		row.WindowStart, row.WindowEnd = new(c.Window.Start.In(zone)), new(c.Window.End.In(zone))
	}
	return row
}
