// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"maps"

	"github.com/windlass-dev/windlass/policy/version"
)

// A rollout of v1.35.6 by channel is restarted, and the owner of its canary has since refreshed that to v1.35.7. The channel still has
// v1.35.6. If the canary's version counted as the verified one, the next cluster would seem to show that the channel has moved.
//
// This file finds the versions with which targetMoved compares the clusters. What the rollout has installed itself takes precedence over
// what a canary happened to run at planning.

// verifiedVersions returns the newest version that the canaries reached for each architecture, once their wave is complete.
// If the target can move, a resume accepts the versions that any cluster had reached by then. Stored versions are kept for
// architectures without an upgraded canary, and a trial verifies those that have neither.
func (f *Fleet) verifiedVersions(current int) map[string]string {
	reached := f.newestVersions(func(c *Cluster) bool {
		if f.isCanary(c) {
			return f.endedBeforeResume(c) || c.Wave < current
		}
		return f.endedBeforeResume(c) && !f.Method.Traits().WritesVersion
	})
	if len(reached) == 0 && f.HasCanaries {
		// No canary has shown what the target installs. Any other cluster was a trial, or has started because its artifact had passed.
		reached = f.newestVersions(func(c *Cluster) bool {
			isTested := c.Trial || c.endedOnNamedVersion()
			return isTested && !f.isCanary(c)
		})
	}
	verified := f.newestVersions(func(c *Cluster) bool { return c.Trial })
	maps.Copy(verified, f.Verified)
	maps.Copy(verified, reached)
	if len(verified) == 0 {
		return maps.Clone(f.Verified)
	}
	return verified
}

// newestVersions returns the newest version of each architecture that some of the upgraded clusters have reached.
func (f *Fleet) newestVersions(counts func(*Cluster) bool) map[string]string {
	newest := map[string]string{}
	for i := range f.Clusters {
		c := &f.Clusters[i]
		if c.Phase != Succeeded || !counts(c) || !f.showsTarget(c) {
			continue
		}
		for architecture, kubelet := range c.Versions {
			if kubelet != newest[architecture] && version.Newer(kubelet, newest[architecture]) {
				newest[architecture] = kubelet
			}
		}
	}
	return newest
}

// showsTarget reports whether a cluster is evidence for what the target installs in the others. One that was only checked, and
// already had a newer patch, is not.
func (f *Fleet) showsTarget(c *Cluster) bool {
	if !f.countsAsEvidence(c) {
		return false
	}
	return !f.wasAhead(c) || f.findCluster(func(other *Cluster) bool { return !f.wasAhead(other) }) == nil
}

// wasAhead reports whether a cluster has succeeded without a refresh, on a newer patch than the target names. It is false once a
// resume has accepted the cluster.
func (f *Fleet) wasAhead(c *Cluster) bool {
	if c.Artifact == "" || c.Changed || c.ByRevision || f.Method.Traits().WritesVersion || f.endedBeforeResume(c) {
		return false
	}
	named := ParseArtifact(c.Artifact).Version
	if _, err := version.Parse(named); err != nil || version.OnlyMinor(named) {
		return false
	}
	for _, kubelet := range c.Versions {
		if version.Newer(kubelet, named) {
			return true
		}
	}
	return false
}

// endedOnNamedVersion reports whether a cluster has reached the very patch that the target names.
func (c *Cluster) endedOnNamedVersion() bool {
	named := ParseArtifact(c.Artifact).Version
	for _, kubelet := range c.Versions {
		if !version.Same(kubelet, named) {
			return false
		}
	}
	return true
}
