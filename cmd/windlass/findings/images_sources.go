// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"cmp"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// ImageSources returns a table with the kubelet source and the node image of each node group, after an empty line. It is empty if the
// inventory has none.
func ImageSources(clusters ...*fleetv1.WorkloadCluster) string {
	var rows []term.Row
	for _, wc := range clusters {
		heading, indent := "", ""
		if len(clusters) > 1 {
			heading, indent = term.Wrap(term.DefaultWidth, "", "", term.Line(wc.Path())), "  "
		}
		for _, group := range model.NodeGroupsOf(wc, policy.ControlPlaneFirst) {
			if s := group.KubeletSource; s != nil {
				cells := []string{indent + term.Line(group.Name), term.Line(string(s.Type)), term.Line(describeSource(wc, s))}
				rows = append(rows, term.Row{Above: heading, Cells: cells})
				heading = ""
			}
		}
	}
	if len(rows) == 0 {
		return ""
	}
	return "\n" + term.Table("", "NODE-GROUP KUBELET IMAGE", rows)
}

// describeSource returns the image, and where it or the version is set.
func describeSource(wc *fleetv1.WorkloadCluster, s *fleetv1.KubeletSource) string {
	image := cmp.Or(s.Image(), "unknown")
	switch {
	case s.Variable != "":
		named := filter(wc.Status.Variables, func(v fleetv1.ClusterVariable) bool { return v.Field() == s.Variable })
		return cmp.Or(s.Image(), join(valuesOf(named)), image) + " (variable " + s.Variable + ")"
	case s.Type == fleetv1.KubeletScript && s.Field != "":
		return image + " (the version is in " + s.Field + " of " + s.Object + ")"
	case s.Type == fleetv1.KubeletDownload:
		return cmp.Or(s.Image(), "-")
	case s.TemplateUnread:
		return image + " (" + cmp.Or(s.Object, "its machine template") + " was not read)"
	case s.Type == fleetv1.KubeletLookup:
		return cmp.Or(s.Image(), "chosen by the version")
	case s.Field != "":
		return image + " (" + strings.TrimPrefix(s.Field, "spec.template.spec.") + " of " + s.Object + ")"
	}
	return image
}

// currentImages returns the node images that the variables and the machine templates of a cluster name.
func currentImages(wc *fleetv1.WorkloadCluster) []string {
	all := valuesOf(ImageVariables(wc))
	for _, group := range model.NodeGroupsOf(wc, policy.ControlPlaneFirst) {
		if s := group.KubeletSource; s.Image() != "" && s.Type == fleetv1.KubeletTemplate {
			all = append(all, s.Image())
		}
	}
	return all
}

// templateImages returns the values of the image fields in the machine templates of a cluster, without checksums.
func templateImages(wc *fleetv1.WorkloadCluster) (all []string) {
	for _, group := range model.NodeGroupsOf(wc, policy.ControlPlaneFirst) {
		s := cmp.Or(group.KubeletSource, &fleetv1.KubeletSource{})
		for _, f := range s.Images {
			if f.Role != fleetv1.ImageRoleChecksum {
				all = append(all, f.Value)
			}
		}
	}
	return all
}
