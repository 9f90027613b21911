// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
)

// fleetVersion is an entry in the output of versions. Images is empty if none of its clusters has a known image.
type fleetVersion struct {
	model.FleetVersion

	Images []imageGroup `json:"images,omitempty"`
	// Behind has the clusters with a patch lag. That includes a release that has failed, unlike PatchesBehind.
	Behind []string `json:"behind,omitempty"`
}

// imageGroup holds the clusters of one version that have the same images.
type imageGroup struct {
	findings.ImageStatus

	Clusters []string `json:"clusters"`
}

// fleetVersions groups the clusters of one namespace by version, and then by image.
func fleetVersions(fleet *status.Fleet) (all []fleetVersion) {
	objects := &fleet.State.Snapshot
	images, byPath := findings.CompareImage(objects), map[string]*status.Cluster{}
	for _, c := range fleet.Clusters {
		byPath[c.Name] = c
	}
	for _, v := range model.FleetVersionsWith(objects.WorkloadClusters, objects.Catalogs, objects.Outlooks(), fleet.Time) {
		var groups []imageGroup
		var behind []string
		index := map[findings.ImageStatus]int{}
		for _, path := range v.Clusters {
			image := images[byPath[path].Object]
			if _, found := index[image]; !found {
				index[image] = len(groups)
				groups = append(groups, imageGroup{ImageStatus: image})
			}
			groups[index[image]].Clusters = append(groups[index[image]].Clusters, path)
			if status.FigureBehind.Counts(byPath[path]) {
				behind = append(behind, path)
			}
		}
		if len(groups) == 1 && groups[0].ImageStatus == (findings.ImageStatus{}) {
			groups = nil
		}
		all = append(all, fleetVersion{v, groups, behind})
	}
	return all
}

// behind returns the cell BEHIND: the number of patches, or else whether an image or a snap revision is old, or clusters have another lag.
func (v fleetVersion) behind() string {
	switch {
	case v.PatchesBehind > 0:
		return strconv.Itoa(v.PatchesBehind)
	case slices.ContainsFunc(v.Images, func(g imageGroup) bool { return g.Old }):
		return "image"
	case len(v.OldRevision) > 0:
		return "revision"
	case len(v.Behind) > 0:
		return "yes"
	case v.Newest == "", len(v.UnknownRevision) > 0, slices.ContainsFunc(v.Images, func(g imageGroup) bool { return g.Unknown }):
		return "unknown"
	}
	return "0"
}

// imagesTable lists the images of each version, and names the clusters with an old image or snap revision.
func imagesTable(versions []fleetVersion) (text string) {
	var rows []term.Row
	var old, oldRevision, unknownRevision []string
	for _, v := range versions {
		oldRevision = append(oldRevision, v.OldRevision...)
		unknownRevision = append(unknownRevision, v.UnknownRevision...)
		for _, g := range v.Images {
			image := cmp.Or(g.Image, "unknown")
			if g.Old {
				image, old = image+" ("+g.Why()+")", append(old, g.Clusters...)
			}
			rows = append(rows, term.Row{Cells: []string{term.Line(v.Version), strconv.Itoa(len(g.Clusters)), image}})
		}
	}
	if len(rows) > 0 {
		text = "\n" + term.Table("", "VERSION CLUSTERS IMAGE", rows)
	}
	return text + clusterList("On an old image", old) + clusterList("On an old snap revision", oldRevision) +
		clusterList("On an unknown snap revision", unknownRevision)
}

func clusterList(label string, paths []string) string {
	if len(paths) == 0 {
		return ""
	}
	return "\n" + term.Wrap(term.DefaultWidth, "", "  ", label+": "+policy.JoinNames(paths))
}
