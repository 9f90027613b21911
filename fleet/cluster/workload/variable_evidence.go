// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"fmt"
	"hash/crc32"
	"maps"
	"slices"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Cluster API accepts a new value of the variable amiID even if the ClusterClass ignores it. The version stays the same, so the cluster
// would look upgraded although no machine has the new image. This file decides whether each changed variable has had an effect.
//
// A node group whose templates have the new value is verified once its earlier machines are replaced. One that keeps the previous value is
// not, even if its templates have new names. If they have neither, the class may derive the image, so new templates count as the effect.

// LacksValues reports whether the templates of the node group are not known to have the variables that Windlass has written.
func (o NodeGroup) LacksValues() bool { return o.UnappliedVariable != "" || o.ValuesUnread }

// applyVariableRecord marks the machines from before a change of variables as outdated, and the node groups that lack those values.
func (w *ClusterState) applyVariableRecord() {
	r := w.variableRecord()
	if len(r) == 0 {
		return
	}
	for i, g := range w.Groups {
		w.Groups[i].UnappliedVariable, w.Groups[i].KeptValue = w.unappliedVariable(r, g)
		w.Groups[i].ValuesUnread = len(w.changedValues(r, g)) > 0 && w.findings(r, g) == nil
		for j, m := range w.Machines {
			if r.outdates(g, m) {
				w.Machines[j].SpecUpToDate = capi.False
			}
		}
	}
}

// changedValues returns the current values of the recorded fields of a node group, where they differ from the previous ones.
func (w *ClusterState) changedValues(r variableRecord, g NodeGroup) map[string]string {
	values := map[string]string{}
	for field, previous := range r[g.ID()].Values {
		if now := w.effective(g, field); now.Name != "" && now.Value != previous {
			values[field] = now.Value
		}
	}
	return values
}

func (w *ClusterState) searchID(r variableRecord, g NodeGroup) string {
	return fmt.Sprintf("%08x", crc32.ChecksumIEEE(fmt.Appendln(nil, g.templateNames(), g.ConfigHash, w.changedValues(r, g))))
}

// findings returns what is recorded for the current templates and values of a node group, or nil.
func (w *ClusterState) findings(r variableRecord, g NodeGroup) map[string]Finding {
	if previous := r[g.ID()]; previous.FoundIn == w.searchID(r, g) {
		return previous.Found
	}
	return nil
}

// uses reports whether a node group has the new value of a field, or has been changed in a way that replaces its machines.
func (w *ClusterState) uses(r variableRecord, g NodeGroup, field string) bool {
	if found := w.findings(r, g)[field]; found == HasNew || found == HasPrevious {
		return found == HasNew
	}
	stays := func(m capi.Machine) bool { return r[g.ID()].includes(m) && m.SpecUpToDate == capi.True }
	return r.rotated(g) || r.reconfigured(g) && !slices.ContainsFunc(w.allMachinesOf(g), stays)
}

// unappliedVariable returns a changed field that has had no effect on a node group, with its previous value if the templates still have
// that. Otherwise a variable of the Cluster may be meant for other groups, such as the workers; an override is not.
func (w *ClusterState) unappliedVariable(r variableRecord, g NodeGroup) (field, kept string) {
	for _, field := range slices.Sorted(maps.Keys(w.changedValues(r, g))) {
		mayUse := func(o NodeGroup) bool {
			_, changed := r[o.ID()].Values[field]
			return changed && (w.uses(r, o, field) || !o.Deleting && w.awaitsVersion(o))
		}
		switch {
		case w.findings(r, g)[field] == HasPrevious:
			return field, r[g.ID()].Values[field]
		case mayUse(g):
		case w.effective(g, field).Pool != "", !slices.ContainsFunc(w.Groups, mayUse):
			return field, ""
		}
	}
	return "", ""
}

// IgnoredVariables returns the changed fields, sorted, if no template has changed with any of them or contains a previous value.
func (w *ClusterState) IgnoredVariables() (fields []string) {
	r := w.variableRecord()
	for _, g := range w.Groups {
		if g.Deleting { // Its templates are not searched.
			continue
		}
		for field := range w.changedValues(r, g) {
			if w.findings(r, g)[field] != HasNeither || w.uses(r, g, field) {
				return nil
			}
			fields = append(fields, field)
		}
	}
	slices.Sort(fields)
	return slices.Compact(fields)
}

// awaitsVersion reports whether a node group or one of its machines lacks the version of spec.topology.
func (w *ClusterState) awaitsVersion(g NodeGroup) bool {
	return !w.HasTopology(g) || slices.ContainsFunc(w.Machines, func(m capi.Machine) bool { return g.Owns(m) && !g.HasVersion(m) })
}

// GroupsToSearch returns the node groups whose templates Cluster API has generated from changed variables, and that have no findings yet.
func (w *ClusterState) GroupsToSearch() (all []NodeGroup) {
	for _, g := range w.Groups {
		if g.ValuesUnread && !g.Deleting && w.HasTopology(g) && !w.Cluster.Topology.Pending() && !w.Cluster.IsPaused() {
			all = append(all, g)
		}
	}
	return all
}

// RecordFindings returns the value of PreviousVariablesKey with the findings in the configs of GroupsToSearch, which are given by their IDs.
func (w *ClusterState) RecordFindings(configs map[string]Config) string {
	r := w.variableRecord()
	for _, g := range w.GroupsToSearch() {
		previous := r[g.ID()]
		previous.Found, previous.FoundIn = map[string]Finding{}, w.searchID(r, g)
		for field, value := range w.changedValues(r, g) {
			found, _ := configs[g.ID()].Find([]string{previous.Values[field]}, []string{value})
			if found == HasPrevious && w.hasImageVariable(g, previous.Values[field]) {
				found, _ = configs[g.ID()].Find(nil, []string{value})
			}
			previous.Found[field] = found
		}
		r[g.ID()] = previous
	}
	return r.String()
}

// hasImageVariable reports whether a value can come from another image variable of a node group, such as one for the control plane alone.
func (w *ClusterState) hasImageVariable(g NodeGroup, value string) bool {
	for _, v := range w.Cluster.Variables {
		for path := range v.Strings {
			if field := (fleetv1.VariableRef{Name: v.Name, Path: path}).Field(); capi.NamesImage(field) && w.effective(g, field).Value == value {
				return true
			}
		}
	}
	return false
}
