// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// FleetVersion groups the clusters of a namespace whose oldest kubelet has the same version, and compares that with a
// catalog.
type FleetVersion struct {
	Namespace string   `json:"namespace"`
	Version   string   `json:"version"`
	Clusters  []string `json:"clusters"`
	// Catalog is empty if none has releases of this minor version and distribution.
	Catalog string `json:"catalog,omitempty"`
	// Newest is the newest release of the minor version that is not blocked or withdrawn, and that the policies of the clusters
	// have not abandoned. PatchesBehind is the difference of the patch numbers, or 1 for a later build. Both are unset if Version has no patch.
	Newest        string    `json:"newest,omitempty"`
	PatchesBehind int       `json:"patchesBehind"`
	Blocked       bool      `json:"blocked,omitempty"`
	EndOfLife     time.Time `json:"endOfLife,omitzero"`
	// Stale means that Newest is unknown, because the catalog has had no new release for months.
	Stale bool `json:"stale,omitempty"`
	// OldRevision has the clusters with an older snap revision than the catalog has for Version, and UnknownRevision those that show none.
	OldRevision     []string `json:"oldRevision,omitempty"`
	UnknownRevision []string `json:"unknownRevision,omitempty"`
}

// OldestKubelet returns the oldest version that a machine of a cluster runs, or an empty string if none is known. It
// has no patch if it comes from a hosted control plane whose provider does not report one.
func OldestKubelet(wc *fleetv1.WorkloadCluster) string {
	return release.OldestKubelet(machinesOf(wc).Groups)
}

// StepMinor returns the minor version, such as v1.34, of the step that patches a cluster. That is the newest one in its control
// plane, even if workers have an older one. It is empty if no machine reports a version.
func StepMinor(wc *fleetv1.WorkloadCluster) string {
	return machinesOf(wc).StepMinor()
}

// ReleaseMinor returns the minor version whose releases a policy gives a cluster. In place, new workers may join with an earlier one.
func ReleaseMinor(p *fleetv1.RolloutPolicy, wc *fleetv1.WorkloadCluster) string {
	return settingsOf(p).ReleaseMinor(machinesOf(wc))
}

// FleetVersionsAt groups clusters by version, and compares them with the catalogs, whatever their policies have abandoned.
func FleetVersionsAt(clusters []*fleetv1.WorkloadCluster, catalogs []*fleetv1.VersionCatalog, now time.Time) []FleetVersion {
	return FleetVersionsWith(clusters, catalogs, nil, now)
}

// FleetVersionsWith groups clusters by version, the newest first. A stale catalog can show that they are behind, but not that they are
// current. A version has several groups if its policies have abandoned a newer one for only some of its clusters.
func FleetVersionsWith(clusters []*fleetv1.WorkloadCluster, catalogs []*fleetv1.VersionCatalog, policies []Outlook, now time.Time) []FleetVersion {
	catalogs = slices.SortedFunc(slices.Values(catalogs), func(a, b *fleetv1.VersionCatalog) int { return strings.Compare(a.Name, b.Name) })
	comparison := versionComparison{catalogs: catalogs, policies: policies, now: now, known: map[versionKind]comparedVersion{}}
	groups := map[[4]string]FleetVersion{}
	for _, wc := range clusters {
		machines := machinesOf(wc).Groups
		compared := comparison.of(wc, cmp.Or(release.OldestKubelet(machines), unknown))
		v := compared.FleetVersion
		key := [4]string{v.Namespace, v.Version, v.Catalog, v.Newest}
		v.EndOfLife = policy.Earlier(v.EndOfLife, groups[key].EndOfLife)
		v.Clusters = groups[key].Clusters
		v.Clusters = append(v.Clusters, wc.Path())
		v.OldRevision = groups[key].OldRevision
		v.UnknownRevision = groups[key].UnknownRevision
		if newest := comparison.policies.revisions(wc, v.Version, compared.revisions); newest != nil {
			switch newest.StandingOf(machines) {
			case release.Lacks:
				v.OldRevision = append(v.OldRevision, wc.Path())
			case release.Unknown:
				v.UnknownRevision = append(v.UnknownRevision, wc.Path())
			case release.Changing, release.Has:
			}
		}
		groups[key] = v
	}
	for _, v := range groups {
		slices.Sort(v.Clusters)
		slices.Sort(v.OldRevision)
		slices.Sort(v.UnknownRevision)
	}
	return slices.SortedFunc(maps.Values(groups), func(a, b FleetVersion) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), release.NewestFirst(a.Version, b.Version), cmp.Compare(a.Version, b.Version),
			cmp.Compare(a.Catalog, b.Catalog), cmp.Compare(a.PatchesBehind, b.PatchesBehind), cmp.Compare(a.Newest, b.Newest))
	})
}

// versionComparison compares each kind of cluster only once.
type versionComparison struct {
	catalogs []*fleetv1.VersionCatalog
	policies outlooks
	now      time.Time
	known    map[versionKind]comparedVersion
}

type versionKind struct {
	namespace, version, controlPlane, abandoned, followed string
	snap                                                  bool
	architectures                                         string
}

// of compares a cluster with the newest version that is not abandoned for it.
func (c versionComparison) of(wc *fleetv1.WorkloadCluster, running string) comparedVersion {
	var abandoned []string
	architectures := strings.Join(snapArchitecturesOf(wc), ",")
	followed := c.policies.catalogsOf(wc)
	for {
		k := versionKind{wc.Namespace, running, value(wc.Status.ControlPlane).Kind, strings.Join(abandoned, ","), strings.Join(followed, ","), SupportsInPlace(wc), architectures}
		v, found := c.known[k]
		if !found {
			v = compareVersion(running, wc, c.catalogs, followed, abandoned, c.now)
			c.known[k] = v
		}
		if v.PatchesBehind == 0 || !c.policies.abandonVersion(wc, v.Newest) {
			return v
		}
		abandoned = append(abandoned, v.Newest)
	}
}

// comparedVersion is a FleetVersion without clusters, and the newest snap revisions that they could have.
type comparedVersion struct {
	FleetVersion

	revisions release.Revisions
}

// compareVersion converts release.CurrencyOf for the version of a cluster. If it follows catalogs that have its minor version, the
// newest release is theirs. Any catalog can block its version.
func compareVersion(running string, wc *fleetv1.WorkloadCluster, catalogs []*fleetv1.VersionCatalog, followed, abandoned []string, now time.Time) comparedVersion {
	var converted []*release.Catalog
	objects := map[*release.Catalog]*fleetv1.VersionCatalog{}
	for _, object := range catalogs {
		if object.Namespace == wc.Namespace {
			c := new(catalogOf(object))
			c.Architectures = func() []string { return snapArchitecturesOf(wc) }
			converted = append(converted, c)
			objects[c] = object
		}
	}
	currency := release.CurrencyOf(running, SupportsInPlace(wc), converted, abandoned, now)
	converted = slices.DeleteFunc(converted, func(c *release.Catalog) bool { return !slices.Contains(followed, c.Name) })
	if own := release.CurrencyOf(running, SupportsInPlace(wc), converted, abandoned, now); own.Newest != "" {
		own.Blocked = own.Blocked || currency.Blocked
		own.Related = currency.Related
		currency = own
	}
	v := comparedVersion{
		Namespace: wc.Namespace, Version: running, Catalog: value(currency.Catalog).Name,
		Newest: currency.Newest, PatchesBehind: currency.PatchesBehind, Blocked: currency.Blocked, Stale: currency.Stale,
	}
	for _, c := range currency.Related {
		if !isOfOtherService(objects[c], wc) {
			v.EndOfLife = policy.Earlier(v.EndOfLife, EndOfSupport(objects[c], wc, release.MinorName(release.MinorNumber(running))))
		}
	}
	if currency.Catalog != nil && SupportsInPlace(wc) {
		v.revisions = currency.Catalog.NewestRevisions(running)
	}
	return v
}

// IsReachable reports whether the hub can read a cluster, so that its versions are current. Its management cluster may be nil.
func IsReachable(wc *fleetv1.WorkloadCluster, mc *fleetv1.ManagementCluster) bool {
	return mc != nil && meta.IsStatusConditionTrue(mc.Status.Conditions, fleetv1.ReachableCondition) &&
		!slices.Contains(mc.Status.ForbiddenNamespaces, wc.Spec.Cluster.Namespace)
}
