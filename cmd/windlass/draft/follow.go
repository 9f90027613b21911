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

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/version"
)

// following is the part of a draft that follows a catalog.
type following struct {
	// After, AfterTimeout and MinAge are empty unless the fleet has stages.
	After, AfterTimeout, MinAge string
	InPlace                     bool
	// ListsRevisions means that users add the revisions of the snap to a catalog without a source.
	ListsRevisions bool
	// LacksDates means that the catalog exists, and has no end-of-life dates.
	LacksDates bool
	// Stage is the comment of the selection, if the fleet is split into staging and production.
	Stage string
	// Last means that the policy has only hosts, and follows their leader.
	Last bool
	// untried are the clusters of production whose minor version no cluster of staging runs.
	untried []*fleetv1.WorkloadCluster
}

// follower has the catalogs that exist or are already drafted.
type follower struct {
	existing, drafted []*fleetv1.VersionCatalog
	// withValues are the catalogs in which a group has its images.
	withValues []*fleetv1.VersionCatalog
	// groups covers the whole fleet.
	groups []group
}

// TimesOut reports whether the policy follows another one, and has canaries that can try a release in its place.
func (d draft) TimesOut() bool { return d.Following.After != "" && d.hasCanaries() }

// policies drafts one policy for a distribution, or one for each of its stages, and a catalog unless there is one.
func (f *follower) policies(objects *model.Snapshot, provider capi.Provider, d *draft, now time.Time) (string, error) {
	base := following{InPlace: slices.ContainsFunc(objects.WorkloadClusters, model.SupportsInPlace)}
	if provider.ChoosesPatch && !base.InPlace {
		why := cmp.Or(managedScope[provider.Name], "the "+provider.Name+" provider ignores the patch number of a version")
		return "", fmt.Errorf("%s; omit --follow to draft a minor upgrade", why)
	}
	spec := fleetv1.VersionCatalogSpec{EndOfLifeURL: model.EndOfLifeURL(provider)}
	if !d.OwnImages {
		spec.Source = sourceOf(provider, base.InPlace)
	}
	catalog, exists := f.catalog(spec, provider, d)
	d.Catalog = catalog.Name
	base.LacksDates = exists && catalog.Spec.EndOfLifeURL == "" && len(catalog.Spec.Minors) == 0
	base.ListsRevisions = base.InPlace && catalog.Spec.Source == ""
	if len(d.Images.Values) > 0 {
		f.withValues = append(f.withValues, catalog)
	}
	var texts []string
	for _, s := range withHostsLast(stagesOf(objects, *d, base)) {
		some := *objects
		some.WorkloadClusters = s.clusters
		if err := s.waitFor(d, objects, now); err != nil {
			return "", err
		}
		text, err := policyFor(&some, provider, &s.draft, now)
		if err != nil {
			return "", err
		}
		texts, d = append(texts, text), &s.draft
	}
	if exists {
		return strings.Join(texts, "---\n"), nil
	}
	f.drafted = append(f.drafted, catalog)
	text, err := catalogText(catalog)
	return strings.Join(texts, "---\n") + text, err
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
	case provider.Name == "Kamaji": // It limits only the minor version.
	case provider.LimitedVersions, provider.Build.First != "":
		return ""
	}
	return fleetv1.SourceKubernetes
}

// minorOf is empty for a cluster that is still provisioning.
func minorOf(wc *fleetv1.WorkloadCluster) map[string]int {
	oldest := model.OldestKubelet(wc)
	if _, err := version.Parse(oldest); err != nil {
		return nil
	}
	return map[string]int{version.MinorOf(oldest): 1}
}

// chooseCanaries picks a cluster in each minor version, among the clusters that a future patch could upgrade.
func (d *draft) chooseCanaries(objects *model.Snapshot, provider capi.Provider, _ version.Version, _ []valueCount, now time.Time) error {
	d.Provider = provider
	if err := d.findObstacles(objects, now); err != nil {
		return err
	}
	var canaries []*fleetv1.WorkloadCluster
	var rejected error
	eligible := false
	for _, minor := range count(objects.WorkloadClusters, minorOf) {
		trial := draft{Namespace: d.Namespace, Target: minor.name + ".999" + provider.Build.First, Windows: anyTime}
		trial.setTarget(provider, trial.Target, d.Following.InPlace)
		planned, err := trial.plan(objects, now)
		eligible, rejected = eligible || len(planned) > 0, cmp.Or(rejected, err)
		if planned = withoutHosts(planned, objects); len(planned) > 0 {
			canaries = append(canaries, leastCritical(d.preferSelected(d.preferStartable(planned), objects)))
		}
	}
	// plan warns of an omitted canary. A minor version without a canary gets a trial, with the same checks and soak.
	d.Canaries = "{" + byName(d.preferSelected(canaries, objects)...) + "}"
	if len(canaries) == 0 {
		d.Canaries = fallbackCanaries(objects)
	}
	if !eligible && len(d.except) == 0 { // Otherwise a host waits for this policy.
		return errors.Join(errors.New("no patch could be installed; this is the plan of an example"), rejected)
	}
	return nil
}
