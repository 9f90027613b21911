// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/release"
)

// This file converts the failures that a Cluster records for a restored hub.

// FailedArtifacts returns the stored record of a cluster with what the policies of its namespace have found since.
func (s Snapshot) FailedArtifacts(wc *fleetv1.WorkloadCluster, stored []fleetv1.FailedArtifact) (all []fleetv1.FailedArtifact) {
	s = s.only(wc)
	failures := failuresOf(wc, stored)
	for _, p := range slices.SortedFunc(slices.Values(s.Policies), func(a, b *fleetv1.RolloutPolicy) int { return cmp.Compare(a.Name, b.Name) }) {
		if p.RecoversAutomatically(nil) {
			c := s.Series(p).convert()
			failures = c.state.FailuresIn(c.workload(wc), failures)
		}
	}
	for _, f := range failures {
		all = append(all, fleetv1.FailedArtifact{Name: f.Artifact, BrokeAt: metav1.NewTime(f.BrokeAt)})
	}
	return all
}

// only removes the other clusters and their upgrades.
func (s Snapshot) only(wc *fleetv1.WorkloadCluster) Snapshot {
	s.WorkloadClusters = []*fleetv1.WorkloadCluster{wc}
	s.ClusterUpgrades = slices.DeleteFunc(slices.Clone(s.ClusterUpgrades), func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Spec.WorkloadCluster.UID != wc.UID
	})
	return s
}

func failuresOf(wc *fleetv1.WorkloadCluster, stored []fleetv1.FailedArtifact) (all []release.Failure) {
	for _, a := range stored {
		all = append(all, release.Failure{Cluster: wc.Path(), Artifact: a.Name, BrokeAt: a.BrokeAt.Time})
	}
	return all
}

// InheritedFailures returns the failures that Clusters have recorded before a restore, and for which a version waits.
func (s Series) InheritedFailures(v string) []release.Failure { return s.state().InheritedFailures(v) }

// LeftBroken returns the clusters of the policy that a lost hub has left unhealthy, or with a failed artifact.
func (s Series) LeftBroken() []release.Leftover { return s.state().LeftBroken() }
