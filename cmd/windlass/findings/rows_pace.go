// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"fmt"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// If a rollout takes 13 days and a pipeline publishes an image each week, releases wait or are skipped. This file compares the duration of
// a rollout with the median of the recent intervals between its catalog's releases. With fewer than four releases, a policy that follows
// the catalog is compared with a week if it installs images, and otherwise with 30 days.

const (
	// patchInterval and imageInterval are assumed for a catalog with too little history.
	patchInterval = 30 * 24 * time.Hour
	imageInterval = 7 * 24 * time.Hour
	// correctionTime is how long after a release another one counts as its correction.
	correctionTime = 12 * time.Hour
	// recentGaps is how many intervals between releases are considered.
	recentGaps = 5
)

// slowRollouts asks whether a rollout takes longer than the interval of its releases.
func slowRollouts(in *Input) (all List) {
	seen := map[*fleetv1.Rollout]bool{}
	for _, u := range in.Upgrades {
		takes := in.Durations[u.Rollout]
		if takes == 0 || seen[u.Rollout] { // The clusters of a rollout may get their images on different days, so one stands for all.
			continue
		}
		seen[u.Rollout] = true
		series, target := in.Series(u.Policy), u.Rollout.Spec.Target
		if series.Catalog == nil {
			continue
		}
		history := cadence{catalog: series.Catalog.Name, releases: series.ReleaseTimes(u.Cluster, target.Version, in.Now)}
		endOfSupport := model.EndOfSupport(series.Catalog, u.Cluster, version.MinorOf(target.Version))
		switch {
		case u.Policy.Spec.Target.Follow == nil:
		case len(target.ClusterAPI.ValueNames()) > 0:
			history.assumed = imageInterval
		case endOfSupport.IsZero(), endOfSupport.After(in.Now.Add(takes)):
			history.assumed = patchInterval
		}
		all = append(all, about(in.name("policy", u.Policy), history.warning(takes, in.Now))...)
	}
	return all
}

// cadence is what is known about how often a catalog gets releases.
type cadence struct {
	catalog string
	// releases are in ascending order.
	releases []time.Time
	// assumed is the usual interval of such releases; zero if there is none.
	assumed time.Duration
}

// warning is empty if a rollout that takes so long keeps up, or if the history contradicts the interval.
func (c cadence) warning(takes time.Duration, now time.Time) string {
	if n := len(c.releases); n > 0 && now.Sub(c.releases[n-1]) >= takes { // The releases have slowed down or stopped.
		return ""
	}
	gaps, cause := c.gaps(), ""
	// The first release may be much older than the catalog, so the gap after it is only a lower bound.
	switch interval, measured := median(gaps[min(1, len(gaps)):]); {
	case measured && takes > interval:
		cause = fmt.Sprintf("VersionCatalog %s has had a release about every %s", c.catalog, roughly(interval))
	case measured, c.assumed == 0, takes <= c.assumed, slices.ContainsFunc(gaps, func(gap time.Duration) bool { return gap >= takes }):
		return ""
	default:
		cause = fmt.Sprintf("such releases often come every %s (VersionCatalog %s has too little history to tell)", roughly(c.assumed), c.catalog)
	}
	return fmt.Sprintf("its rollout takes %s, and %s. At that pace, releases wait for it or are skipped. "+
		"Raise maxConcurrency, for example to 10%%, shorten soaks, or add maintenance windows", roughly(takes), cause)
}

// gaps returns the times between the releases, the oldest first.
func (c cadence) gaps() (gaps []time.Duration) {
	var last time.Time
	for _, at := range c.releases {
		switch {
		case last.IsZero():
			last = at
		case at.Sub(last) >= correctionTime:
			gaps = append(gaps, at.Sub(last))
			last = at
		}
	}
	return gaps
}

// median returns the typical gap between recent releases. It needs at least two gaps, and prefers the longer one.
func median(gaps []time.Duration) (interval time.Duration, found bool) {
	if len(gaps) < 2 {
		return 0, false
	}
	recent := slices.Sorted(slices.Values(gaps[max(0, len(gaps)-recentGaps):]))
	return recent[len(recent)/2], true
}

func roughly(d time.Duration) string { return text.Duration(d.Round(time.Hour)) }
