// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// fleetVersion is an entry in the output of versions. Images is empty if none of its clusters has a known image.
type fleetVersion struct {
	model.FleetVersion

	Images []imageGroup `json:"images,omitempty"`
}

// imageGroup holds the clusters of one version that have the same images.
type imageGroup struct {
	findings.ImageStatus

	Clusters []string `json:"clusters"`
}

// fleetVersions groups the clusters of one namespace by version, and then by image.
func fleetVersions(objects *model.Snapshot, now time.Time) (all []fleetVersion) {
	byPath := map[string]findings.ImageStatus{}
	for wc, status := range findings.CompareImage(objects) {
		byPath[wc.Path()] = status
	}
	for _, v := range model.FleetVersionsWith(objects.WorkloadClusters, objects.Catalogs, objects.Outlooks(), now) {
		var groups []imageGroup
		index := map[findings.ImageStatus]int{}
		for _, path := range v.Clusters {
			status := byPath[path]
			if _, found := index[status]; !found {
				index[status], groups = len(groups), append(groups, imageGroup{ImageStatus: status})
			}
			groups[index[status]].Clusters = append(groups[index[status]].Clusters, path)
		}
		if len(groups) == 1 && groups[0].ImageStatus == (findings.ImageStatus{}) {
			groups = nil
		}
		all = append(all, fleetVersion{v, groups})
	}
	return all
}

// behind returns the cell BEHIND: the number of patches, or else whether an image or a snap revision is old.
func (v fleetVersion) behind() string {
	switch {
	case v.PatchesBehind > 0:
		return strconv.Itoa(v.PatchesBehind)
	case slices.ContainsFunc(v.Images, func(g imageGroup) bool { return g.Old }):
		return "image"
	case len(v.OldRevision) > 0:
		return "revision"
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
