// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy/release"
)

// Images belong together if their names have one family, or if the catalog has published them under the same name and selector.

// maxUsualChanges is the limit of ClusterUpgradeSpec.UsualChanges.
const maxUsualChanges = 16

// publishedWith returns an image of a target, and those that other values of its entry in the catalog have resulted in.
func (s Series) publishedWith(image string, t fleetv1.Target) []string {
	all := []string{image}
	if s.Catalog == nil {
		return all
	}
	var published []fleetv1.ReleaseValue
	for _, v := range s.Catalog.Spec.Versions {
		published = append(published, s.Catalog.ValuesOf(v.Version)...)
		for _, earlier := range stored.ValueHistory(s.Catalog, v.Version) {
			published = append(published, earlier.ReleaseValues()...)
		}
	}
	for _, ro := range s.Rollouts {
		published = append(published, ro.Spec.Target.Values...)
	}
	for _, own := range t.Values {
		for _, other := range published {
			if other.Name == own.Name && strings.Contains(image, own.Value) && equality.Semantic.DeepEqual(other.Clusters, own.Clusters) {
				all = append(all, strings.Replace(image, own.Value, other.Value, 1))
			}
		}
	}
	return distinct(all)
}

// WithPublishedImages returns a cluster in which a pool that a user has given an image of the catalog counts as sharing the image of
// its control plane. The target has values.
func (s Series) WithPublishedImages(wc *fleetv1.WorkloadCluster, t fleetv1.Target) *fleetv1.WorkloadCluster {
	if s.Catalog == nil || len(imageGroups(t.ClusterAPI, wc)) < 2 {
		return wc
	}
	filled, missing := ClusterTarget(t, wc)
	if len(missing) > 0 || imageRefusal(wc, filled.ClusterAPI).Reason == "" {
		return wc
	}
	wc = wc.DeepCopy()
	for _, own := range imageChangesOf(filled.ClusterAPI, wc, *wc.Status.ControlPlane) {
		published := s.publishedWith(own.To, t)
		for _, pool := range wc.Status.Pools {
			fields := value(pool.KubeletSource).Images
			for i, f := range fields {
				isOwn := func(image string) bool { return nodeimage.Same(image, f.Value) }
				if slices.ContainsFunc(published, isOwn) && !nodeimage.FamiliesDiffer(f.Value, own.Value) {
					fields[i].Earlier = append(fields[i].Earlier, own.Value)
				}
			}
		}
	}
	return wc
}

// families finds the images that the values of a target replace in the clusters of a policy.
type families struct {
	series   Series
	target   fleetv1.Target
	clusters []*fleetv1.WorkloadCluster
	// replaced has the current images that have a family, by their new image, once for each cluster.
	replaced map[string][]string
	// lineages, common and related keep the results of lineage, mostCommon and withRelated.
	lineages, common, related map[string][]string
}

func (s Series) families(t fleetv1.Target) *families {
	f := &families{series: s, target: t, replaced: map[string][]string{}, lineages: map[string][]string{}, common: map[string][]string{}}
	f.related = map[string][]string{}
	if len(t.ClusterAPI.ImageList())+len(t.ClusterAPI.VariableList()) == 0 {
		return f
	}
	f.clusters = s.Selected()
	for _, wc := range f.clusters {
		counted := map[string]bool{}
		for _, c := range VariableChanges(t, wc) {
			if !counted[c.To] && isEvidence(wc, c.From) {
				f.replaced[c.To] = append(f.replaced[c.To], c.From)
				counted[c.To] = true
			}
		}
	}
	return f
}

// isEvidence reports whether an image of a cluster shows what the policy is meant to replace.
func isEvidence(wc *fleetv1.WorkloadCluster, image string) bool {
	return fleetv1.ImageFamily(image) != "" && !fleetv1.SameImageFamily(image, wc.Status.ReplaceImage)
}

// usualChanges returns ClusterUpgradeSpec.UsualChanges for the changes of one cluster.
func (f *families) usualChanges(changes []fleetv1.VariableChange) (all []fleetv1.VariableChange) {
	for _, c := range changes {
		if slices.ContainsFunc(all, func(listed fleetv1.VariableChange) bool { return listed.To == c.To }) {
			continue
		}
		for _, image := range f.usualFor(c) {
			all = append(all, fleetv1.VariableChange{Name: c.Name, Path: c.Path, From: image, To: c.To})
		}
	}
	return all[:min(len(all), maxUsualChanges)]
}

// usualFor returns one image of each family that a new image may replace. If no cluster has its own family yet, that is the most common
// one. Where several are equally common, it is none of them: the result then has the others.
func (f *families) usualFor(c fleetv1.VariableChange) []string {
	if _, known := f.lineages[c.To]; !known {
		f.lineages[c.To] = f.lineage(c.To)
		f.common[c.To] = mostCommon(f.replaced[c.To])
	}
	if len(f.lineages[c.To]) > 0 {
		return f.lineages[c.To]
	}
	common := slices.Clone(f.common[c.To])
	if len(common) > 1 {
		return slices.DeleteFunc(common, func(image string) bool { return fleetv1.SameImageFamily(image, c.From) })
	}
	if _, known := f.related[c.To]; !known {
		f.related[c.To] = f.withRelated(common)
	}
	return f.related[c.To]
}

// withRelated adds the images that an upgrade has replaced with some others, or installed in their place. A cluster that has stopped
// between two images would otherwise be unlike itself, and could get no correction.
func (f *families) withRelated(images []string) []string {
	isAmong := func(image string) bool {
		return slices.ContainsFunc(images, func(other string) bool { return fleetv1.SameImageFamily(other, image) })
	}
	belongs, all := remembered(isAmong), slices.Clone(images)
	for _, cu := range f.series.ClusterUpgrades {
		for _, c := range cu.Spec.Variables {
			if hasEverStarted(cu) && belongs(c.From) {
				all = append(all, c.To)
			}
		}
	}
	return onePerFamily(append(all, f.replacedByUpgrades(belongs)...))
}

// lineage returns one image of each family that belongs to a new image, or that such an image has replaced in a cluster. It is empty
// unless a cluster has one of them.
func (f *families) lineage(image string) []string {
	published := f.series.publishedWith(image, f.target)
	belongs := remembered(func(other string) bool {
		return slices.ContainsFunc(published, func(candidate string) bool { return fleetv1.SameImageFamily(candidate, other) })
	})
	var current, replaced []string
	for _, wc := range f.clusters {
		for _, own := range imagesOf(wc) {
			if belongs(own.Value) {
				current = append(current, own.Value)
			}
		}
		for _, g := range nodeimage.Groups(wc.Spec.Cluster.Name, &wc.Status) {
			for _, field := range g.Source.Images {
				if belongs(field.Value) {
					replaced = append(replaced, slices.DeleteFunc(slices.Clone(field.Earlier), func(from string) bool { return !isEvidence(wc, from) })...)
				}
			}
		}
	}
	if len(current) == 0 {
		return nil
	}
	replaced = append(replaced, f.replacedByUpgrades(belongs)...)
	unpublished := func(own string) bool { return !slices.Contains(published, own) }
	if len(replaced) == 0 && !slices.ContainsFunc(current, unpublished) {
		// These clusters were created with an image of the catalog, so they do not show what it is meant to replace.
		replaced = f.formerNames(image)
	}
	return onePerFamily(slices.Concat(current, replaced, published))
}

// formerNames returns an image of the family that a new naming scheme succeeds: the one that more clusters have than any other.
// It is empty if the fleet may be mixed instead.
func (f *families) formerNames(image string) []string {
	images := slices.Clone(f.replaced[image])
	for _, wc := range f.clusters { // Those that have the new image count too, although it replaces nothing there.
		if slices.ContainsFunc(imagesOf(wc), func(own release.Image) bool { return own.Value == image }) {
			images = append(images, image)
		}
	}
	common := mostCommon(images)
	if len(common) != 1 {
		return nil
	}
	if from, to := operatingSystemIn(common[0]), operatingSystemIn(image); from != "" && to != "" && from != to {
		return nil
	}
	// A name that only adds words to the new one is a variant of it, such as one with GPU drivers.
	former := strings.Fields(strings.ReplaceAll(fleetv1.ImageFamily(common[0]), "/", " "))
	isNew := func(word string) bool { return !slices.Contains(former, word) }
	if !slices.ContainsFunc(strings.Fields(strings.ReplaceAll(fleetv1.ImageFamily(image), "/", " ")), isNew) {
		return nil
	}
	return common
}

// operatingSystemIn returns the well-known operating system that the name of an image contains; empty if there is none.
func operatingSystemIn(image string) string {
	for _, name := range []string{
		"almalinux", "amazon", "azurelinux", "bottlerocket", "centos", "coreos", "debian", "flatcar", "oracle", "photon", "rhel", "rocky",
		"sles", "suse", "talos", "ubuntu", "windows",
	} {
		if strings.Contains(strings.ToLower(image), name) {
			return name
		}
	}
	return ""
}

// replacedByUpgrades returns the images that earlier upgrades have replaced with some others. A ClusterClass records none of them.
func (f *families) replacedByUpgrades(belongs func(image string) bool) (images []string) {
	clusters := ByName(f.clusters)
	for _, cu := range f.series.ClusterUpgrades {
		wc := clusters[cu.Spec.WorkloadCluster.Name]
		for _, c := range cu.Spec.Variables {
			if wc != nil && hasEverStarted(cu) && belongs(c.To) && isEvidence(wc, c.From) {
				images = append(images, c.From)
			}
		}
	}
	return images
}

// hasEverStarted includes the attempts before a retry or a deferral, which clear status.startedAt.
func hasEverStarted(cu *fleetv1.ClusterUpgrade) bool {
	return cu.Status.StartedAt != nil || cu.Status.EarlierStartedAt != nil
}

// remembered evaluates a condition once for each image, since most clusters have the same few.
func remembered(holds func(string) bool) func(string) bool {
	results := map[string]bool{}
	return func(image string) bool {
		if _, known := results[image]; !known {
			results[image] = holds(image)
		}
		return results[image]
	}
}

// onePerFamily keeps the first image of each family, and no opaque ID.
func onePerFamily(images []string) (first []string) {
	visited := map[string]bool{}
	for _, image := range images {
		if visited[image] {
			continue
		}
		visited[image] = true
		if fleetv1.ImageFamily(image) != "" && !slices.ContainsFunc(first, func(other string) bool { return fleetv1.SameImageFamily(other, image) }) {
			first = append(first, image)
		}
	}
	return first
}

// mostCommon returns one image of each family that no other outnumbers.
func mostCommon(images []string) []string {
	count := map[string]int{}
	for _, image := range images {
		count[image]++
	}
	first, byFamily, most := onePerFamily(slices.Sorted(maps.Keys(count))), map[string]int{}, 0
	for _, item := range first {
		for image, n := range count {
			if fleetv1.SameImageFamily(item, image) {
				byFamily[item] += n
			}
		}
		most = max(most, byFamily[item])
	}
	return slices.DeleteFunc(first, func(item string) bool { return byFamily[item] < most })
}
