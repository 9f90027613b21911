// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// A policy has deferral.max: 168h, and gets a new image every five days. If each ClusterUpgrade counted by itself, a hold would never
// expire. A cluster therefore has one clock, which the policies keep in status.deferrals and each new ClusterUpgrade continues. It
// stops when the owner's request ends, or when the cluster is upgraded.

// maxDeferralGroups limits status.deferrals. The latest deferrals are omitted, and are kept only in their ClusterUpgrades.
const maxDeferralGroups = 500

// deferralClock is a DeferralGroup without its clusters.
type deferralClock struct {
	since time.Time
	has   string
}

// runsIn reports whether the clock still applies to a cluster. upgrades may include those of other clusters.
func (c deferralClock) runsIn(wc *fleetv1.WorkloadCluster, upgrades []*fleetv1.ClusterUpgrade, now time.Time) bool {
	endsIt := func(cu *fleetv1.ClusterUpgrade) bool {
		hasSucceeded := cu.Spec.WorkloadCluster.Name == wc.Name && cu.Status.Phase == fleetv1.UpgradeSucceeded
		return hasSucceeded && !fleetv1.Instant(cu.Status.EndedAt).Before(c.since)
	}
	return OwnerDefers(wc, now) && OldestKubelet(wc) == c.has && !slices.ContainsFunc(upgrades, endsIt)
}

// DeferredSince returns since when the owner of a cluster has deferred it according to the policies of its namespace, or zero.
// upgrades must include those of the cluster, since the status of a policy may be a minute old.
func DeferredSince(wc *fleetv1.WorkloadCluster, policies []*fleetv1.RolloutPolicy, upgrades []*fleetv1.ClusterUpgrade, now time.Time) (since time.Time) {
	key := clusterKey(wc.Name)
	for _, p := range policies {
		for _, g := range p.Status.Deferrals {
			// Keys have the same length and no comma, so only a whole one can match.
			if p.Namespace != wc.Namespace || !strings.Contains(g.Clusters, key) {
				continue
			}
			if clock := (deferralClock{g.Since.Time, g.Has}); clock.runsIn(wc, upgrades, now) {
				since = policy.Earlier(since, clock.since)
			}
		}
	}
	return since
}

// Deferrals returns status.deferrals of a policy with some Rollouts.
func (s Series) Deferrals(now time.Time) []fleetv1.DeferralGroup {
	clocks := s.deferralClocks()
	if len(clocks) == 0 {
		return nil
	}
	upgrades := map[string][]*fleetv1.ClusterUpgrade{}
	for _, cu := range s.ClusterUpgrades {
		upgrades[cu.Spec.WorkloadCluster.Name] = append(upgrades[cu.Spec.WorkloadCluster.Name], cu)
	}
	clusters, mayAppear := s.observedByKey(), s.mayLackClusters()
	running := map[string]deferralClock{}
	for key, all := range clocks {
		if wc := clusters[key]; wc != nil {
			all = slices.DeleteFunc(all, func(c deferralClock) bool { return !c.runsIn(wc, upgrades[wc.Name], now) })
		} else if !mayAppear {
			continue
		}
		if len(all) > 0 {
			running[key] = slices.MinFunc(all, compareClocks)
		}
	}
	return groupDeferrals(running)
}

// deferralClocks returns the recorded clocks of a policy and those of its unfinished upgrades, by the key of their cluster.
func (s Series) deferralClocks() map[string][]deferralClock {
	p, rollouts := s.Policy, ByName(s.OwnRollouts)
	all := map[string][]deferralClock{}
	for _, g := range p.Status.Deferrals {
		for key := range strings.SplitSeq(g.Clusters, ",") {
			all[key] = append(all[key], deferralClock{g.Since.UTC(), g.Has})
		}
	}
	clusters := sync.OnceValue(func() map[string]*fleetv1.WorkloadCluster { return ByName(s.WorkloadClusters) })
	for _, cu := range s.ClusterUpgrades {
		if cu.Status.DeferredSince == nil || cu.Status.EndedAt != nil || rollouts[cu.Spec.Rollout.Name] == nil {
			continue
		}
		// Another client may have upgraded the cluster since the plan.
		if wc := clusters()[cu.Spec.WorkloadCluster.Name]; wc != nil && !release.HasMovedOn(OldestKubelet(wc), cu.Spec.From) {
			key := clusterKey(wc.Name)
			all[key] = append(all[key], deferralClock{cu.Status.DeferredSince.UTC(), OldestKubelet(wc)})
		}
	}
	return all
}

func compareClocks(a, b deferralClock) int {
	return cmp.Or(a.since.Compare(b.since), cmp.Compare(a.has, b.has))
}

// groupDeferrals converts the clocks of clusters, by their keys, within the limits of the status.
func groupDeferrals(clocks map[string]deferralClock) (groups []fleetv1.DeferralGroup) {
	keys := slices.SortedFunc(maps.Keys(clocks), func(a, b string) int { return cmp.Or(compareClocks(clocks[a], clocks[b]), cmp.Compare(a, b)) })
	keys = keys[:min(len(keys), maxRecordedClusters)]
	for len(keys) > 0 && len(groups) < maxDeferralGroups {
		clock, size := clocks[keys[0]], 1
		for size < len(keys) && compareClocks(clocks[keys[size]], clock) == 0 {
			size++
		}
		groups = append(groups, fleetv1.DeferralGroup{Since: metav1.NewTime(clock.since), Has: clock.has, Clusters: strings.Join(keys[:size], ",")})
		keys = keys[size:]
	}
	return groups
}
