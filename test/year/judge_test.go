// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// longestLag is how long a cluster may lack a good patch while nothing stops it. Staging takes up to eight days with minAge and its
// window, and production ten more. A cluster may then miss one window because of a canary or the minor upgrade.
const longestLag = 25 * day

// judge follows each cluster across all policies. It compares the nodes with the ledger.
type judge struct{ *fleet }

func newJudge(f *fleet) *judge {
	j := &judge{f}
	f.startWriteJudges(j.forbidsStart)
	f.onArrival = j.judgeArrival
	return j
}

// clusterRules apply at each visit. Like the other rules, each returns a violation, or else nothing.
var clusterRules = []func(*judge, *cluster) string{(*judge).lacksPatch, (*judge).isLeftBehind}

func (j *judge) visit() {
	j.judgeWrites()
	for _, c := range j.existing(staging, production) {
		for _, rule := range clusterRules {
			if violation := rule(j, c); violation != "" {
				j.object("%s %s", c.name, violation)
			}
		}
	}
}

// lacksPatch finds a cluster that no policy patches any more.
func (j *judge) lacksPatch(c *cluster) string {
	runs := c.oldest()
	i := slices.IndexFunc(j.releases, func(r *release) bool { return r.minor == runs.minor && r.number > runs.number && !r.bad })
	if i < 0 {
		return ""
	}
	since := slices.MaxFunc([]time.Time{j.releases[i].at, c.exists.from, c.lastStay().from}, time.Time.Compare)
	if j.Clock.Since(since) <= longestLag+j.delaySince(c, since) {
		return ""
	}
	return "still lacks " + j.releases[i].String()
}

// delaySince returns by how much stops and broken clusters may have delayed a cluster. Each can cost one more window than it lasts.
func (j *judge) delaySince(c *cluster, since time.Time) (delay time.Duration) {
	add := func(p period) {
		if p.until.IsZero() || p.until.After(since) {
			delay += p.length(j.now()) + week
		}
	}
	for _, s := range j.stops {
		if s.covers(c) || s.cluster.tier == staging {
			add(s.period)
		}
	}
	for _, x := range j.causes {
		if x.kind == badRelease {
			add(x.period)
		}
	}
	return delay
}

// isLeftBehind finds a cluster that lacks a minor version whose upgrade is reported as finished.
func (j *judge) isLeftBehind(c *cluster) string {
	if j.minor.lasts.until.IsZero() || c.oldest().minor >= j.minor.to {
		return ""
	}
	return "is left behind by " + j.minor.policy
}

// requireFinished is called when the time for a minor upgrade is over.
func (j *judge) requireFinished(minor int) {
	for _, c := range j.existing(staging, production) {
		if c.oldest().minor != minor {
			j.fail("%s still runs %s", c.name, c.oldest())
		}
		if record := j.Object(mgmt, "Cluster", c.name).GetAnnotations()[fleetv1.MinorUpgradeAnnotation]; record != "" {
			j.object("%s still records the minor upgrade %s", c.name, record)
		}
	}
	if j.minor.lasts.contains(j.now()) {
		j.fail("%s does not report that it has finished", j.minor.policy)
	}
}
