// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
)

// Variable returns a field, such as node.image, in the variable of the Cluster and in each override. Those that have no plain string
// there have an empty value, and are also in unusable.
func (w *ClusterState) Variable(field string) (all []fleetv1.ClusterVariable, unusable []fleetv1.VariableRef) {
	name, path, _ := strings.Cut(field, ".")
	for _, v := range w.Cluster.Variables {
		if v.Name != name {
			continue
		}
		value, found := v.Strings[path]
		ref := fleetv1.VariableRef{Name: name, Path: path, Pool: v.Pool}
		if all = append(all, fleetv1.ClusterVariable{VariableRef: ref, Value: value}); !found {
			unusable = append(unusable, ref)
		}
	}
	return all, unusable
}

// effective returns the variable or override from which a node group takes a field. It is zero if there is none, or if the ClusterClass
// gives the group no machines.
func (w *ClusterState) effective(g NodeGroup, field string) (found fleetv1.ClusterVariable) {
	pool := w.Cluster.Pool(g.Meta).Name
	if g.ControlPlane && g.Template.Name != "" {
		pool = fleetv1.ControlPlanePool
	}
	all, _ := w.Variable(field)
	for _, v := range all { // Overrides come last.
		if pool != "" && (v.Pool == "" || v.Pool == pool) {
			found = v
		}
	}
	return found
}

// VariableFields returns the fields that a target sets, sorted.
func VariableFields(t *fleetv1.ClusterAPITarget) (fields []string) {
	for _, v := range t.VariableList() {
		fields = append(fields, v.Field())
	}
	slices.Sort(fields)
	return slices.Compact(fields)
}

// VariableChanges returns the strings that differ from a target. The error explains why the target cannot be written.
func (w *ClusterState) VariableChanges(t *fleetv1.ClusterAPITarget) ([]fleetv1.VariableChange, error) {
	switch {
	case len(t.VariableList()) == 0, w.Cluster.Class == "" && t.ChangesTemplates():
		return nil, nil
	case w.Cluster.Class == "":
		return nil, errors.New("the Cluster has no ClusterClass, so variables cannot change its node image: set target.clusterAPI.images")
	}
	var current []fleetv1.ClusterVariable
	for _, field := range VariableFields(t) {
		all, unusable := w.Variable(field)
		if len(unusable) > 0 {
			return nil, fmt.Errorf("variable %s is missing, or is neither an integer nor a plain name such as ami-0a1b2c3d: set it in spec.topology of the Cluster, "+
				"where an override replaces the whole variable", unusable[0].Label())
		}
		current = append(current, all...)
	}
	if len(current) > fleetv1.MaxVariables {
		return nil, fmt.Errorf("the target sets %d variables and overrides of the Cluster, and at most %d are supported: remove overrides",
			len(current), fleetv1.MaxVariables)
	}
	changes, err := t.VariableChanges(current)
	for _, c := range changes {
		if !w.Cluster.HasInteger(c.Pool, c.Name, c.Path) {
			continue
		}
		if err := nodeimage.CheckIntegers(c); err != nil {
			return nil, err
		}
	}
	return changes, err
}

// changesOf returns the changes that apply to a node group.
func (w *ClusterState) changesOf(g NodeGroup, changes []fleetv1.VariableChange) []fleetv1.VariableChange {
	return slices.DeleteFunc(slices.Clone(changes), func(c fleetv1.VariableChange) bool {
		return w.effective(g, c.Field()).VariableRef != c.VariableRef
	})
}

// VariableRefusal returns why the variables of a target cannot be written; empty if they can.
func (w *ClusterState) VariableRefusal(t *fleetv1.ClusterAPITarget) string {
	changes, err := w.VariableChanges(t)
	if err != nil {
		return err.Error()
	}
	names := map[string]bool{fleetv1.ControlPlanePool: true}
	for _, p := range w.Cluster.Pools {
		if names[p.Name] && len(changes) > 0 && slices.ContainsFunc(w.Cluster.Variables, func(v capi.Variable) bool { return v.Pool == p.Name }) {
			return "two node groups in spec.topology are named " + p.Name + ", so their overrides cannot be told apart: rename the pool"
		}
		names[p.Name] = true
	}
	return ""
}
