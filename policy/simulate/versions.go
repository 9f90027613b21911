// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"cmp"
	"maps"
	"slices"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/version"
)

// defaultArchitecture is assumed if the input names none.
const defaultArchitecture = "amd64"

// defaultVersions returns, for each architecture of a rollout, the version that its upgraded clusters have reached, or else the target.
func defaultVersions(in Input) map[string]string {
	versions := map[string]string{}
	for _, d := range in.Details {
		for _, architecture := range d.Architectures {
			versions[architecture] = in.Target
		}
	}
	for i := range in.Fleet.Clusters {
		if c := &in.Fleet.Clusters[i]; c.Phase == policy.Succeeded && c.Reason != policy.ReasonUpgradedElsewhere {
			maps.Copy(versions, c.Versions)
		}
	}
	if len(versions) == 0 {
		versions[defaultArchitecture] = in.Target
	}
	return versions
}

// reachedVersions returns the versions of a cluster whose upgrade succeeds now, by architecture.
func (rc *rolloutCluster) reachedVersions() map[string]string {
	versions := map[string]string{}
	for _, architecture := range rc.architectures() {
		if v := cmp.Or(rc.versions[architecture], rc.fleet.Verified[architecture], rc.defaultVersions[architecture]); v != "" {
			versions[architecture] = v
		}
	}
	return versions
}

// architectures returns the CPU architectures of the cluster, or of the whole rollout if the former are unknown.
func (rc *rolloutCluster) architectures() []string {
	if own := rc.in.Details[rc.result.ID].Architectures; len(own) > 0 {
		return own
	}
	known := rc.fleet.Verified
	if len(known) == 0 {
		known = rc.defaultVersions
	}
	return slices.AppendSeq(slices.Collect(maps.Keys(known)), maps.Keys(rc.versions))
}

func oldestVersion(versions map[string]string) (oldest string) {
	for _, v := range versions {
		if oldest == "" || version.Newer(oldest, v) {
			oldest = v
		}
	}
	return oldest
}

// observeLaterMinor shows a patch that another rollout has taken its cluster to a later minor version first.
func (rc *rolloutCluster) observeLaterMinor(o *cluster.Observation) {
	switch {
	case rc.holder == rc && !rc.result.Began.IsZero():
		rc.startedTarget = rc.in.Target
	case rc.startedTarget == "", !rc.result.Began.IsZero(), len(o.Groups) == 0, len(o.Groups[0].Machines) == 0:
	case version.LaterMinor(rc.startedTarget, rc.in.Target):
		o.Groups[0].Version = rc.in.Target
		o.Groups[0].Machines[0].Kubelet = rc.startedTarget
	}
}
