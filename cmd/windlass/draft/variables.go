// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/internal/images"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
)

var (
	// settable matches the fields that a policy can set. Their names are untrusted.
	settable = regexp.MustCompile(`^[-\w]+(\.[-\w]+){0,6}$`)
	// versionField matches a variable such as kubeletVersion.
	versionField = regexp.MustCompile(`(?i)^(kubernetes|kubelet|kube|k8s)[-_.]?version$`)
)

// imageVariables returns the variables of a cluster that must change with its version.
func imageVariables(wc *fleetv1.WorkloadCluster) (all []fleetv1.ClusterVariable) {
	source := kubeletSource(wc)
	if source == fromScript || source == fromTemplate {
		return nil
	}
	for _, v := range withSourceVariables(images.Variables(wc), wc) {
		changes := source != fromDownload || images.HasVersion(wc, v.Value)
		if changes && settable.MatchString(v.Field()) {
			all = append(all, v)
		}
	}
	return all
}

// withSourceVariables adds the variables that the hub has recognized only by finding their value in a machine template.
func withSourceVariables(all []fleetv1.ClusterVariable, wc *fleetv1.WorkloadCluster) []fleetv1.ClusterVariable {
	for _, o := range observe.OwnersOf(wc, policy.ControlPlaneFirst) {
		s := o.KubeletSource
		if s == nil || s.Variable == "" || images.Has(all, s.Variable) {
			continue
		}
		listed := slices.DeleteFunc(slices.Clone(wc.Status.Variables), func(v fleetv1.ClusterVariable) bool { return v.Field() != s.Variable })
		if len(listed) == 0 { // The inventory lists it once it is registered.
			name, path, _ := strings.Cut(s.Variable, ".")
			listed = append(listed, fleetv1.ClusterVariable{VariableRef: fleetv1.VariableRef{Name: name, Path: path}, Value: s.Image()})
		}
		all = append(all, listed...)
	}
	return all
}

func hasVersionInVariable(wc *fleetv1.WorkloadCluster) bool {
	return slices.ContainsFunc(imageVariables(wc), func(v fleetv1.ClusterVariable) bool { return images.HasVersion(wc, v.Value) })
}

// addVariables adds an entry for each image variable, and for each override with another value.
func (n *nodeImages) addVariables(clusters []*fleetv1.WorkloadCluster) {
	var refs []fleetv1.VariableRef
	current := map[fleetv1.VariableRef][]currentImage{}
	for _, wc := range clusters {
		for _, v := range imageVariables(wc) {
			current[v.VariableRef] = append(current[v.VariableRef], currentImage{v.Value, images.Version(wc)})
			general := v
			general.Pool = ""
			if v.Pool == "" || !slices.Contains(wc.Status.Variables, general) {
				refs = append(refs, v.VariableRef)
			}
		}
	}
	slices.SortFunc(refs, func(a, b fleetv1.VariableRef) int { return cmp.Compare(a.Label(), b.Label()) })
	refs = slices.Compact(refs)
	for _, ref := range refs[:min(len(refs), maxEntries)] {
		value := versionPlaceholder(ref, current[ref])
		if value == "" {
			value = n.addValue(images.DefaultValue, current[ref])
		}
		n.Variables = append(n.Variables, entry([][2]string{{"name", ref.Name}, {"path", ref.Path}, {"pool", ref.Pool}, {"value", value}}))
	}
}

// versionPlaceholder is empty unless a variable is the Kubernetes version itself. The name of an image is never derived from the
// version, because that image may not have been built.
func versionPlaceholder(ref fleetv1.VariableRef, current []currentImage) string {
	if !versionField.MatchString(ref.Field()) || len(distinct(current)) > 1 {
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
