// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/windlass-dev/windlass/cmd/windlass/internal/images"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// lag is how long a cluster has lacked a release or an image that a catalog has.
type lag time.Duration

func (l lag) String() string { return duration.ShortHumanDuration(time.Duration(l)) }

func (s *hubView) addLag(c *cluster, l lag) {
	c.Lag = l
	if c.State != stateBehind {
		return
	}
	if c.Next = s.nextOf(c); c.Next != nil {
		c.State = stateWaiting
	}
}

// lags returns the lag of each cluster in its policies. One without a following policy also lags behind the catalog that it is compared with.
func (s *hubView) lags(f *fleet, now time.Time) map[*fleetv1.WorkloadCluster]lag {
	all, followed := map[*fleetv1.WorkloadCluster]lag{}, map[*fleetv1.WorkloadCluster]bool{}
	add := func(series observe.Series) {
		for _, l := range series.Lags(now) {
			all[l.Cluster] = max(all[l.Cluster], lag(now.Sub(l.Since)))
		}
	}
	for _, p := range s.Policies {
		series := s.Series(p)
		add(series)
		if p.Spec.Target.Follow != nil {
			for _, wc := range series.Selected() {
				followed[wc] = true
			}
		}
	}
	for _, catalog := range s.Catalogs {
		p := &fleetv1.RolloutPolicy{}
		p.Namespace = catalog.Namespace
		p.Spec.Clusters.All = new(true)
		p.Spec.Target.Follow = &fleetv1.Follow{Catalog: catalog.Name}
		series := s.Series(p)
		series.Inventory.Clusters = slices.DeleteFunc(series.Inventory.Clusters, func(wc *fleetv1.WorkloadCluster) bool {
			return followed[wc] || f.byKey[clusterKey{wc.Namespace, wc.Path()}].Release.Catalog != catalog.Name
		})
		add(series)
	}
	return all
}

// isUpcoming reports whether a next version with this reason starts without an action.
func isUpcoming(reason string) bool {
	r := policy.LookupReason(reason)
	return r.Of == policy.OfStep && r.Ends == policy.ByEvent
}

// nextOf returns the release that a policy is going to install in a cluster, or nil.
func (s *hubView) nextOf(c *cluster) *nextVersion {
	for _, p := range s.Policies {
		for _, step := range observe.NextReleases(p, c.Release.Version) {
			starts := step.NotBefore != nil || isUpcoming(step.Reason)
			if starts && !p.Spec.Paused && step.Gain != release.GainsMinor && s.Selects(p, c.Object) {
				return &nextVersion{PolicyStep: step.PolicyStep, Policy: p.Name, NextImage: s.imageOf(p, step.Next)}
			}
		}
	}
	return nil
}

// imageOf returns the node image with which a policy would install a version; empty if it has none.
func (s *hubView) imageOf(p *fleetv1.RolloutPolicy, v string) string {
	if p == nil || v == "" {
		return ""
	}
	c := s.Catalog(p.Namespace, p.Spec.Target.Catalog())
	if c == nil {
		return ""
	}
	newest, _ := observe.Namespace{Catalogs: []*fleetv1.VersionCatalog{c}}.Series(p).Outlook().Newest(v)
	return images.Label(newest)
}
