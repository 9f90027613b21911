// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"maps"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// The workload cluster infra-1 may also be a registered management cluster, under another name. The hub must know that, or it could
// restart the controllers of an upgrade in progress (see policy/hosts.go). This file finds such clusters by what their status reports, or
// else by a fingerprint that they share with a ManagementCluster.

// Hosts finds the workload clusters that run Cluster API or the hub, among those of one namespace.
type Hosts struct {
	names         []string
	byFingerprint map[string][]string
}

// NewHosts takes the ManagementClusters by name.
func NewHosts(members map[string]*fleetv1.ManagementCluster) Hosts {
	h := Hosts{slices.Sorted(maps.Keys(members)), map[string][]string{}}
	for name, mc := range members {
		for _, fingerprint := range mc.Status.Fingerprints {
			h.byFingerprint[fingerprint] = append(h.byFingerprint[fingerprint], name)
		}
	}
	return h
}

// Manages returns the management clusters whose upgrades depend on a cluster: those that it is, or all if it runs the hub. The
// cluster may be nil, and the result must not be modified.
func (h Hosts) Manages(wc *fleetv1.WorkloadCluster) (names []string) {
	switch {
	case wc == nil:
		return nil
	case wc.Status.RunsHub:
		return h.names
	case wc.Status.RunsManagementCluster != "":
		return []string{wc.Status.RunsManagementCluster}
	}
	for _, fingerprint := range wc.Status.Fingerprints {
		names = append(names, h.byFingerprint[fingerprint]...)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// Role describes what a cluster runs, such as "the hub"; empty for an ordinary cluster.
func (h Hosts) Role(wc *fleetv1.WorkloadCluster) string {
	switch names := h.Manages(wc); {
	case len(names) == 0:
		return ""
	case wc.Status.RunsHub:
		return "the hub"
	default:
		return "management cluster " + names[0]
	}
}

func isSameHost(a, b *fleetv1.WorkloadClusterStatus) bool {
	return a.RunsHub == b.RunsHub && a.RunsManagementCluster == b.RunsManagementCluster && slices.Equal(a.Fingerprints, b.Fingerprints)
}
