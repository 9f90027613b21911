// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package obstacle

import (
	"regexp"
	"slices"

	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/policy/version"
)

// Each release of Talos supports Kubernetes up to one minor version: Talos 1.11 rejects a machine configuration for 1.35. The upgrade then
// needs an image with a newer Talos too. The hub knows the release only from the osImage that the current machines report.

// newestOnTalos has the MaximumKubernetesVersion of each release, from pkg/machinery/compatibility in the source of Talos.
var newestOnTalos = map[string]string{
	"v1.2": "v1.25", "v1.3": "v1.26", "v1.4": "v1.27", "v1.5": "v1.28", "v1.6": "v1.29", "v1.7": "v1.30", "v1.8": "v1.31",
	"v1.9": "v1.32", "v1.10": "v1.33", "v1.11": "v1.34", "v1.12": "v1.35", "v1.13": "v1.36", "v1.14": "v1.37",
}

// firstEnforcingTalos is the first release that rejects a machine configuration with a newer version.
const firstEnforcingTalos = "v1.11"

var talosImage = regexp.MustCompile(`^Talos \((v\d+\.\d+)\.`)

// IsTalos reports whether the osImage of a Node names a release of Talos.
func IsTalos(osImage string) bool { return talosRelease(osImage) != "" }

func talosRelease(osImage string) string {
	if found := talosImage.FindStringSubmatch(osImage); found != nil {
		return found[1]
	}
	return ""
}

// oldTalos finds a node group that keeps an image whose Talos does not support the target.
func oldTalos(s subject) []match {
	tooOld := func(osImage string) bool { return version.LaterMinor(s.Target, newestOnTalos[talosRelease(osImage)]) }
	i := slices.IndexFunc(s.group.Systems, tooOld)
	if i < 0 || s.InPlace || !s.changesMinor() || s.group.KubeletSource == nil || s.changesSource() {
		return nil
	}
	release := talosRelease(s.group.Systems[i])
	return []match{{
		object: s.id(), unless: s.mayRunOnTalos(release), fix: s.kubeletFix(),
		text: "runs Talos " + release + " (status.nodeInfo of its Machines), which supports Kubernetes up to " + newestOnTalos[release],
	}}
}

// mayRunOnTalos describes how new machines could run the target although a current one has a release that is too old.
func (s subject) mayRunOnTalos(release string) string {
	mixed := slices.ContainsFunc(s.group.Systems, func(osImage string) bool { return talosRelease(osImage) != release })
	switch {
	case version.LaterMinor(firstEnforcingTalos, release):
		return "it works without support: only Talos " + firstEnforcingTalos + " and later enforce that limit"
	case mixed, s.group.Outdated > 0, s.Declared, s.Cluster.ClusterClass != "", nodeimage.IsMoving(s.group.KubeletSource):
		return "they get a newer Talos"
	}
	return s.group.KubeletSource.Unless
}
