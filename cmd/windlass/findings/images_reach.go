// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// ImageUsage relates the values of a VersionCatalog to the policies that use it, and to their clusters.
type ImageUsage struct {
	objects  model.Snapshot
	catalog  *fleetv1.VersionCatalog
	policies []*fleetv1.RolloutPolicy
	selected map[*fleetv1.RolloutPolicy][]*fleetv1.WorkloadCluster
	// clusters are all of the catalog's namespace.
	clusters []*fleetv1.WorkloadCluster
}

// ImageUsageOf finds the users of a catalog among the policies, management clusters and clusters of some objects.
func ImageUsageOf(c *fleetv1.VersionCatalog, o *model.Snapshot) ImageUsage {
	u := ImageUsage{objects: *o, catalog: c, selected: map[*fleetv1.RolloutPolicy][]*fleetv1.WorkloadCluster{}}
	u.objects.Catalogs = model.With(o.Catalogs, c)
	for _, p := range o.Policies {
		if p.Spec.Target.Catalog() == c.Name && inNamespace(p, c.Namespace) {
			u.policies = append(u.policies, p)
			u.selected[p] = o.Series(p).Selected()
		}
	}
	u.clusters = filter(o.WorkloadClusters, func(wc *fleetv1.WorkloadCluster) bool { return inNamespace(wc, c.Namespace) })
	return u
}

// Policies returns the RolloutPolicies that use the catalog.
func (u ImageUsage) Policies() []*fleetv1.RolloutPolicy { return u.policies }

// Selected returns the clusters of one of them.
func (u ImageUsage) Selected(p *fleetv1.RolloutPolicy) []*fleetv1.WorkloadCluster {
	return u.selected[p]
}

// Reach is the effect of one entry among the values of a release.
type Reach struct {
	// Clusters is how many clusters get the entry with the release, or have it already.
	Clusters int

	entry fleetv1.ReleaseValue
	// cause and why explain a count of zero.
	cause cause
	why   string
}

type cause int

const (
	unused cause = iota + 1
	unmatched
	shadowed
	otherVersion
)

// String describes the reach in a sentence.
func (r Reach) String() string {
	entry := r.entry.Name + "=" + r.entry.Value
	if r.Clusters == 0 {
		return entry + " applies to no cluster: " + r.why
	}
	return entry + " applies to " + text.Count(r.Clusters, "cluster")
}

// Reach returns the effect of the entry with an index among the values of a release.
func (u ImageUsage) Reach(release string, index int) Reach {
	values := u.catalog.ValuesOf(release)
	entry := values[index]
	none := func(c cause, why string) Reach { return Reach{entry: entry, cause: c, why: why} }
	policies := filter(u.policies, func(p *fleetv1.RolloutPolicy) bool {
		if p.Spec.FollowsRevisions(u.policies, []*fleetv1.VersionCatalog{u.catalog}) {
			return u.catalog.Spec.Source == "" && len(fleetv1.RevisionsIn(values[index:index+1])) > 0
		}
		return slices.Contains(p.Spec.Target.ClusterAPI.ValueNames(), entry.Name)
	})
	if len(policies) == 0 {
		return none(unused, u.whyUnused(entry.Name))
	}
	clusters := filter(u.clusters, matcher(entry))
	if len(clusters) == 0 {
		return none(unmatched, u.whyUnmatched(entry))
	}
	for _, earlier := range values[:index] {
		if earlier.Name == entry.Name {
			clusters = slices.DeleteFunc(clusters, matcher(earlier))
		}
	}
	if len(clusters) == 0 {
		return none(shadowed, "each of its clusters matches an earlier entry of "+entry.Name)
	}
	isSelected, getsRelease := u.recipients(policies, release)
	clusters = filter(clusters, func(wc *fleetv1.WorkloadCluster) bool { return isSelected[wc] })
	if len(clusters) == 0 {
		return none(unused, "no policy that uses "+entry.Name+" selects its clusters")
	}
	clusters = filter(clusters, func(wc *fleetv1.WorkloadCluster) bool { return getsRelease[wc] })
	if len(clusters) == 0 {
		return none(otherVersion, "no policy currently installs "+release+" in its clusters")
	}
	clusters = filter(clusters, func(wc *fleetv1.WorkloadCluster) bool {
		return slices.ContainsFunc(policies, func(p *fleetv1.RolloutPolicy) bool { return takesValue(wc, p.Spec.Target, entry.Name) })
	})
	if len(clusters) == 0 {
		return none(unused, "target.clusterAPI.images changes no machine template of its clusters")
	}
	return Reach{entry: entry, Clusters: len(clusters)}
}

// takesValue is false for a value of images that do not apply to a cluster, as with a ClusterClass or an image lookup.
func takesValue(wc *fleetv1.WorkloadCluster, t fleetv1.Target, name string) bool {
	if len(t.ClusterAPI.ImageList()) == 0 || slices.Contains(t.ClusterAPI.MarkedValues(), name) {
		return true
	}
	_, needed := model.ClusterTarget(t, wc)
	return slices.Contains(needed, name)
}

// unreachedValues describes the entries of the policies' catalogs that are probably mistakes. Past and future releases are not compared
// with the clusters.
func unreachedValues(in *Input) (all List) {
	for _, c := range in.Catalogs {
		isUsed := slices.ContainsFunc(in.Chosen, func(p *fleetv1.RolloutPolicy) bool {
			return p.Spec.Target.Catalog() == c.Name && inNamespace(p, c.Namespace)
		})
		withValues := filter(c.Spec.Versions, func(v fleetv1.ListedVersion) bool { return len(v.Values) > 0 || len(v.BlockedValues) > 0 })
		if len(withValues) == 0 || !isUsed {
			continue
		}
		u := ImageUsageOf(c, &in.Snapshot)
		for _, v := range withValues {
			name := "VersionCatalog " + c.Name + ", " + v.Version
			all = slices.Concat(all, about(name, u.unmatchedBlocks(v, in.In(c.Namespace).Rollouts)...), u.unreached(name, v.Version))
		}
	}
	return all
}

func (u ImageUsage) unreached(name, release string) List {
	values := u.catalog.ValuesOf(release)
	all := about(name, fleetv1.ShadowedValues(values)...)
	if _, getsRelease := u.recipients(u.policies, release); len(getsRelease) == 0 {
		return all
	}
	namesShadows := len(all) > 0
	for i := range values {
		switch r := u.Reach(release, i); {
		case r.cause == shadowed && !namesShadows, r.cause == unmatched:
			all = append(all, about(name, r.String())...)
		case r.cause == unused: // It may be for a policy that the input lacks.
			all = append(all, Finding{Severity: Note, Object: name, Message: r.String()})
		}
		all = append(all, about(name, u.Unstaged(release, i))...)
	}
	return all
}

// Refusal describes the first cluster with a variable or an image field that cannot take its value of a release. It is empty if there is none.
func (u ImageUsage) Refusal(release string) string {
	for _, p := range u.policies {
		target := p.Spec.Target.ForVersion(release).WithValues(u.catalog.ValuesOf(release))
		series := u.objects.Series(p)
		for _, wc := range u.selected[p] {
			if err := next.CheckValues(target, series.WithPublishedImages(wc, target)); err != nil && u.installs(p, release, wc) {
				return fmt.Sprintf("the hub would refuse to upgrade %s, because %v", wc.Path(), err)
			}
		}
	}
	return ""
}

type clusterSet map[*fleetv1.WorkloadCluster]bool

// recipients returns the clusters that some policies select, and those of them in which they would install a release.
func (u ImageUsage) recipients(policies []*fleetv1.RolloutPolicy, release string) (isSelected, getsRelease clusterSet) {
	isSelected, getsRelease = clusterSet{}, clusterSet{}
	for _, p := range policies {
		for _, wc := range u.selected[p] {
			isSelected[wc] = true
			if u.installs(p, release, wc) {
				getsRelease[wc] = true
			}
		}
	}
	return isSelected, getsRelease
}

// installs reports whether a release is among the targets that a policy can have for a cluster.
func (u ImageUsage) installs(p *fleetv1.RolloutPolicy, release string, wc *fleetv1.WorkloadCluster) bool {
	target, current := p.Spec.Target, model.OldestKubelet(wc)
	switch {
	case current == "", version.Downgrades(current, release), model.ReleasesOf(u.catalog).Block(release) != "":
		return false
	case version.LaterMinor(release, model.ReleaseMinor(p, wc)) && model.StepTarget(target, release).MinorUpgrade != fleetv1.MinorUpgradeAllow:
		return false
	}
	return target.Follow != nil || target.Version == release || slices.Contains(target.Versions, release)
}

func (u ImageUsage) whyUnused(name string) string {
	if len(u.policies) == 0 {
		return "no policy uses this catalog yet"
	}
	var used []string
	for _, p := range u.policies {
		used = append(used, p.Spec.Target.ClusterAPI.ValueNames()...)
	}
	if len(used) == 0 {
		return "no policy uses " + name + "; refer to it as ${values." + name + "} in target.clusterAPI"
	}
	return "no policy uses " + name + "; those of this catalog use " + listOnce(used)
}

// whyUnmatched shows the values that the clusters have for the labels of a selector, which reveals a typo.
func (u ImageUsage) whyUnmatched(entry fleetv1.ReleaseValue) string {
	if len(u.clusters) == 0 {
		return "the namespace has none yet"
	}
	parts := []string{"none matches " + metav1.FormatLabelSelector(entry.Clusters)}
	requirements, _ := selectorOf(entry).Requirements()
	for _, r := range requirements {
		var existing []string
		for _, wc := range u.clusters {
			if value, found := wc.Labels[r.Key()]; found {
				existing = append(existing, r.Key()+"="+value)
			}
		}
		if len(existing) == 0 {
			parts = append(parts, "no cluster has the label "+r.Key())
		} else {
			parts = append(parts, "the clusters have "+listOnce(existing))
		}
	}
	return strings.Join(parts, "; ")
}

// selectorOf matches nothing for an invalid selector, which the status of the catalog reports.
func selectorOf(entry fleetv1.ReleaseValue) labels.Selector {
	if entry.Clusters == nil {
		return labels.Everything()
	}
	selector, err := metav1.LabelSelectorAsSelector(entry.Clusters)
	if err != nil {
		return labels.Nothing()
	}
	return selector
}

func matcher(entry fleetv1.ReleaseValue) func(*fleetv1.WorkloadCluster) bool {
	selector := selectorOf(entry)
	return func(wc *fleetv1.WorkloadCluster) bool { return selector.Matches(labels.Set(wc.Labels)) }
}

func listOnce(words []string) string {
	return policy.JoinNames(slices.Compact(slices.Sorted(slices.Values(words))))
}

func filter[T any](all []T, keep func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(all), func(item T) bool { return !keep(item) })
}
