// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"strings"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/release"
)

// maxLagGroups limits status.lag. The shortest lags are omitted, and start to count when there is room.
const maxLagGroups = 100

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

// Lags returns the clusters of the policy that lack a release, with the longest lag first.
func (s Series) Lags(now time.Time) (all []ClusterLag) {
	c := s.convert()
	for _, l := range c.state.Lags(now) {
		all = append(all, ClusterLag{l.Lag, c.cluster(l.Cluster)})
	}
	return all
}

// RecordLags sets lag and outdated in the next status of the policy.
func (s Series) RecordLags(status *fleetv1.RolloutPolicyStatus, now time.Time) {
	lags := s.Lags(now)
	status.Lag = s.lagStatus(lags)
	outdated := sets.New[string]()
	for _, l := range lags {
		outdated.Insert(l.Cluster.Name)
	}
	if s.Policy.HasPatchPolicies() {
		status.Outdated = new(int32(len(AwaitingMinorUpgrade(s))))
		return
	}
	// A lag is within one minor version.
	if t := s.Policy.Spec.Target; t.Follow == nil || t.MinorUpgrade == fleetv1.MinorUpgradeAllow {
		targets := []string{t.Version}
		for _, step := range status.Steps {
			if t.MinorUpgrade == fleetv1.MinorUpgradeAllow {
				targets = append(targets, step.Version, step.Next)
			}
		}
		outdated.Insert(release.OnEarlierMinor(s.state(), targets)...)
	}
	outdated.Insert(s.unfinishedIn(status.Rollout)...)
	status.Outdated = new(int32(outdated.Len()))
}

func (s Series) lagStatus(lags []ClusterLag) *fleetv1.PolicyLag {
	if s.Policy.Spec.Target.Follow == nil {
		return nil
	}
	if _, err := newMatcher(&s.Policy.Spec, s.Policies); err != nil {
		return s.Policy.Status.Lag
	}
	var distinct []release.Lag
	keys := map[release.Lag][]string{}
	for _, l := range lags[:min(len(lags), maxRecordedClusters)] {
		if keys[l.Lag] == nil {
			distinct = append(distinct, l.Lag)
		}
		keys[l.Lag] = append(keys[l.Lag], clusterKey(l.Cluster.Name))
	}
	status := &fleetv1.PolicyLag{}
	for _, l := range distinct[:min(len(distinct), maxLagGroups)] {
		status.Groups = append(status.Groups, fleetv1.LagGroup{
			Since: metav1.NewTime(l.Since), Has: l.Has, Wants: l.Wants, Missed: int32(l.Missed), Clusters: strings.Join(keys[l], ","),
		})
	}
	unselected := s.unselectedLags(lags)
	status.Groups = append(status.Groups, unselected[:min(len(unselected), maxLagGroups-len(status.Groups))]...)
	return status
}

// recordedLags implements release.Status.Lag.
func recordedLags(p *fleetv1.RolloutPolicy) func(cluster string) release.Lag {
	if p.Status.Lag == nil || p.Spec.Target.Follow == nil {
		return nil
	}
	byKey := sync.OnceValue(func() map[string]release.Lag {
		all := map[string]release.Lag{}
		for _, g := range p.Status.Lag.Groups {
			for key := range strings.SplitSeq(g.Clusters, ",") {
				all[key] = lagOf(g)
			}
		}
		return all
	})
	return func(cluster string) release.Lag { return byKey()[clusterKey(cluster)] }
}

// distinctLags implements release.Status.Lags.
func distinctLags(p *fleetv1.RolloutPolicy) (all []release.Lag) {
	for _, g := range value(p.Status.Lag).Groups {
		if !g.Unselected {
			all = append(all, lagOf(g))
		}
	}
	return all
}

func lagOf(g fleetv1.LagGroup) release.Lag {
	return release.Lag{Since: g.Since.Time, Has: g.Has, Wants: g.Wants, Missed: int(g.Missed)}
}

// unfinishedIn names the WorkloadClusters that a running rollout has yet to upgrade. No lag shows a target such as a new machine template.
func (s Series) unfinishedIn(rollout string) (names []string) {
	ro := ByName(s.OwnRollouts)[rollout]
	if ro == nil || ro.Status.EndedAt != nil || s.Policy.Spec.Target.Follow != nil {
		return nil
	}
	for _, cu := range s.ClusterUpgrades {
		isDone := cu.Status.Phase == fleetv1.UpgradeSucceeded || cu.Status.Phase == fleetv1.UpgradeRemoved
		if cu.Spec.Rollout.UID == ro.UID && cu.Spec.Ineligible == nil && !isDone {
			names = append(names, cu.Spec.WorkloadCluster.Name)
		}
	}
	return names
}
