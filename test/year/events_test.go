// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// event is something that happens beside the regular releases. It is called when a minor upgrade starts, and draws its own time.
type event func(*year)

var (
	eachEventOnce = []event{
		soon((*year).vulnerability), soon((*year).badPatch), soon((*year).freezeFleet), soon((*year).deferCluster),
		(*year).createClusterMidway, soon((*year).deleteCluster), (*year).cancelInACluster,
	}
	eventsOfAYear = slices.Concat(eachEventOnce, []event{
		soon((*year).vulnerability), soon((*year).freezeCluster), soon((*year).createCluster), soon((*year).restartHub),
		later((*year).freezeFleet), later((*year).deferCluster), later((*year).deleteCluster), later((*year).restartHub),
	})
)

// soon lets an event meet the minor upgrade.
func soon(e event) event {
	return func(y *year) { y.schedule(y.between(0, 3*week), func() { e(y) }) }
}

// later lets it meet the patches that follow.
func later(e event) event {
	return func(y *year) { y.schedule(y.between(6*week, 11*week), func() { e(y) }) }
}

// releaseDay is the day on which the vendor publishes. Seven consecutive seeds have each day once.
func releaseDay(seed uint64) time.Weekday { return time.Weekday((5 + 3*seed) % 7) }

// drawCalendar schedules the releases and the minor upgrades, and deals the events to those.
func (y *year) drawCalendar() {
	s := y.spec
	first := time.Duration(releaseDay(s.seed)-y.now().Weekday()+7)%7*day + 5*time.Hour
	for n := range time.Duration(s.terms) * s.term / week {
		if at := first + time.Duration(int(n)*7)*day; n%4 == 0 {
			y.schedule(at, y.vendor.publishPatches)
		} else if y.method == inPlace {
			y.schedule(at, y.vendor.publishRevisions)
		}
	}
	var starts []time.Duration
	for n := range s.terms {
		begins := time.Duration(n) * s.term
		starts = append(starts, begins+y.between(week, 3*week))
		y.schedule(begins+day, y.vendor.publishMinor)
		y.schedule(starts[n], func() {
			y.judge.requireFinished(firstMinor + n)
			y.user.startMinorUpgrade(firstMinor + n + 1)
		})
	}
	for i, n := range y.random.Perm(len(s.events)) {
		y.schedule(starts[i%s.terms], func() { s.events[n](y) })
	}
	if y.method == withGit && s.seed%2 == 0 {
		y.requireReviews()
	}
}

func (y *year) drawCluster(tiers ...string) *cluster {
	all := y.existing(tiers...)
	return all[y.random.IntN(len(all))]
}

// vulnerability is fixed in each minor version at once.
func (y *year) vulnerability() {
	y.vulnerabilities++
	y.vendor.publishPatches()
	fixes := y.vendor.maintained()
	runsNewest := func(c *cluster) bool { return c.newest().minor == y.minor.to }
	if !slices.ContainsFunc(y.clusters, runsNewest) && y.random.IntN(2) == 0 { // The user names only the versions that the fleet runs.
		fixes = fixes[:1]
	}
	y.user.expedite(fixes, bypassWindows)
}

// badPatch breaks the application, in one of the minor versions. The user blocks it when that becomes public.
func (y *year) badPatch() {
	maintained := y.vendor.maintained()
	previous := maintained[y.random.IntN(len(maintained))]
	r := y.vendor.publish(previous.minor, previous.patch+1)
	r.bad = true
	y.note("  it is bad")
	if r.minor == y.minor.to {
		y.addApprovalCause("its release may be bad")
	}
	y.schedule(y.between(2*day, 12*day), func() { y.user.block(r) })
}

func (y *year) freezeFleet() { y.user.freeze(nil, y.between(2*day, 12*day)) }

func (y *year) freezeCluster() {
	y.user.freeze(y.drawCluster(staging, production), y.between(2*day, 12*day))
}

// deferCluster is an annotation by the cluster owner, within deferral.max.
func (y *year) deferCluster() {
	c, until := y.drawCluster(staging, production), y.now().Add(y.between(3*day, 12*day)).Truncate(time.Second)
	y.note("%s is deferred until %s", c.name, until.Format(time.DateTime))
	y.Annotate(mgmt, "Cluster", c.name, map[string]string{fleetv1.DeferUntilAnnotation: until.Format(time.RFC3339) + "; product launch"})
	y.stops = append(y.stops, &stop{period{y.now(), until}, deferral, c})
}

// createCluster uses the oldest version in production, since teams update their templates last.
func (y *year) createCluster() {
	oldest := slices.MinFunc(y.existing(production), func(a, b *cluster) int { return compareReleases(a.oldest(), b.oldest()) })
	y.addCluster(regions[1+y.random.IntN(2)].name, oldest.oldest())
	y.addApprovalCause("a cluster is new")
}

// createClusterMidway waits until the minor upgrade has reached a cluster, so that its plan certainly lacks the new one.
func (y *year) createClusterMidway() {
	hasStarted := func() bool {
		return slices.ContainsFunc(y.clusters, func(c *cluster) bool { return c.newest().minor == y.minor.to })
	}
	delay := y.between(0, 3*day)
	y.when(hasStarted, func() { y.schedule(delay, y.createCluster) })
}

func (y *year) deleteCluster() {
	c := y.drawCluster(production)
	c.endStay(y.now())
	y.removeCluster(c)
}

// cancelInACluster waits until one of the first three clusters has the new minor version on its control plane.
func (y *year) cancelInACluster() {
	nth, lasts := 1+y.random.IntN(3), y.between(2*day, 10*day)
	y.onMachine = func() {
		started := slices.DeleteFunc(slices.Clone(y.clusters), func(c *cluster) bool { return c.newest().minor < y.minor.to })
		if len(started) >= nth {
			y.onMachine = func() {}
			y.schedule(y.RefreshTime, func() { y.user.cancelMinorUpgrade(lasts) })
		}
	}
}

// requireReviews makes the hub propose its commits. Reviewers merge them within hours, except during a Freeze.
func (y *year) requireReviews() {
	virtual.Edit(y.Env, virtual.RepositoryName, func(r *fleetv1.ClusterRepository) { r.Spec.PushBranch = "windlass" })
	y.Git.OnProposal = func(b virtual.GitBranch) {
		y.notices.judgeProposal(b)
		y.review(b)
	}
}

func (y *year) review(b virtual.GitBranch) {
	y.schedule(y.between(time.Hour, 8*time.Hour), func() {
		if current, found := y.Git.ProposalOf(b.Cluster); !found || current.Name != b.Name {
			return
		}
		if y.isStopped(y.cluster(b.Cluster), freeze, y.now()) {
			y.review(b)
			return
		}
		y.note("%s is merged", b.Name)
		if err := y.MergeAndDelete(b.Name, virtual.Squash); err != nil {
			y.fail("%v", err)
		}
	})
}
