// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// copiedGroup is a node group whose machine template the hub would copy.
type copiedGroup struct {
	// shortName omits the name of the cluster.
	name, shortName string
	kind            string
	image           currentImage
	// field has the image, and is empty if it is the provider's default. companions change with it.
	field      string
	companions []fleetv1.ImageField
	// ownImage means that its image differs from that of the cluster's first such group.
	ownImage bool
}

// IsCopied reports whether a node group needs a copy of its template, and the hub knows the image field.
func IsCopied(wc *fleetv1.WorkloadCluster, o fleetv1.OwnerStatus) bool {
	s := o.KubeletSource
	if s == nil || s.Type != fleetv1.KubeletTemplate || wc.Status.ClusterClass != "" || o.Kind == capi.MachinePoolKind {
		return false
	}
	hasLabel := KubeletSource(wc) == FromTemplate || KubeletSource(wc) == FromUnknown
	hasKnownField := inferredField(s) != "" || len(capi.InfrastructureOf(s.TemplateKind).Images) > 0
	return hasLabel && hasKnownField
}

// inferredField returns the field that has the image of a source, unless that is the provider's default.
func inferredField(s *fleetv1.KubeletSource) string {
	if i := slices.IndexFunc(s.Images, func(f fleetv1.ImageField) bool { return f.Inferred }); i >= 0 {
		return s.Images[i].Field
	}
	return ""
}

// InferredFields is empty unless the entries for a cluster have to name the field of an image. They fit the clusters with the same result.
func InferredFields(wc *fleetv1.WorkloadCluster) string {
	groups := copiedGroups(wc)
	if !differInFields(groups) && len(groups) > 0 {
		return groups[0].fields()
	}
	var text strings.Builder
	for _, g := range groups {
		text.WriteString(g.shortName + " " + g.fields() + "\n")
	}
	return text.String()
}

// fields is empty for a node group with the provider's default field.
func (g copiedGroup) fields() string {
	if g.field == "" {
		return ""
	}
	all := []string{g.kind, g.field}
	for _, f := range g.companions {
		all = append(all, f.Field)
	}
	return strings.Join(all, " ")
}

func differInFields(groups []copiedGroup) bool {
	return slices.ContainsFunc(groups, func(g copiedGroup) bool { return g.fields() != groups[0].fields() })
}

func copiedGroups(wc *fleetv1.WorkloadCluster) (all []copiedGroup) {
	var earlier []string // Pools still have these during a rollout.
	for _, o := range model.NodeGroupsOf(wc, policy.ControlPlaneFirst) {
		if !IsCopied(wc, o) {
			continue
		}
		g := copiedGroup{
			name: o.Name, shortName: strings.TrimPrefix(o.Name, wc.Spec.Cluster.Name+"-"),
			kind: o.KubeletSource.TemplateKind, image: currentImage{o.KubeletSource.Image(), o.Version},
			field: inferredField(o.KubeletSource), companions: o.KubeletSource.Companions(),
		}
		if o.Kind != "MachineDeployment" {
			g.name = fleetv1.ControlPlanePool
			g.shortName = fleetv1.ControlPlanePool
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
	ownFields := differInFields(groups) // An entry without a pool would write its field in all of them.
	for _, g := range groups {
		pool := g.shortName
		switch {
		case ownFields:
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
func (n *ImageTarget) addTemplates(clusters []*fleetv1.WorkloadCluster) {
	var groups []copiedGroup
	for _, wc := range clusters {
		groups = append(groups, copiedGroups(wc)...)
	}
	pools := byPool(groups)
	for _, pool := range slices.Sorted(maps.Keys(pools)) {
		var current []currentImage
		var companions []fleetv1.ImageField
		for _, g := range pools[pool] {
			current = append(current, g.image)
			if len(g.companions) > len(companions) { // Some images have no checksum.
				companions = g.companions
			}
		}
		if len(n.Images)+1+len(companions) > maxEntries { // The plan names the remaining pools.
			return
		}
		first := pools[pool][0]
		image := n.addValue(defaultValue+ValueSuffix(pool), current)
		n.Images = append(n.Images, entry([][2]string{{"field", first.field}, {"pool", pool}, {"value", image}}))
		for _, f := range companions {
			value := n.addValue(CompanionValue(f)+ValueSuffix(pool), nil)
			n.Images = append(n.Images, entry([][2]string{{"kind", first.kind}, {"field", f.Field}, {"pool", pool}, {"value", value}}))
		}
	}
}

// CompanionValue names the value for a field that changes with an image, such as imageVersion for computeGallery.version.
func CompanionValue(f fleetv1.ImageField) string {
	const longest = 12 // A pool may follow.
	if f.Role == fleetv1.ImageRoleChecksum {
		return "checksum"
	}
	name := defaultValue + ValueSuffix(strings.ToLower(f.Field[strings.LastIndex(f.Field, ".")+1:]))
	return name[:min(len(name), longest)]
}

var alphanumeric = regexp.MustCompile(`[a-z0-9]+`)

// ValueSuffix converts a pool such as gpu-a100 to GpuA100, since the name of a value has at most 32 letters and digits.
func ValueSuffix(pool string) string {
	const longest = 20
	var suffix strings.Builder
	for _, word := range alphanumeric.FindAllString(pool, -1) {
		suffix.WriteString(strings.ToUpper(word[:1]) + word[1:])
	}
	return suffix.String()[:min(suffix.Len(), longest)]
}
