// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// distribution is a group of clusters that one policy can upgrade, since their versions have the same form.
type distribution struct {
	provider capi.Provider
	clusters []*fleetv1.WorkloadCluster
}

// byDistribution groups the clusters whose control plane is known, by name.
func byDistribution(clusters []*fleetv1.WorkloadCluster) []distribution {
	groups := map[string]distribution{}
	for _, wc := range clusters {
		if cp := wc.Status.ControlPlane; cp != nil {
			p := capi.ProviderOf(cp.Kind)
			groups[p.Name] = distribution{p, append(groups[p.Name].clusters, wc)}
		}
	}
	return slices.SortedFunc(maps.Values(groups), func(a, b distribution) int { return cmp.Compare(a.name(), b.name()) })
}

func (d distribution) name() string { return strings.ToLower(d.provider.Name) }

// selection returns the YAML that selects the clusters. It uses their names if the inventory predates the distribution label.
func (d distribution) selection() string {
	var paths []string
	labelled := true
	for _, wc := range d.clusters {
		paths, labelled = append(paths, wc.Path()), labelled && wc.Labels[fleetv1.DistributionLabel] == d.name()
	}
	if labelled {
		return byLabel(valueCount{name: fleetv1.DistributionLabel + ": " + d.name()})
	}
	return "names: [" + strings.Join(paths, ", ") + "]"
}
