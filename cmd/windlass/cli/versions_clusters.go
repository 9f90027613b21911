// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/version"
)

// mayBeBelow compares a kubelet with the highest limit of its minor version, or else with the highest of all. An unknown version may be
// below any.
func mayBeBelow(kubelet string, limits []string) bool {
	if _, err := version.Parse(kubelet); err != nil {
		return true
	}
	own := slices.DeleteFunc(slices.Clone(limits), func(limit string) bool { return version.MinorOf(limit) != version.MinorOf(kubelet) })
	if len(own) == 0 {
		return slices.ContainsFunc(limits, func(limit string) bool { return version.LaterMinor(limit, kubelet) })
	}
	return slices.ContainsFunc(own, func(limit string) bool {
		if version.OnlyMinor(limit) {
			return false
		}
		return version.OnlyMinor(kubelet) || version.Downgrades(limit, kubelet)
	})
}

func unreachableWarnings(members []*fleetv1.ManagementCluster) (all []string) {
	for _, mc := range members {
		if meta.IsStatusConditionFalse(mc.Status.Conditions, fleetv1.ReachableCondition) {
			all = append(all, "management cluster "+mc.Name+" is unreachable, so the versions of its clusters may be out of date")
		}
		for _, namespace := range mc.Status.ForbiddenNamespaces {
			all = append(all, "namespace "+namespace+" of "+mc.Name+" is unreachable, so the versions of its clusters may be out of date")
		}
	}
	return all
}

func belowTable(versions []fleetVersion, limits []string) string {
	var rows []term.Row
	for _, v := range versions {
		for _, path := range v.Clusters {
			rows = append(rows, term.Row{Cells: []string{path, term.Line(v.Version), cmp.Or(v.Newest, "-")}})
		}
	}
	if len(rows) == 0 {
		return "No cluster is below " + strings.Join(limits, " or ") + ".\n"
	}
	return term.Table("", "CLUSTER VERSION NEWEST", rows)
}

// versionsCSV writes a row for each cluster.
func versionsCSV(w io.Writer, versions []fleetVersion) error {
	rows := [][]string{{"cluster", "version", "newest", "behind", "blocked", "endOfLife", "image"}}
	for _, v := range versions {
		endOfLife := ""
		if !v.EndOfLife.IsZero() {
			endOfLife = v.EndOfLife.Format(time.DateOnly)
		}
		for _, path := range v.Clusters {
			own, image := v.only(path), ""
			if len(own.Images) > 0 {
				image = own.Images[0].Image
			}
			rows = append(rows, []string{path, v.Version, v.Newest, own.behind(), strconv.FormatBool(v.Blocked), endOfLife, image})
		}
	}
	return term.WriteCSV(w, rows)
}

// only omits the images and revisions of all clusters but one.
func (v fleetVersion) only(path string) fleetVersion {
	v.Images = slices.DeleteFunc(slices.Clone(v.Images), func(g imageGroup) bool { return !slices.Contains(g.Clusters, path) })
	own := func(paths []string) []string {
		return slices.DeleteFunc(slices.Clone(paths), func(other string) bool { return other != path })
	}
	v.OldRevision = own(v.OldRevision)
	v.UnknownRevision = own(v.UnknownRevision)
	v.Behind = own(v.Behind)
	return v
}
