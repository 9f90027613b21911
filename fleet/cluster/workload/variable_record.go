// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"encoding/json"
	"maps"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// No Machine reports its node image, and the hub may not read ClusterClasses. The evidence for a variable is what the templates of a node
// group contain, and that its machines from before the write are replaced or updated. The state before the write is recorded in the same
// request, and the findings in the templates are added later, so that the inventory and later rollouts have both.

const (
	// PreviousVariablesKey holds the values, templates and newest machines that node groups had before variables were changed, until those machines are replaced.
	// +windlass:annotation=Windlass;Cluster
	PreviousVariablesKey = "windlass.dev/previous-variables"
)

// variableRecord is the value of PreviousVariablesKey, by the ID of the node group.
type variableRecord map[string]groupRecord

// groupRecord is the state of a node group before a write.
type groupRecord struct {
	// Values are the previous values, by field.
	Values map[string]string `json:"values,omitempty"`
	// Template and Bootstrap name the templates that were generated from those values.
	Template  string `json:"template"`
	Bootstrap string `json:"bootstrap,omitempty"`
	// Newest is when its newest machine was created, and Machines names some of those that were created in that second.
	Newest   time.Time `json:"newest,omitzero"`
	Machines []string  `json:"machines,omitempty"`
	// UpToDate is the last time at which one of these machines was created or became up to date.
	UpToDate time.Time `json:"upToDate,omitzero"`
	// Config is the NodeGroup.ConfigHash of a control plane. It is nil in the records of earlier releases.
	Config *string `json:"config,omitempty"`
	// Found has a finding for each changed field, and FoundIn identifies the templates and values for which they hold.
	Found   map[string]Finding `json:"found,omitempty"`
	FoundIn string             `json:"foundIn,omitempty"`
}

// includes reports whether a machine is from before the write, and no extension of Cluster API has updated it in place since.
func (r groupRecord) includes(m capi.Machine) bool {
	if !r.UpToDate.IsZero() && m.SpecUpToDate == capi.True && m.UpToDateSince.After(r.UpToDate) {
		return false
	}
	return m.Created.Before(r.Newest) || m.Created.Equal(r.Newest) && slices.Contains(r.Machines, m.Name)
}

// rotated reports whether a recorded node group has got another template since.
func (r variableRecord) rotated(g NodeGroup) bool {
	previous, found := r[g.ID()]
	return found && (previous.Template != g.Template.Name || previous.Bootstrap != g.Bootstrap)
}

// reconfigured reports whether the spec of a recorded control plane describes other machines since.
func (r variableRecord) reconfigured(g NodeGroup) bool {
	previous := r[g.ID()].Config
	return previous != nil && *previous != g.ConfigHash
}

// outdates reports whether a machine must be replaced or updated for the write. Its own condition lags or is missing. Not every change
// of a control plane's spec concerns its machines, though.
func (r variableRecord) outdates(g NodeGroup, m capi.Machine) bool {
	reconfigured := r.reconfigured(g) && m.SpecUpToDate != capi.True
	return g.Owns(m) && r[g.ID()].includes(m) && (r.rotated(g) || reconfigured)
}

func (r variableRecord) String() string {
	text, _ := json.Marshal(r) //nolint:errchkjson // the times were read from JSON
	return string(text)
}

func (w *ClusterState) variableRecord() variableRecord {
	text := w.Cluster.Annotations[PreviousVariablesKey]
	if text == "" {
		return nil
	}
	var r variableRecord
	_ = json.Unmarshal([]byte(text), &r) // An invalid record counts as one that was removed.
	return r
}

// PreviousValues returns status.previousValues of the WorkloadCluster. It omits the variables that are not registered.
func (w *ClusterState) PreviousValues() (all []string) {
	for _, g := range w.variableRecord() {
		for field, value := range g.Values {
			pair := field + "=" + value
			if slices.Contains(w.RegisteredVariables, field) && fleetv1.IsPlainName(value) && len(pair) <= fleetv1.MaxText {
				all = append(all, pair)
			}
		}
	}
	slices.Sort(all)
	all = slices.Compact(all)
	return all[:min(len(all), fleetv1.MaxVariables)]
}

// RecordVariables returns the value of PreviousVariablesKey to write together with changes.
func (w *ClusterState) RecordVariables(changes []fleetv1.VariableChange) string {
	if len(changes) == 0 {
		return w.Cluster.Annotations[PreviousVariablesKey]
	}
	earlier, next := w.variableRecord(), variableRecord{}
	for _, g := range w.Groups {
		switch previous, recorded := earlier[g.ID()]; {
		case len(w.changesOf(g, changes)) > 0:
			r := w.recordGroup(g, w.previousValues(earlier, g, changes))
			if maps.Equal(r.Values, previous.Values) {
				// The findings hold until the changes arrive. Before a commit, the hub would otherwise remove and add them for ever.
				r.Found = previous.Found
				r.FoundIn = previous.FoundIn
			}
			next[g.ID()] = r
		case recorded && slices.ContainsFunc(w.Groups, NodeGroup.LacksValues): // The earlier write is not verified yet.
			next[g.ID()] = previous
		case earlier.rotated(g), earlier.reconfigured(g): // Its machines may still have to be replaced.
			previous.Values, previous.Found, previous.FoundIn = nil, nil, ""
			next[g.ID()] = previous
		}
	}
	return next.String()
}

// previousValues returns the values that the templates of a node group have. If an earlier write has not reached them, these are the values
// from before that write, so going back to them needs no new template.
func (w *ClusterState) previousValues(earlier variableRecord, g NodeGroup, changes []fleetv1.VariableChange) map[string]string {
	values := map[string]string{}
	for _, c := range w.changesOf(g, changes) {
		values[c.Field()] = c.From
	}
	for field, value := range earlier[g.ID()].Values {
		if _, again := values[field]; (again || g.ValuesUnread) && !w.uses(earlier, g, field) || field == g.UnappliedVariable {
			values[field] = value
		}
	}
	return values
}

func (w *ClusterState) recordGroup(g NodeGroup, values map[string]string) groupRecord {
	const maxNames = 10
	r := groupRecord{Values: values, Template: g.Template.Name, Bootstrap: g.Bootstrap}
	if g.ControlPlane {
		r.Config = &g.ConfigHash
	}
	for _, m := range w.allMachinesOf(g) {
		r.UpToDate = policy.Later(r.UpToDate, policy.Later(m.Created, m.UpToDateSince)).UTC()
		if m.Created.After(r.Newest) {
			r.Newest, r.Machines = m.Created.UTC(), nil
		}
		if m.Created.Equal(r.Newest) && len(r.Machines) < maxNames {
			r.Machines = append(r.Machines, m.Name)
		}
	}
	return r
}

// allMachinesOf includes the machines of a control plane without Nodes.
func (w *ClusterState) allMachinesOf(g NodeGroup) []capi.Machine {
	if g.Hosted() {
		return g.Summary.Machines
	}
	return w.MachinesOf(g)
}

// HasPreviousMachines reports whether a node group still has machines to replace for the variables that Windlass has written.
func (w *ClusterState) HasPreviousMachines(g NodeGroup) bool {
	r := w.variableRecord()
	return len(r) > 0 && slices.ContainsFunc(w.allMachinesOf(g), func(m capi.Machine) bool { return r.outdates(g, m) })
}

// VariableRecordIsObsolete reports whether the Cluster has PreviousVariablesKey although its variables have reached all machines.
func (w *ClusterState) VariableRecordIsObsolete() bool {
	if _, has := w.Cluster.Annotations[PreviousVariablesKey]; !has || w.Cluster.IsPaused() || !w.TopologyApplied() || w.awaitsCommit() {
		return false
	}
	return !slices.ContainsFunc(w.Groups, func(g NodeGroup) bool {
		return !g.Deleting && (g.LacksValues() || w.awaitsVersion(g) || w.HasPreviousMachines(g))
	})
}
