// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy"
)

var (
	// settable matches the fields that a policy can set. Their names are untrusted.
	settable = regexp.MustCompile(`^[-\w]+(\.[-\w]+){0,6}$`)
	// versionField matches a variable such as kubeletVersion.
	versionField = regexp.MustCompile(`(?i)^(kubernetes|kubelet|kube|k8s)[-_.]?version$`)
)

// ReleaseVariables returns the variables of a cluster that must change with its version.
func ReleaseVariables(wc *fleetv1.WorkloadCluster) []fleetv1.ClusterVariable {
	all := ChangingVariables(wc, ImageVariables(wc))
	if len(all) == 0 || KubeletSource(wc) == FromDownload {
		return all
	}
	companions := slices.DeleteFunc(slices.Clone(wc.Status.Variables), func(v fleetv1.ClusterVariable) bool {
		_, found := companionWith(wc, v.Value)
		return !found || HasImage(all, v.Field()) || !settable.MatchString(v.Field())
	})
	return append(all, companions...)
}

// ChangingVariables returns the variables that a draft can set, among the given ones and the cluster's kubelet sources.
func ChangingVariables(wc *fleetv1.WorkloadCluster, variables []fleetv1.ClusterVariable) (all []fleetv1.ClusterVariable) {
	source := KubeletSource(wc)
	hasVariable := AnySource(wc, func(s *fleetv1.KubeletSource) bool { return s.Variable != "" })
	fixedInTemplate := AnySource(wc, func(s *fleetv1.KubeletSource) bool { return s.Type == fleetv1.KubeletTemplate }) && !hasVariable
	if source == FromScript || fixedInTemplate {
		return nil
	}
	for _, v := range withSourceVariables(variables, wc) {
		changes := source != FromDownload || HasVersion(wc, v.Value)
		if changes && settable.MatchString(v.Field()) {
			all = append(all, v)
		}
	}
	return all
}

// companionWith returns the field that has a value beside the image of a node group, such as its checksum.
func companionWith(wc *fleetv1.WorkloadCluster, value string) (fleetv1.ImageField, bool) {
	for _, o := range model.NodeGroupsOf(wc, policy.ControlPlaneFirst) {
		for _, f := range o.KubeletSource.Companions() {
			if f.Value == value {
				return f, true
			}
		}
	}
	return fleetv1.ImageField{}, false
}

// withSourceVariables adds the variables that the hub has recognized only by finding their value in a machine template.
func withSourceVariables(all []fleetv1.ClusterVariable, wc *fleetv1.WorkloadCluster) []fleetv1.ClusterVariable {
	for _, o := range model.NodeGroupsOf(wc, policy.ControlPlaneFirst) {
		s := o.KubeletSource
		if s == nil || s.Variable == "" || s.PrivateLookup || HasImage(all, s.Variable) {
			continue
		}
		listed := slices.DeleteFunc(slices.Clone(wc.Status.Variables), func(v fleetv1.ClusterVariable) bool { return v.Field() != s.Variable })
		if len(listed) == 0 { // The inventory lists it once it is registered.
			name, path, _ := strings.Cut(s.Variable, ".")
			listed = append(listed, fleetv1.ClusterVariable{Name: name, Path: path, Value: s.Image()})
		}
		all = append(all, listed...)
	}
	return all
}

// HasVersionInVariable reports whether a variable that a draft sets contains the version of the cluster.
func HasVersionInVariable(wc *fleetv1.WorkloadCluster) bool {
	return slices.ContainsFunc(ReleaseVariables(wc), func(v fleetv1.ClusterVariable) bool { return HasVersion(wc, v.Value) })
}

// addVariables adds an entry for each image variable, and for each override with another value.
func (n *ImageTarget) addVariables(clusters []*fleetv1.WorkloadCluster) {
	var refs []fleetv1.VariableRef
	current := map[fleetv1.VariableRef][]currentImage{}
	companions := map[fleetv1.VariableRef]string{} // the names of their values
	for _, wc := range clusters {
		for _, v := range ReleaseVariables(wc) {
			if f, found := companionWith(wc, v.Value); found {
				companions[v.VariableRef] = CompanionValue(f)
			}
			current[v.VariableRef] = append(current[v.VariableRef], currentImage{v.Value, next.ClusterVersion(wc)})
			general := v
			general.Pool = ""
			if v.Pool == "" || !slices.Contains(wc.Status.Variables, general) {
				refs = append(refs, v.VariableRef)
			}
		}
	}
	slices.SortFunc(refs, func(a, b fleetv1.VariableRef) int {
		return cmp.Or(cmp.Compare(companions[a], companions[b]), cmp.Compare(a.Label(), b.Label()))
	})
	refs = slices.Compact(refs)
	n.OfVariable = map[fleetv1.VariableRef]string{}
	for _, ref := range refs[:min(len(refs), maxEntries)] {
		value := versionPlaceholder(ref, current[ref])
		if value == "" {
			if companions[ref] != "" {
				current[ref] = nil // A checksum is not an image.
			}
			value = n.addValue(cmp.Or(companions[ref], defaultValue), current[ref])
			n.OfVariable[ref] = n.Values[len(n.Values)-1].Name
		}
		n.Variables = append(n.Variables, entry([][2]string{{"name", ref.Name}, {"path", ref.Path}, {"pool", ref.Pool}, {"value", value}}))
	}
}

// versionPlaceholder is empty unless a variable is the Kubernetes version itself. The name of an image is never derived from the
// version, because that image may not have been built.
func versionPlaceholder(ref fleetv1.VariableRef, current []currentImage) string {
	if !versionField.MatchString(ref.Field()) || len(distinctImages(current)) > 1 {
		return ""
	}
	switch first := current[0]; {
	case strings.Contains(first.version, "+"): // The placeholders replace it.
		return ""
	case first.value == first.version:
		return "${version}"
	case "v"+first.value == first.version:
		return "${version.number}"
	}
	return ""
}
