// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// Values of ${pool} where a variable does not belong to a pool.
const (
	// ControlPlanePool stands for the overrides of the control plane.
	ControlPlanePool = "control-plane"
	// DefaultPool stands for spec.topology.variables, which applies to all node groups without an override.
	DefaultPool = "default"
)

// MaxVariables is the number of strings in variables that are recorded for a cluster.
const MaxVariables = 200

// VariableRef identifies a string in the variables of a Cluster with a ClusterClass.
type VariableRef struct {
	// name of the variable, such as amiID.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=256
	Name string `json:"name"`
	// path of a string or an integer inside an object variable, such as image.name. Default: the whole variable.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Path string `json:"path,omitempty"`
	// pool selects one override: the name of a pool in spec.topology.workers, or control-plane. Default: the variable of the Cluster.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Pool string `json:"pool,omitempty"`
}

// Field returns the name with the path, as in spec.variables of a ManagementCluster.
func (r VariableRef) Field() string { return strings.TrimSuffix(r.Name+"."+r.Path, ".") }

// Label returns the field and its pool for messages.
func (r VariableRef) Label() string {
	if r.Pool == "" {
		return r.Field()
	}
	return r.Field() + " of " + r.Pool
}

// ClusterVariable is a string in the variables of a Cluster.
type ClusterVariable struct {
	VariableRef `json:",inline"`

	// value of the string or integer. In a policy it can contain ${version}, ${version.number}, ${minor}, ${pool} and ${values.NAME}.
	// +required
	// +kubebuilder:validation:MaxLength=253
	Value string `json:"value"`
}

// VariableChange is the change of a string in the variables of a Cluster.
type VariableChange struct {
	VariableRef `json:",inline"`

	// from is the previous value.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	From string `json:"from,omitempty"`
	// to is the new value.
	// +required
	// +kubebuilder:validation:MaxLength=253
	To string `json:"to"`
}

// VariableList returns the variables of a target, which may be nil.
func (t *ClusterAPITarget) VariableList() []ClusterVariable {
	if t == nil {
		return nil
	}
	return t.Variables
}

// VariableChanges compares the variables of a cluster with a target whose version and values are filled in. The error explains why
// the target cannot be applied without leaving an old value, or without erasing a difference between pools.
func (t *ClusterAPITarget) VariableChanges(current []ClusterVariable) (changes []VariableChange, err error) {
	wanted := t.VariableList()
	for _, w := range wanted {
		if w.Pool == "" && !slices.ContainsFunc(current, func(c ClusterVariable) bool { return c.Field() == w.Field() }) {
			return nil, fmt.Errorf("the Cluster has no variable %s that is an integer or a plain name: set it in spec.topology.variables, or correct target.clusterAPI.variables", w.Field())
		}
	}
	for _, c := range current {
		if !slices.ContainsFunc(wanted, func(w ClusterVariable) bool { return w.Field() == c.Field() }) {
			continue
		}
		to, err := newValue(c, current, wanted)
		if err != nil {
			return nil, err
		}
		if to != c.Value {
			changes = append(changes, VariableChange{c.VariableRef, c.Value, to})
		}
	}
	return changes, nil
}

func newValue(c ClusterVariable, current, wanted []ClusterVariable) (string, error) {
	general := VariableRef{Name: c.Name, Path: c.Path}
	own := valueOf(wanted, c.VariableRef)
	pattern := cmp.Or(own, valueOf(wanted, general))
	to := strings.ReplaceAll(pattern, "${pool}", cmp.Or(c.Pool, DefaultPool))
	switch {
	case pattern == "":
		return "", fmt.Errorf("variable %s would keep %q: add an entry without pool to target.clusterAPI.variables", c.Label(), c.Value)
	case !IsPlainName(to):
		return "", fmt.Errorf("variable %s would be %q, which is not a plain name of up to 253 characters, such as ami-0a1b2c3d: a ClusterClass "+
			"may pass it to a shell, so use only ASCII letters, digits and -._:/@+", c.Label(), to)
	case own == "" && to == pattern && !followsCluster(c.Value, valueOf(current, general), to):
		return "", fmt.Errorf("variable %s is %q, unlike that of the Cluster, and both would become %s: put ${pool} into its value in "+
			"target.clusterAPI.variables, or add an entry with pool: %s", c.Label(), c.Value, to, c.Pool)
	}
	return to, nil
}

// followsCluster reports whether an override gets the same value as the Cluster's variable without losing a difference.
func followsCluster(override, general, to string) bool {
	return override == to || SameImageFamily(override, general)
}

func valueOf(all []ClusterVariable, ref VariableRef) string {
	if i := slices.IndexFunc(all, func(v ClusterVariable) bool { return v.VariableRef == ref }); i >= 0 {
		return all[i].Value
	}
	return ""
}
