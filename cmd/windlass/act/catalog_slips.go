// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/version"
)

// This file has the warnings of catalog add and unblock that need only the catalog.

// aheadOfSource warns about a version that is newer than the newest one that the source has had of its minor version, or of any.
func (r CatalogRelease) aheadOfSource(c *fleetv1.VersionCatalog, edit CatalogEdit) []string {
	if edit.Block || len(edit.blockedValues) > 0 || c.Spec.Source == "" {
		return nil
	}
	newest, newestOfMinor := "", ""
	for _, seen := range slices.Backward(c.Status.Versions) { // The newest comes first there.
		if !seen.Published {
			continue
		}
		newest = seen.Version
		if version.MinorOf(seen.Version) == version.MinorOf(r.Version) {
			newestOfMinor = seen.Version
		}
	}
	newest = cmp.Or(newestOfMinor, newest)
	isLaterBuild := version.SameDistribution(r.Version, newest) && version.CompareReleases(r.Version, newest) > 0
	if newest == "" || !version.Newer(r.Version, newest) && !isLaterBuild {
		return nil
	}
	return []string{fmt.Sprintf("%s is newer than %s, the newest that the hub has read from the source %s. Policies follow it anyway; "+
		"if it is a typo, remove it from spec.versions.", r.Version, newest, c.Spec.Source)}
}

// repeatedValues warns about an edit that publishes only what the catalog has already.
func (r CatalogRelease) repeatedValues(old *fleetv1.VersionCatalog, edit CatalogEdit) []string {
	edited, _ := r.edited(old, edit)
	if len(edit.values) == 0 || !equality.Semantic.DeepEqual(old.Spec, edited.Spec) {
		return nil
	}
	return []string{fmt.Sprintf("%s already has %s, so this starts no rollout. If you have built an image again, publish it under a new "+
		"name, for example with the date.", r.Version, strings.Join(findings.ImageValues(edit.values), ", "))}
}
