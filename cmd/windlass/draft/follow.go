// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/files"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy/version"
)

const upstreamEndOfLife = "https://endoflife.date/api/v1/products/kubernetes"

// following is the part of a draft that follows a catalog.
type following struct {
	Catalog, After, MinAge string
	// Source is empty if the releases have to be listed, and Current is then the first one.
	Source  fleetv1.VersionSource
	Current string
	InPlace bool
	// EndOfLifeURL is empty if the vendor has its own dates. LacksDates means that the catalog exists, and has none.
	EndOfLifeURL string
	LacksDates   bool
	// KeepsValues means that the catalog needs spec.keepValuesFor, and LacksHistory that it exists without that.
	KeepsValues, LacksHistory bool
	// Stage is the comment of the selection, if the fleet is split into staging and production.
	Stage string
}

// Minor returns the minor version that most machines run.
func (f following) Minor() string { return version.MinorOf(f.Current) }

// follower has the catalogs that exist or are already drafted.
type follower struct {
	existing, drafted []*fleetv1.VersionCatalog
	// groups are those of the whole fleet.
	groups []group
}

// ChecksSoak reports whether the check also runs throughout the soak of the canaries.
func (d draft) ChecksSoak() bool { return d.Following != nil && d.Canaries != onlyHosts }

// usesValues reports whether a policy for the clusters takes their node images from its catalog.
func usesValues(clusters []*fleetv1.WorkloadCluster) bool {
	if slices.ContainsFunc(clusters, observe.SupportsInPlace) {
		return false
	}
	return draftVariables(slices.DeleteFunc(slices.Clone(clusters), unsupported)).Values != ""
}

// sharesValues reports whether any of the distributions that share the catalog of a source uses values.
func (f *follower) sharesValues(source fleetv1.VersionSource) bool {
	return source != "" && slices.ContainsFunc(f.groups, func(g group) bool {
		return g.suffix == "" && sourceOf(g.provider, false) == source && usesValues(g.clusters)
	})
}

// policies drafts one policy for a distribution, or one for each of its stages, and a catalog unless there is one.
func (f *follower) policies(objects *files.Objects, provider capi.Provider, d *draft, now time.Time, probe Probe) (string, error) {
	base := following{InPlace: slices.ContainsFunc(objects.Clusters, observe.SupportsInPlace), MinAge: "72h"}
	if provider.ChoosesPatch && !base.InPlace {
		return "", fmt.Errorf("the %s provider ignores the patch number of a version; omit --follow to draft a minor upgrade", provider.Name)
	}
	base.Source = sourceOf(provider, base.InPlace)
	if !observe.HasVendorSupport(provider) {
		base.EndOfLifeURL = upstreamEndOfLife
	}
	catalog, exists := f.catalog(fleetv1.VersionCatalogSpec{Source: base.Source, EndOfLifeURL: base.EndOfLifeURL}, provider, d.Suffix)
	base.Catalog = catalog.Name
	base.LacksDates = exists && catalog.Spec.EndOfLifeURL == "" && len(catalog.Spec.Minors) == 0
	needsHistory := usesValues(objects.Clusters)
	base.KeepsValues = needsHistory || f.sharesValues(base.Source)
	base.LacksHistory = needsHistory && slices.Contains(f.existing, catalog) && catalog.Spec.KeepValuesFor == nil
	var texts []string
	for _, s := range stagesOf(objects.Clusters, *d, base) {
		some := *objects
		some.Clusters = s.clusters
		text, err := policyFor(&some, provider, &s.draft, now, probe)
		if err != nil {
			return "", err
		}
		texts, d = append(texts, text), &s.draft
	}
	if exists {
		return strings.Join(texts, "---\n"), nil
	}
	var b strings.Builder
	f.drafted = append(f.drafted, catalog)
	err := policyTemplate.ExecuteTemplate(&b, "catalog", d)
	return strings.Join(texts, "---\n") + b.String(), err
}

// sourceOf is empty for a provider whose releases the hub cannot read.
func sourceOf(provider capi.Provider, inPlace bool) fleetv1.VersionSource {
	switch {
	case inPlace:
		return fleetv1.SourceSnap
	case provider.Name == "RKE2":
		return fleetv1.SourceRKE2
	case provider.Name == "k3s":
		return fleetv1.SourceK3s
	case provider.LimitedVersions, provider.Build.First != "":
		return ""
	}
	return fleetv1.SourceKubernetes
}

// catalog returns one with a source, or a new one with a free name. Clusters with other image variables need other values, and so
// a catalog of their own. A drafted catalog is shared only by distributions with the same end-of-life dates.
func (f *follower) catalog(spec fleetv1.VersionCatalogSpec, provider capi.Provider, suffix string) (c *fleetv1.VersionCatalog, exists bool) {
	all := slices.Concat(f.existing, f.drafted)
	fits := func(c *fleetv1.VersionCatalog) bool {
		otherDates := slices.Contains(f.drafted, c) && c.Spec.EndOfLifeURL != spec.EndOfLifeURL
		return c.Spec.Source == spec.Source && !otherDates
	}
	if i := slices.IndexFunc(all, fits); i >= 0 && spec.Source != "" && suffix == "" {
		return all[i], true
	}
	name := strings.ToLower(cmp.Or(string(spec.Source), provider.Name)) + suffix
	for slices.ContainsFunc(all, func(c *fleetv1.VersionCatalog) bool { return c.Name == name }) {
		name += "-releases"
	}
	return &fleetv1.VersionCatalog{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: spec}, false
}

// minorOf is empty for a cluster that is still provisioning.
func minorOf(wc *fleetv1.WorkloadCluster) map[string]int {
	oldest := observe.OldestKubelet(wc)
	if _, err := version.Parse(oldest); err != nil {
		return nil
	}
	return map[string]int{version.MinorOf(oldest): 1}
}

// chooseCanaries picks one in each minor version, among the clusters that a future patch could upgrade.
func (d *draft) chooseCanaries(objects *files.Objects, provider capi.Provider, current version.Version, _ []valueCount, now time.Time) error {
	var canaries []*fleetv1.WorkloadCluster
	var rejected error
	eligible, hosts := false, observe.NewHosts(observe.ByName(objects.Members))
	for _, minor := range count(objects.Clusters, minorOf) {
		trial := draft{Request: Request{Namespace: d.Namespace, Target: minor.name + ".999" + provider.Build.First}}
		trial.setTarget(provider, trial.Target, d.Following.InPlace)
		planned, err := trial.plan(objects, now)
		eligible, rejected = eligible || len(planned) > 0, cmp.Or(rejected, err)
		if planned = withoutHosts(planned, hosts); len(planned) > 0 {
			canaries = append(canaries, leastCritical(planned))
		}
	}
	if d.Canaries = byName(canaries...); len(canaries) == 0 {
		d.Canaries = onlyHosts
	}
	release, _, _ := strings.Cut(strings.ReplaceAll(current.String(), "-", "+"), "+") // Kubelets report other builds than specs have.
	d.Provider, d.Following.Current = provider, release+provider.Build.First
	d.Variables = draftVariables(slices.DeleteFunc(slices.Clone(objects.Clusters), unsupported))
	if !eligible {
		return errors.Join(errors.New("no patch could be installed; this is the plan of an example"), rejected)
	}
	return nil
}
