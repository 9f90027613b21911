// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"context"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/version"
)

// wrongVersions describes the values that do not name the version of the release where the images before them name their own. It compares
// a value with the previous one of its name, or, if there is none and the clusters can be read, with their images.
func (r CatalogRelease) wrongVersions(ctx context.Context, hub client.Reader, old, edited *fleetv1.VersionCatalog, values []fleetv1.ReleaseValue) (all []string) {
	var fleet *model.Snapshot
	for _, value := range values {
		before := r.previous(old, value)
		if len(before) == 0 && fleet == nil {
			fleet, _ = readFleet(ctx, hub, r.Catalog.Namespace) // A pipeline may have access only to the catalog.
		}
		if len(before) == 0 && fleet != nil {
			before = findings.ImageUsageOf(edited, fleet).CurrentImages(r.Version, value.Value)
		}
		for _, b := range before {
			if named := fleetv1.WrongImageVersion(b.Image, b.Version, value.Value, r.Version); named != "" {
				all = append(all, fmt.Sprintf("%s names %s instead of %s, whereas the previous image %s names its version", value.Pair(), named, r.Version, b.Image))
				break
			}
		}
	}
	return all
}

// previous returns the entry that a value replaces, and that of the newest other version, since the first may be the same mistake.
// An entry with another selector may be an image of another kind, and does not count.
func (r CatalogRelease) previous(c *fleetv1.VersionCatalog, value fleetv1.ReleaseValue) []findings.RunningImage {
	versions := slices.Clone(c.Spec.Versions)
	slices.SortFunc(versions, func(a, b fleetv1.ListedVersion) int { return version.CompareReleases(b.Version, a.Version) })
	var own, others []findings.RunningImage
	for _, v := range versions {
		entries := c.ValuesOf(v.Version)
		i := slices.IndexFunc(entries, func(e fleetv1.ReleaseValue) bool { return sameEntry(e, value) })
		switch {
		case i < 0:
		case v.Version != r.Version:
			others = append(others, findings.RunningImage{Image: entries[i].Value, Version: v.Version})
		case entries[i].Value != value.Value:
			own = append(own, findings.RunningImage{Image: entries[i].Value, Version: v.Version})
		}
	}
	return append(own, others[:min(len(others), 1)]...)
}
