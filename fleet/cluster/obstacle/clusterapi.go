// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package obstacle

import (
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/version"
)

// The release of Cluster API has several sources: the image tag of capi-controller-manager, the CoreProvider, and the Provider of
// clusterctl. If clusterctl has installed v1.9.3, and Helm has since upgraded the controller to v1.14.2, the Provider still has v1.9.3. A
// cluster therefore waits only if every source is too old for its target.

// lastWithoutV1beta2 is the last minor release of Cluster API that does not serve v1beta2.
const lastWithoutV1beta2 = "v1.10"

// ConflictingReleases returns the sources of the release of Cluster API if they disagree.
func ConflictingReleases(reported []capi.ReportedRelease) (all []fleetv1.ReportedRelease) {
	if !slices.ContainsFunc(reported, func(r capi.ReportedRelease) bool { return r.Release != reported[0].Release }) {
		return nil
	}
	for _, r := range reported[:min(len(reported), fleetv1.MaxReportedReleases)] {
		all = append(all, fleetv1.ReportedRelease(r))
	}
	return all
}

func oldClusterAPI(s subject) []match {
	if s.InPlace || !s.isControlPlane() {
		return nil
	}
	m := match{object: "ManagementCluster/" + s.Management.Name}
	status := &s.Management.Status
	switch release := status.ClusterAPIRelease; {
	case s.releasesDisagree():
		m.text = "has sources that disagree on whether its Cluster API is too old for " + s.Target + " (" + describeReleases(status.ClusterAPIReleases) + ")"
		m.fix = "check which release runs, and update or delete the outdated object"
		m.complete = true
		m.mistake = true
	case has(release, s.rule.releases):
		return nil
	case isRefuted(status):
		m.text = "reports Cluster API " + release + " but serves v1beta2, which that release lacks, so its release is unknown"
		m.unknown = seeUnknownFacts
	case release != "":
		m.text = "runs Cluster API " + release
		if strings.ContainsAny(release, "+-") {
			m.unless = "that build has the fix"
		}
	case slices.Equal(status.ClusterAPIVersions, []string{"v1beta1"}) && version.LaterMinor(s.rule.releases[0], lastWithoutV1beta2):
		m.text = "serves only v1beta1, so its Cluster API is older than v1.11"
	default:
		m.text = "has an unknown release of Cluster API, which may be too old for " + s.Target
		m.unknown = seeUnknownFacts
	}
	return []match{m}
}

// releasesDisagree reports whether the result of the rule depends on which source is right.
func (s subject) releasesDisagree() bool {
	status := &s.Management.Status
	return slices.ContainsFunc(status.ClusterAPIReleases, func(r fleetv1.ReportedRelease) bool {
		return has(r.Release, s.rule.releases) != has(status.ClusterAPIRelease, s.rule.releases)
	})
}

// isRefuted reports whether the served API versions rule out the reported release.
func isRefuted(status *fleetv1.ManagementClusterStatus) bool {
	release := status.ClusterAPIRelease
	return release != "" && !version.LaterMinor(release, lastWithoutV1beta2) && slices.Contains(status.ClusterAPIVersions, "v1beta2")
}

func describeReleases(all []fleetv1.ReportedRelease) string {
	var texts []string
	for _, r := range all {
		texts = append(texts, r.Object+" has "+r.Release)
	}
	return strings.Join(texts, ", ")
}
