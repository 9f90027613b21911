// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// The code in images*.go finds the node images of clusters and targets, compares them, and formats them for the CLI and the
// dashboard.

// ImageVariables returns the variables of a cluster that have its node images. Their names count only if the machine templates do not show that.
func ImageVariables(wc *fleetv1.WorkloadCluster) []fleetv1.ClusterVariable {
	candidates, inTemplates := ImageCandidates(wc), explainedImages(wc)
	if len(inTemplates) == 0 {
		return candidates
	}
	found := filter(candidates, func(v fleetv1.ClusterVariable) bool {
		return slices.Contains(inTemplates, v.Value) || HasVersion(wc, v.Value)
	})
	return filter(candidates, func(v fleetv1.ClusterVariable) bool { return HasImage(found, v.Field()) })
}

// explainedImages returns the image of each node group. It returns none unless each is the value of a variable, or follows the version.
func explainedImages(wc *fleetv1.WorkloadCluster) (all []string) {
	values := valuesOf(ImageCandidates(wc))
	for _, group := range model.NodeGroupsOf(wc, policy.ControlPlaneFirst) {
		switch s := group.KubeletSource; {
		case s == nil:
		case s.PrivateLookup, slices.Contains(values, s.Image()):
			all = append(all, s.Image())
		default:
			return nil
		}
	}
	return all
}

// ImageCandidates returns the variables of a cluster that contain its version, are named like an image, or hold the image of a node group.
func ImageCandidates(wc *fleetv1.WorkloadCluster) []fleetv1.ClusterVariable {
	return slices.DeleteFunc(slices.Clone(wc.Status.Variables), func(v fleetv1.ClusterVariable) bool {
		isSource := func(o fleetv1.OwnerStatus) bool {
			return o.KubeletSource != nil && o.KubeletSource.Variable == v.Field()
		}
		named := capi.NamesImage(v.Field()) || slices.ContainsFunc(model.NodeGroupsOf(wc, policy.ControlPlaneFirst), isSource)
		return !fleetv1.IsPlainName(v.Value) || !named && !HasVersion(wc, v.Value)
	})
}

// hiddenVariables returns the variables that the inventory lists as a possible node image without showing any of their values.
func hiddenVariables(wc *fleetv1.WorkloadCluster) []fleetv1.ClusterVariable {
	shown := slices.DeleteFunc(slices.Clone(wc.Status.Variables), func(v fleetv1.ClusterVariable) bool { return v.Value == "" })
	explained := len(explainedImages(wc)) > 0
	return slices.DeleteFunc(slices.Clone(wc.Status.Variables), func(v fleetv1.ClusterVariable) bool {
		onlyNamed := explained && capi.NamesImage(v.Field())
		return onlyNamed || HasImage(shown, v.Field())
	})
}

// HasVersion reports whether a value contains the version number of a cluster.
func HasVersion(wc *fleetv1.WorkloadCluster, value string) bool {
	number, _, _ := strings.Cut(strings.TrimPrefix(next.ClusterVersion(wc), "v"), "+")
	return contains(value, number)
}

// contains reports whether the first occurrence of a part in a value has no digit after it: 1.33.10 does not contain 1.33.1.
func contains(value, part string) bool {
	_, rest, found := strings.Cut(value, part)
	return found && part != "" && rest == strings.TrimLeft(rest, "0123456789")
}

// HasImage reports whether one of the variables has a name and path.
func HasImage(variables []fleetv1.ClusterVariable, field string) bool {
	return slices.ContainsFunc(variables, func(v fleetv1.ClusterVariable) bool { return v.Field() == field })
}

// PlannedImages returns the changes of variables or image fields in an upgrade. From is empty for a variable that the inventory lacks, because it is not registered.
func PlannedImages(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) []fleetv1.VariableChange {
	if wc.Status.ClusterClass == "" {
		return cu.Spec.Variables
	}
	changes, current := slices.Clone(cu.Spec.Variables), slices.Clone(wc.Status.Variables)
	for _, v := range cu.Spec.ClusterAPI.VariableList() {
		if !HasImage(current, v.Field()) {
			current = append(current, fleetv1.ClusterVariable{Name: v.Name, Path: v.Path})
		}
	}
	remaining, _ := cu.Spec.ClusterAPI.VariableChanges(current) // The plan reports a refusal.
	for _, c := range remaining {
		if !slices.ContainsFunc(changes, func(known fleetv1.VariableChange) bool { return known.VariableRef == c.VariableRef }) {
			changes = append(changes, c)
		}
	}
	return changes
}

// UpgradeTarget returns the ClusterClass and the machine templates of an upgrade, with the values of its cluster.
func UpgradeTarget(cu *fleetv1.ClusterUpgrade, of fleetv1.Target) plan.Target {
	of.ClusterAPI = cmp.Or(cu.Spec.ClusterAPI, of.ClusterAPI)
	return model.Target(of)
}

// ApplyImages gives a simulated cluster the variables, the images, the ClusterClass and the machine templates of an upgrade, and the values of its commit.
func ApplyImages(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) {
	s, t := &wc.Status, UpgradeTarget(cu, fleetv1.Target{})
	applyRevisions(cu, s.ControlPlane)
	for i := range s.Pools {
		applyRevisions(cu, &s.Pools[i])
	}
	if r := cu.Spec.Repository; r != nil {
		wc.Annotations = labels.Merge(wc.Annotations, labels.Set{fleetv1.CommittedValuesAnnotation: r.ValuesText()})
	}
	if s.ClusterClass == "" {
		model.ApplyImages(cu.Spec.ClusterAPI, wc)
	} else {
		s.Variables = withChanges(s.Variables, PlannedImages(cu, wc))
		s.ClusterClass = cmp.Or(t.ClusterClass, s.ClusterClass)
	}
	if cp := s.ControlPlane; cp != nil {
		cp.MachineTemplate = cmp.Or(model.NewTemplate(s, *cp, t), cp.MachineTemplate)
	}
	for i, o := range s.Pools {
		s.Pools[i].MachineTemplate = cmp.Or(model.NewTemplate(s, o, t), o.MachineTemplate)
	}
}

func withChanges(variables []fleetv1.ClusterVariable, changes []fleetv1.VariableChange) []fleetv1.ClusterVariable {
	variables = slices.Clone(variables)
	for _, c := range changes {
		if i := slices.IndexFunc(variables, func(v fleetv1.ClusterVariable) bool { return v.VariableRef == c.VariableRef }); i >= 0 {
			variables[i].Value = c.To
		} else {
			variables = append(variables, fleetv1.ClusterVariable{VariableRef: c.VariableRef, Value: c.To})
		}
	}
	return variables
}
