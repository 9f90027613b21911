// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package year_test lives through a year of a small fleet in virtual time, with the drafted policies and the real CLI. Scenarios try one
// feature in a new fleet; here patches, minor upgrades, stops and failures meet in clusters that have a history.
//
// Its user does only what the manual and the required actions say. The year runs in place, with images, and with Git, where even seeds
// have pull requests. In AYear/approvals, each patch needs an approval too.
//
//	go test ./test/year -run AYear/git/2 -v   # its history; -details adds the output of commands
//	go test ./test/year -run AYear -seeds 10 -timeout 2h
//
// The judges compare the nodes, the views, the report, each cluster's history and the announcements with the test's own record. A new
// demand is a rule in one of the files judge_*_test.go, and a new field or command gets an event in events_test.go. The clock moves with
// Env.Jump, and no version nears its end of life.
//
// A season (season_*_test.go) runs the drafted policies for weeks without that user, but with bad releases and unrelated faults. It has
// the same fleet, clock, ledger and judge of calls. An ordinary season has only good releases, and clusters with a life of their own:
//
//	go test ./test/year -run '^$' -bench OrdinaryYear -benchtime 1x -v
package year_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"runtime/debug"
	"slices"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/test/sample"
)

var (
	seeds       = flag.Uint64("seeds", 1, "the number of years for each method; Git has one more")
	showDetails = flag.Bool("details", false, "also log the output of each command, and the phases of each ClusterUpgrade")
)

func TestMain(m *testing.M) {
	log.SetLogger(logr.Discard())
	debug.SetGCPercent(800) // The tests keep little memory, and discard much.
	os.Exit(m.Run())
}

// spec describes a year. It consists of terms of equal length, each with one minor upgrade.
type spec struct {
	method method
	seed   uint64
	terms  int
	term   time.Duration
	events []event
	// endsEarly omits the patches after the first minor upgrade.
	endsEarly bool
	// gated means that each wave of the patch policies needs an approval.
	gated bool
}

func TestAYear(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for _, m := range []method{inPlace, withImages, withGit} {
		years := *seeds
		if m == withGit {
			years++ // Only even seeds have pull requests.
		}
		for seed := uint64(1); seed <= years; seed++ {
			t.Run(fmt.Sprint(m, "/", seed), func(t *testing.T) {
				live(t, spec{method: m, seed: seed, terms: 3, term: 122 * day, events: eventsOfAYear})
			})
		}
	}
	for seed := uint64(1); seed <= min(*seeds, 2); seed++ { // In the first, a user rolls back a patch that the control plane keeps.
		t.Run(fmt.Sprint("approvals/", seed), func(t *testing.T) {
			y := live(t, spec{method: withImages, seed: seed, terms: 3, term: 122 * day, events: slices.Concat(eventsOfAYear, eventsOfGates), gated: true})
			y.requireGateEvents()
		})
	}
}

func TestAShortYear(t *testing.T) {
	sample.Long(t)
	y := live(t, spec{method: withImages, seed: 1, terms: 1, term: 17 * week, events: eachEventOnce})
	for _, figure := range []status.Figure{status.FigureClusters, status.FigureBehind} {
		if y.views.seen[figure] == 0 {
			t.Errorf("no sample of the views has had a cluster that counts as %s", figure)
		}
	}
}

func TestAnUndisturbedMinorUpgradeTakesThreeCommandsAndOneCall(t *testing.T) {
	sample.Long(t)
	y := live(t, spec{method: withImages, seed: 1, terms: 1, term: 9 * week})
	if diff := cmp.Diff(map[string]int{"windlass policy new": 1, "kubectl apply": 1, "windlass approve": 1}, y.user.commands); diff != "" {
		t.Errorf("commands (-want +got):\n%s", diff)
	}
	if diff := cmp.Diff(map[string]int{"AwaitingApproval": 1}, y.calls.byReason); diff != "" {
		t.Errorf("calls (-want +got):\n%s", diff)
	}
}

// The day of the revisions decides whether the windows of staging and production fit between two of them.
func TestAMinorUpgradeInPlaceFinishesDespiteWeeklyRevisions(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for seed := range uint64(7) {
		t.Run(releaseDay(seed).String(), func(t *testing.T) {
			live(t, spec{method: inPlace, seed: seed, terms: 1, term: 13 * week, endsEarly: true})
		})
	}
}

// year connects the fleet with those who act on it and those who judge it.
type year struct {
	*fleet
	spec    spec
	vendor  *vendor
	user    *user
	judge   *judge
	calls   *callJudge
	views   *viewJudge
	notices *noticeJudge
	awaited []awaited
}

// live runs a year before its judges, in parallel with other tests.
func live(t *testing.T, s spec) *year {
	t.Parallel()
	f := newYearFleet(t, s.method)
	f.random = rand.New(rand.NewPCG(s.seed, 0))
	y := &year{fleet: f, spec: s, vendor: newVendor(f), judge: newJudge(f), calls: newCallJudge(f, byItem)}
	y.views = newViewJudge(f)
	y.notices = &noticeJudge{fleet: f, shown: map[*cluster][]notice{}, proposed: map[*cluster]*release{}}
	f.onStart = y.notices.judgeStart
	y.user = newUser(f, y.vendor, s.seed)
	f.gated = s.gated
	y.user.setUp()
	y.user.beforeReview = y.judgeUpgradeHistories
	y.drawCalendar()
	end := f.now().Add(time.Duration(s.terms) * s.term)
	f.passUntil(func() bool {
		isFinished := s.endsEarly && !f.minor.lasts.until.IsZero()
		return isFinished || f.now().After(end)
	}, y.visit)
	y.judge.requireFinished(firstMinor + s.terms)
	y.judgeReport()
	y.judgeUpgradeHistories()
	y.judgeEventHistories()
	y.notices.finish()
	if len(s.events) > 0 && y.views.seenNew == 0 {
		t.Error("no sample of the views has had a cluster that was created during the minor upgrade")
	}
	t.Logf("samples of the views by the figures that they had: %v; pages of ended rollouts with a failure: %d", y.views.seen, y.views.seenFailedRollouts)
	t.Logf("samples of policies by their conditions: %v", y.views.seenConditions)
	t.Logf("%d upgrades, %d commands %v, %d calls %v", f.upgrades, total(y.user.commands), y.user.commands, total(y.calls.byReason), y.calls.byReason)
	return y
}

// visit is called whenever the fleet is at rest.
func (y *year) visit() {
	y.judge.visit()
	y.notices.visit()
	y.views.visit()
	for _, item := range y.calls.poll() {
		y.user.page(item)
	}
	y.user.watchMinorUpgrade()
	y.keepAwaited()
}

func total(counts map[string]int) (sum int) {
	for _, n := range counts {
		sum += n
	}
	return sum
}
