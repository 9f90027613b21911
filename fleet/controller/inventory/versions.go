// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"fmt"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/policy/version"
)

// countKubelets counts the machines of a cluster, in all and by version. Nodes of a MachinePool count without a Machine, unless the
// hub has no way to verify them.
func countKubelets(w workload.ClusterState) (machines int32, byVersion map[string]int32) {
	byVersion = map[string]int32{}
	for _, m := range w.Machines {
		byVersion[known(m.KubeletVersion)]++
	}
	machines = int32(len(w.Machines))
	for _, o := range w.Groups {
		if o.Summary == nil || o.NeedsNodes() && !w.WorkloadAccess || slices.ContainsFunc(w.Machines, o.Owns) {
			continue
		}
		for runs, n := range o.Summary.Versions {
			byVersion[known(runs)] += n
			machines += n
		}
	}
	return machines, byVersion
}

// kubeletsText formats the kubelet versions for a printer column: "v1.33.9" or "v1.33.9 (5), v1.33.4 (1)".
func kubeletsText(count map[string]int32) string {
	const shown = 3
	list := counts(count)
	if len(list) == 1 {
		return list[0].Name
	}
	var texts []string
	for _, v := range list[:min(len(list), shown)] {
		texts = append(texts, fmt.Sprintf("%s (%d)", v.Name, v.Count))
	}
	if len(list) > shown {
		texts = append(texts, "…")
	}
	return fleetv1.BoundTo(fleetv1.MaxText, strings.Join(texts, ", "))
}

// templateText lists the spec versions of the node groups whose machines run a different version, as they do after
// an in-place upgrade. New machines would get these versions. It is empty if there are no such node groups.
func templateText(w workload.ClusterState) string {
	var versions []string
	for _, o := range w.Groups {
		differs := slices.ContainsFunc(w.Machines, func(m capi.Machine) bool {
			return o.Owns(m) && m.KubeletVersion != "" && !version.Same(m.KubeletVersion, o.Version)
		})
		if o.Version != "" && differs && !slices.Contains(versions, o.Version) {
			versions = append(versions, o.Version)
		}
	}
	return fleetv1.BoundTo(fleetv1.MaxText, strings.Join(versions, ", "))
}
