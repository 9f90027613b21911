// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/internal/images"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
)

// copiedGroup is a node group whose machine template the hub would copy.
type copiedGroup struct {
	// shortName omits the name of the cluster.
	name, shortName string
	kind            string
	image           currentImage
	// ownImage means that its image differs from that of the cluster's first such group.
	ownImage bool
}

// isCopied reports whether a node group needs a copy of its template, and the hub knows the image field.
func isCopied(wc *fleetv1.WorkloadCluster, o fleetv1.OwnerStatus) bool {
	if kubeletSource(wc) != fromTemplate || wc.Status.ClusterClass != "" || o.Kind == capi.MachinePoolKind || o.KubeletSource == nil {
		return false
	}
	return o.KubeletSource.Type == fleetv1.KubeletTemplate && len(capi.InfrastructureOf(o.KubeletSource.TemplateKind).Images) > 0
}

func copiedGroups(wc *fleetv1.WorkloadCluster) (all []copiedGroup) {
	var earlier []string // Pools still have these during a rollout.
	for _, o := range observe.OwnersOf(wc, policy.ControlPlaneFirst) {
		if !isCopied(wc, o) {
			continue
		}
		g := copiedGroup{
			name: o.Name, shortName: strings.TrimPrefix(o.Name, wc.Spec.Cluster.Name+"-"),
			kind: o.KubeletSource.TemplateKind, image: currentImage{o.KubeletSource.Image(), o.Version},
		}
		if len(all) == 0 {
			for _, f := range o.KubeletSource.Images {
				earlier = append(earlier, f.Earlier...)
			}
			earlier = append(earlier, g.image.value)
		} else {
			g.ownImage = g.kind != all[0].kind || !slices.ContainsFunc(earlier, g.image.isLike)
		}
		all = append(all, g)
	}
	return all
}

// byPool sorts node groups by the field pool of their entry, which is empty for those with the image of their cluster. The short name
// also serves future clusters, unless it would give the image to a pool that does not have it.
func byPool(groups []copiedGroup) map[string][]copiedGroup {
	ambiguous := map[string]bool{fleetv1.ControlPlanePool: true}
	for _, g := range groups {
		if !g.ownImage {
			ambiguous[g.shortName] = true
		}
	}
	pools := map[string][]copiedGroup{}
	for _, g := range groups {
		pool := g.shortName
		switch {
		case !g.ownImage:
			pool = ""
		case ambiguous[pool]:
			pool = g.name
		}
		pools[pool] = append(pools[pool], g)
	}
	return pools
}

// addTemplates adds the entries for the image of the clusters, and for each pool with another one.
func (n *nodeImages) addTemplates(clusters []*fleetv1.WorkloadCluster) {
	var groups []copiedGroup
	for _, wc := range clusters {
		groups = append(groups, copiedGroups(wc)...)
	}
	pools := byPool(groups)
	for _, pool := range slices.Sorted(maps.Keys(pools)) {
		if len(n.Images)+2 > maxEntries { // The plan names the remaining pools.
			return
		}
		var current []currentImage
		for _, g := range pools[pool] {
			current = append(current, g.image)
		}
		image := n.addValue(images.DefaultValue+valueSuffix(pool), current)
		n.Images = append(n.Images, entry([][2]string{{"pool", pool}, {"value", image}}))
		if provider := capi.InfrastructureOf(pools[pool][0].kind); provider.Checksum != "" {
			checksum := n.addValue("checksum"+valueSuffix(pool), nil)
			n.Images = append(n.Images, entry([][2]string{{"kind", provider.Kind}, {"field", provider.Checksum}, {"pool", pool}, {"value", checksum}}))
		}
	}
}

var alphanumeric = regexp.MustCompile(`[a-z0-9]+`)

// valueSuffix converts a pool such as gpu-a100 to GpuA100, since the name of a value has at most 32 letters and digits.
func valueSuffix(pool string) string {
	const longest = 20
	var suffix strings.Builder
	for _, word := range alphanumeric.FindAllString(pool, -1) {
		suffix.WriteString(strings.ToUpper(word[:1]) + word[1:])
	}
	return suffix.String()[:min(suffix.Len(), longest)]
}
