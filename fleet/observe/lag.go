// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// Limits of status.lag. The shortest lags are omitted, and start to count when there is room.
const (
	maxLagGroups   = 100
	maxLagClusters = 10000
)

// ClusterLag is a cluster that lacks a release.
type ClusterLag struct {
	release.Lag

	Cluster *fleetv1.WorkloadCluster
}

// LackingSince returns the start of the longest lag among the clusters of the policy. It is zero if none lacks a release.
func (s Series) LackingSince(now time.Time) (since time.Time) {
	if lags := s.Lags(now); len(lags) > 0 {
		return lags[0].Since
	}
	return time.Time{}
}

// Lags returns release.LagOf for the clusters of the policy that lack a release, with the longest lag first.
func (s Series) Lags(now time.Time) (all []ClusterLag) {
	recorded, installed := s.recordedLags(), s.installations()
	lostCatalog := s.Policy.Spec.Target.Follow != nil && s.Catalog == nil
	for _, group := range s.publicationsByMinor(now) {
		var releases []release.Published
		for _, p := range group.publications {
			releases = append(releases, p.Published)
		}
		for _, wc := range group.clusters {
			in := release.LagInput{
				Kubelet: s.oldestIncluded(wc), Releases: releases,
				Installed: func(i int) bool { return installed.has(wc, group.publications[i]) },
				Artifact:  func(i int) string { return installed.artifact(wc, group.publications[i]) },
				CreatedAt: policy.Later(wc.CreationTimestamp.Time, s.Policy.CreationTimestamp.Time),
			}
			lag := recorded[lagKey(wc.Name)]
			if recorded != nil {
				in.Recorded = new(lag)
			}
			if in.Kubelet != "" && !version.OnlyMinor(in.Kubelet) && !lostCatalog {
				lag = release.LagOf(in, now.Truncate(time.Second))
			}
			if !lag.Since.IsZero() {
				lag.Since = lag.Since.UTC()
				all = append(all, ClusterLag{lag, wc})
			}
		}
	}
	slices.SortFunc(all, func(a, b ClusterLag) int {
		return cmp.Or(a.Since.Compare(b.Since), cmp.Compare(a.Cluster.Name, b.Cluster.Name))
	})
	return all
}

// LagStatus returns status.lag. Only a policy that follows a catalog has one, and an invalid policy keeps it.
func (s Series) LagStatus(now time.Time) *fleetv1.PolicyLag {
	if s.Policy.Spec.Target.Follow == nil {
		return nil
	}
	if _, err := newMatcher(&s.Policy.Spec); err != nil {
		return s.Policy.Status.Lag
	}
	lags := s.Lags(now)
	var distinct []release.Lag
	keys := map[release.Lag][]string{}
	for _, l := range lags[:min(len(lags), maxLagClusters)] {
		if keys[l.Lag] == nil {
			distinct = append(distinct, l.Lag)
		}
		keys[l.Lag] = append(keys[l.Lag], lagKey(l.Cluster.Name))
	}
	status := &fleetv1.PolicyLag{}
	for _, l := range distinct[:min(len(distinct), maxLagGroups)] {
		status.Groups = append(status.Groups, fleetv1.LagGroup{
			Since: metav1.NewTime(l.Since), Has: l.Has, Wants: l.Wants, Missed: int32(l.Missed), Clusters: strings.Join(keys[l], ","),
		})
	}
	return status
}

// recordedLags returns status.lag by lagKey, or nil if the policy has none.
func (s Series) recordedLags() map[string]release.Lag {
	if s.Policy.Status.Lag == nil || s.Policy.Spec.Target.Follow == nil {
		return nil
	}
	all := map[string]release.Lag{}
	for _, g := range s.Policy.Status.Lag.Groups {
		for key := range strings.SplitSeq(g.Clusters, ",") {
			all[key] = release.Lag{Since: g.Since.Time, Has: g.Has, Wants: g.Wants, Missed: int(g.Missed)}
		}
	}
	return all
}

// addLags lets the planner order each wave by lag, if the policy recovers automatically.
func (h Hub) addLags(in *plan.Input) {
	if !h.Policy.RecoversAutomatically() {
		return
	}
	recorded := Series{Policy: h.Policy}.recordedLags()
	for i := range in.Candidates {
		in.Candidates[i].LagSince = recorded[lagKey(in.Candidates[i].ID)].Since
	}
}

// lagKey identifies a cluster in eight characters.
func lagKey(workloadCluster string) string {
	hash := sha256.Sum256([]byte(workloadCluster))
	return base64.RawURLEncoding.EncodeToString(hash[:6])
}

// oldestIncluded is OldestKubelet for the node groups that the policy upgrades.
func (s Series) oldestIncluded(wc *fleetv1.WorkloadCluster) string {
	return oldestKubelet(OwnersOf(wc, policy.Order(s.Policy.Spec.Upgrade.Settings().Order)))
}
