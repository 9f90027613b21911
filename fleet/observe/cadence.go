// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"maps"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// ReleaseTimes returns when the catalog got each release that the policy could give a cluster within the minor version of v, the
// oldest first. New values are a release only if they change what that cluster installs.
func (s Series) ReleaseTimes(wc *fleetv1.WorkloadCluster, v string, now time.Time) []time.Time {
	if s.Catalog == nil {
		return nil
	}
	catalog, installs := followedCatalog{s.Policy, s.Catalog}, s.installations()
	byArtifact := map[string]time.Time{}
	add := func(t fleetv1.Target, since time.Time) {
		name := installs.artifact(wc, publication{target: t, name: artifactNamer(t)})
		if _, seen := byArtifact[name]; !seen && name != "" && catalog.blockedTarget(t) == "" {
			byArtifact[name] = since
		}
	}
	for _, seen := range catalog.ofMinor(minorNumber(v)) {
		if s.Policy.Spec.Target.Follow == nil && seen.Version != v {
			continue
		}
		current := s.Target(seen.Version)
		if s.usesValues() {
			for _, p := range catalog.history(seen.Version) {
				add(catalog.withRelease(current, p.ReleaseValues()), p.Since.Time)
			}
		}
		add(current, s.KnownSince(seen.Version, now))
	}
	return slices.SortedFunc(maps.Values(byArtifact), time.Time.Compare)
}
