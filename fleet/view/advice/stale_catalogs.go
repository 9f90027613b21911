// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// staleCatalog finds a catalog that policies follow and that is not maintained. Their clusters have no patch lag that would show it.
func (a advisor) staleCatalog(c *fleetv1.VersionCatalog) []Item {
	since := model.StaleSince(c, a.now)
	if since.IsZero() {
		return nil
	}
	var followers []string
	for _, p := range a.Policies {
		if f := p.Spec.Target.Follow; f != nil && !p.Spec.Paused && !p.HasPatchPolicies() && a.Catalog(p.Namespace, f.Catalog) == c {
			followers = append(followers, p.Name)
		}
	}
	if len(followers) == 0 {
		return nil
	}
	slices.Sort(followers)
	s := a.subjectOf(c)
	why := action(catalogStale, "it has no source, so the clusters of "+policy.JoinNames(followers)+" get only the releases that you add", &metav1.Time{Time: since})
	return s.itemsFor(why, "VersionCatalog "+s.label()+" has had no new release since "+text.Date(since.UTC()))
}

// addRelease is for a subject that is a catalog.
func addRelease(s subject) []Step {
	var names []string
	for _, p := range s.Policies {
		if p.Namespace == s.namespace && p.Spec.Target.Catalog() == s.name {
			names = append(names, p.Spec.Target.ClusterAPI.ValueNames()...)
		}
	}
	return []Step{addToCatalog("add the newest release of each minor version", s.name, "v1.…", union(names)...)}
}

// addFirstReleasesOrEdit leaves the policy as it is if its catalog has no source, and lacks the minor versions of the clusters.
func addFirstReleasesOrEdit(s subject) (steps []Step) {
	when := "VersionCatalog " + s.catalogName() + " has no source. Add a release of "
	for _, minor := range s.unlistedMinors() {
		steps = append(steps, addToCatalog(when+minor.String(), s.catalogName(), minor.String()+".…", s.ownPolicy().Spec.Target.ClusterAPI.ValueNames()...))
		when = "And one of "
	}
	if len(steps) == 0 {
		return append(edit(s), plan(s)...)
	}
	return steps
}

// unlistedMinors returns the minor versions of a following policy's clusters for which a catalog without a source has no release.
func (s subject) unlistedMinors() (minors []minorVersion) {
	if c := s.Catalog(s.namespace, s.follow().Catalog); c == nil || c.Spec.Source != "" {
		return nil
	}
	for _, wc := range s.Series(s.ownPolicy()).Selected() {
		if cp := wc.Status.ControlPlane; cp != nil {
			minors = append(minors, minorOf(cp.Version))
		}
	}
	slices.Sort(minors)
	return slices.DeleteFunc(slices.Compact(minors), func(minor minorVersion) bool { return minor == 0 || s.hasRelease(minor) })
}
