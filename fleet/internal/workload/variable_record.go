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
)

// No Machine reports its node image, and the hub may not read ClusterClasses. The evidence for a variable is that Cluster API gives a
// node group a template with a new name, and that the machines from before the write are gone. The state before the write is recorded in
// the same request, so that the inventory and later rollouts have it too.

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
}

func (r groupRecord) includes(m capi.Machine) bool {
	return m.Created.Before(r.Newest) || m.Created.Equal(r.Newest) && slices.Contains(r.Machines, m.Name)
}

// rotated reports whether a recorded node group has got another template since.
func (r variableRecord) rotated(g NodeGroup) bool {
	was, found := r[g.ID()]
	return found && (was.Template != g.Template.Name || was.Bootstrap != g.Bootstrap)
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

// applyVariableRecord marks the machines of a previous template as outdated, since their own condition lags or is missing, and sets
// NodeGroup.UnappliedVariable.
func (w *ClusterState) applyVariableRecord() {
	r := w.variableRecord()
	if len(r) == 0 {
		return
	}
	for i, g := range w.Owners {
		was := r[g.ID()]
		if !r.rotated(g) {
			w.Owners[i].UnappliedVariable = w.unappliedVariable(r, g)
			continue
		}
		for j, m := range w.Machines {
			if g.Owns(m) && was.includes(m) {
				w.Machines[j].SpecUpToDate = capi.False
			}
		}
	}
}

// unappliedVariable returns a changed field that has had no effect on a node group with its previous templates. A variable of the Cluster
// may be meant for other groups, such as the workers; an override is not.
func (w *ClusterState) unappliedVariable(r variableRecord, g NodeGroup) string {
	previous := r[g.ID()].Values
	for _, field := range slices.Sorted(maps.Keys(previous)) {
		mayUse := func(o NodeGroup) bool {
			_, changed := r[o.ID()].Values[field]
			return changed && (r.rotated(o) || !o.Deleting && w.awaitsVersion(o))
		}
		now := w.effective(g, field)
		if now.Name != "" && now.Value != previous[field] && !mayUse(g) && (now.Pool != "" || !slices.ContainsFunc(w.Owners, mayUse)) {
			return field
		}
	}
	return ""
}

// awaitsVersion reports whether a node group or one of its machines lacks the version of spec.topology.
func (w *ClusterState) awaitsVersion(g NodeGroup) bool {
	return !w.HasTopology(g) || slices.ContainsFunc(w.Machines, func(m capi.Machine) bool { return g.Owns(m) && !g.HasVersion(m) })
}

// RecordVariables returns the value of PreviousVariablesKey to write together with changes.
func (w *ClusterState) RecordVariables(changes []fleetv1.VariableChange) string {
	if len(changes) == 0 {
		return w.Cluster.Annotations[PreviousVariablesKey]
	}
	earlier, next := w.variableRecord(), variableRecord{}
	for _, g := range w.Owners {
		if values := w.previousValues(earlier, g, changes); len(values) > 0 {
			next[g.ID()] = w.recordGroup(g, values)
		} else if was := earlier[g.ID()]; earlier.rotated(g) { // Its machines may still have to be replaced.
			was.Values = nil
			next[g.ID()] = was
		}
	}
	text, _ := json.Marshal(next) //nolint:errchkjson // the times were read from JSON
	return string(text)
}

// previousValues returns the values that the templates of a node group have. If an earlier write has not reached them, these are the values
// from before that write, so going back to them needs no new template.
func (w *ClusterState) previousValues(earlier variableRecord, g NodeGroup, changes []fleetv1.VariableChange) map[string]string {
	values := map[string]string{}
	for _, c := range w.changesOf(g, changes) {
		values[c.Field()] = c.From
	}
	for field, value := range earlier[g.ID()].Values {
		if _, again := values[field]; again && !earlier.rotated(g) || field == g.UnappliedVariable {
			values[field] = value
		}
	}
	return values
}

func (w *ClusterState) recordGroup(g NodeGroup, values map[string]string) groupRecord {
	const maxNames = 10
	r := groupRecord{Values: values, Template: g.Template.Name, Bootstrap: g.Bootstrap}
	for _, m := range w.allMachinesOf(g) {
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
	return r.rotated(g) && slices.ContainsFunc(w.allMachinesOf(g), r[g.ID()].includes)
}

// VariableRecordIsObsolete reports whether the Cluster has PreviousVariablesKey although its variables have reached all machines.
func (w *ClusterState) VariableRecordIsObsolete() bool {
	if _, has := w.Cluster.Annotations[PreviousVariablesKey]; !has || w.Cluster.IsPaused() || !w.TopologyApplied() || w.awaitsCommit() {
		return false
	}
	return !slices.ContainsFunc(w.Owners, func(g NodeGroup) bool {
		return !g.Deleting && (g.UnappliedVariable != "" || w.awaitsVersion(g) || w.HasPreviousMachines(g))
	})
}
