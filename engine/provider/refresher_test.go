// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
)

func TestAMachineIsRefreshedByTheControllersThatAreThere(t *testing.T) {
	for _, looks := range []int{1, 2, 5} {
		w := newWorld(t, nil)
		w.pass(time.Hour, looks)
		same(t, "refreshes", 1, w.sent)
		same(t, "annotations", map[string]string{
			theirs.Status: "done", theirs.Release: target, ours.Status: "done", protocol.PlanKey: plan,
		}, w.machine().GetAnnotations())
	}
}

// The controllers wake twice when the release goes after the request, and send a second refresh.
func TestTheReleaseGoesInThePatchThatAsks(t *testing.T) {
	w := newWorld(t, nil)
	w.engine()
	a := w.machine().GetAnnotations()
	same(t, "their marks", protocol.Marks{To: target, HasTo: true}, theirs.Read(a))
	same(t, "remembered", protocol.Request{Target: target, Release: before}, protocol.ParseRequest(a[protocol.RequestKey]))
}

func TestEachChangeIsAnAttemptAndTheLastOneIsWaitedFor(t *testing.T) {
	for name, looks := range map[string]int{
		"the engine sees each failure": 1, "the controllers send again before it looks": 3, "they fail twice between two looks": 6,
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, nil)
			w.outcomes = []string{"cannot download", "cannot download", ""}
			w.pass(3*time.Hour, looks)
			same(t, "refreshes", 3, w.sent)
			same(t, "release", target, ours.Read(w.machine().GetAnnotations()).Release)
		})
	}
}

func TestFault01_C105_AMachineThatAlwaysFailsIsRefreshedNoMoreThanIsAllowedAndOnce(t *testing.T) {
	for _, looks := range []int{1, 2, 3} {
		w := newWorld(t, nil)
		w.outcomes = []string{"no space left"}
		w.pass(24*time.Hour, looks)
		if w.sent < 3 || w.sent > 4 {
			t.Errorf("%d refreshes with %d looks between two of the engine", w.sent, looks)
		}
		same(t, "quarantined", true, w.attempt().Quarantined)
		same(t, "what is said", "no space left", w.attempt().LastError)
		same(t, "the request is taken back", false, theirs.Read(w.machine().GetAnnotations()).HasTo)
	}
}

func TestTheReasonOfAFailureMayFollowIt(t *testing.T) {
	for late, want := range map[time.Duration]string{2 * time.Second: "no space left", time.Hour: "no error was reported"} {
		w := newWorld(t, map[string]string{protocol.PlanKey: `{"expectedVersion":"v1.34","maxAttempts":1}`})
		w.outcomes, w.late = []string{"no space left"}, late
		w.pass(time.Minute, 1)
		same(t, "quarantined", true, w.attempt().Quarantined)
		same(t, "what is said after "+late.String(), want, w.attempt().LastError)
	}
}

// abandon lets the last attempt fail. The controllers repeat the refresh before the request is removed, and nothing follows that one.
func (w *world) abandon() {
	w.t.Helper()
	w.engine()
	for range 4 { // it fails, and is sent again
		w.controllers()
	}
	w.annotate(nil, theirs.LastFailed) // the engine has seen the failure before
	w.annotate(map[string]string{theirs.LastFailed: "x"})
	w.annotate(nil, theirs.To)
	w.pass(time.Minute, 0)
	a := w.machine().GetAnnotations()
	same(w.t, "given up", true, w.attempt().Quarantined)
	same(w.t, "in flight for nobody else", false, protocol.Foreign(a))
	same(w.t, "the release says nothing meanwhile", "", ours.Read(a).Release)
	w.annotate(nil, ours.To, ours.Status, ours.ChangeID, ours.LastFailed, protocol.AttemptKey) // the upgrade is withdrawn
}

func TestTheNextUpgradeDoesNotUseTheResultOfAnAbandonedRefresh(t *testing.T) {
	for name, c := range map[string]struct{ next, abandoned string }{
		"another channel after a success": {"channel=1.34-classic/candidate", ""},
		"the same target after a success": {target, ""},
		"the same target after a failure": {target, "cannot download"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, map[string]string{protocol.PlanKey: `{"expectedVersion":"v1.34","maxAttempts":1}`})
			w.outcomes = []string{"cannot download", c.abandoned, ""}
			w.abandon()
			w.annotate(map[string]string{ours.To: c.next})
			w.pass(time.Hour, 1)
			same(t, "refreshes", 3, w.sent)
			same(t, "release", c.next, ours.Read(w.machine().GetAnnotations()).Release)
		})
	}
}

func TestAVersionThatAnAbandonedRefreshInstallsProvesNothing(t *testing.T) {
	w := newWorld(t, map[string]string{protocol.PlanKey: `{"expectedVersion":"v1.34","maxAttempts":2}`})
	w.annotate(map[string]string{
		protocol.RequestKey: protocol.Request{Target: "channel=1.34-classic/candidate"}.Format(), theirs.Status: "in-progress", theirs.ChangeID: "7",
	})
	w.engine()
	w.runs(newVersion)
	w.pass(3*time.Hour, 0) // k8sd refuses the new refresh
	same(t, "release", "", ours.Read(w.machine().GetAnnotations()).Release)
	same(t, "quarantined", true, w.attempt().Quarantined)
}

func TestC104_NothingToRefreshTo(t *testing.T) {
	for name, c := range map[string]struct {
		version string
		release string
	}{
		"the node runs what was asked": {newVersion, target}, "it does not": {oldVersion, ""},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, map[string]string{protocol.PlanKey: `{"expectedVersion":"v1.34","maxAttempts":1}`})
			w.runs(c.version)
			w.engine()
			w.annotate(map[string]string{theirs.Status: "in-progress", theirs.ChangeID: ""})
			w.pass(time.Hour, 0)
			a := w.machine().GetAnnotations()
			same(t, "release", c.release, ours.Read(a).Release)
			same(t, "their request and change", false, theirs.Read(a).Busy())
			if c.release == "" && !strings.Contains(w.attempt().LastError, "no update was available") {
				t.Errorf("says %q", w.attempt().LastError)
			}
		})
	}
}

func TestC099_AChangeThatNeverEndsIsJudgedByTheVersionOfTheNode(t *testing.T) {
	for version, release := range map[string]string{newVersion: target, oldVersion: ""} {
		t.Run(version, func(t *testing.T) {
			w := newWorld(t, map[string]string{protocol.PlanKey: `{"expectedVersion":"v1.34","maxAttempts":1}`})
			w.engine()
			w.annotate(map[string]string{theirs.Status: "in-progress", theirs.ChangeID: "7"})
			w.pass(time.Minute, 0)
			w.runs(version)
			w.pass(time.Hour, 0)
			a := w.machine().GetAnnotations()
			same(t, "release", release, ours.Read(a).Release)
			same(t, "their request and change", false, theirs.Read(a).Busy())
		})
	}
}

func TestARequestThatNobodyAnswersIsTakenBackWithTheReleaseOfBefore(t *testing.T) {
	w := newWorld(t, map[string]string{protocol.PlanKey: `{"expectedVersion":"v1.34","maxAttempts":1}`})
	w.away = true
	w.pass(119*time.Second, 0)
	same(t, "asked", true, theirs.Read(w.machine().GetAnnotations()).HasTo)
	w.pass(time.Minute, 0)
	same(t, "their marks", protocol.Marks{Release: before}, theirs.Read(w.machine().GetAnnotations()))
	same(t, "what is said", "the Canonical Kubernetes providers did not start a refresh within 2m", w.attempt().LastError)
}

func TestARestoredReleaseIsCorrectedIfTheRefreshTakesEffectAfterAll(t *testing.T) {
	for name, c := range map[string]struct {
		then func(*world)
		want string
	}{
		"nothing happens":           {func(*world) {}, before},
		"a change is reported":      {func(w *world) { w.annotate(map[string]string{theirs.Status: "in-progress", theirs.ChangeID: "7"}) }, ""},
		"there was nothing to do":   {func(w *world) { w.annotate(map[string]string{theirs.Status: "in-progress", theirs.ChangeID: ""}) }, target},
		"only the version shows it": {func(w *world) { w.runs(newVersion) }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, map[string]string{protocol.PlanKey: `{"expectedVersion":"v1.34","maxAttempts":1}`})
			w.pass(150*time.Second, 0)
			c.then(w)
			w.pass(time.Hour, 0)
			a := w.machine().GetAnnotations()
			same(t, "release", c.want, a[theirs.Release])
			same(t, "still waited for", time.Time{}, protocol.RepeatUntil(a))
		})
	}
}

func TestNoRequestIsWrittenIfTheVersionChangesAfterTheDecision(t *testing.T) {
	w := newWorld(t, nil)
	decided := capi.ParseMachine(w.machine())
	w.runs("v1.35.0")
	if _, err := w.upgrader.Refresher.Refresh(t.Context(), decided, protocol.Target{Option: protocol.Channel, Value: "1.34"}); err == nil {
		t.Error("no error")
	}
	same(t, "asked", false, theirs.Read(w.machine().GetAnnotations()).HasTo)
}

func TestLaw10_C115_ARequestIsTakenBackWhenMachinesMayNotBeginAnyMore(t *testing.T) {
	w := newWorld(t, map[string]string{protocol.HolderKey: "hub/1"})
	w.away = true
	w.permit(start.Add(5 * time.Second))
	w.pass(9*time.Second, 0)
	same(t, "asked, while a change may just have begun", true, theirs.Read(w.machine().GetAnnotations()).HasTo)
	w.pass(20*time.Second, 0)
	same(t, "their marks", protocol.Marks{Release: before}, theirs.Read(w.machine().GetAnnotations()))
	same(t, "in flight", false, ours.Read(w.machine().GetAnnotations()).InFlight(w.attempt()))

	w.away = false
	w.permit(start.Add(time.Hour))
	w.pass(30*time.Minute, 1)
	same(t, "refreshes", 1, w.sent)
	same(t, "release", target, ours.Read(w.machine().GetAnnotations()).Release)
}

func TestC100_AStatusThatNobodyKnowsIsAFailure(t *testing.T) {
	for _, status := range []string{"", "DONE"} {
		w := newWorld(t, map[string]string{protocol.PlanKey: `{"expectedVersion":"v1.34","maxAttempts":1}`})
		w.engine()
		w.annotate(map[string]string{theirs.ChangeID: "7", theirs.Status: status})
		w.pass(time.Minute, 0)
		same(t, "quarantined", true, w.attempt().Quarantined)
		same(t, "asked", false, theirs.Read(w.machine().GetAnnotations()).HasTo)
	}
}

// C106, C133: the marks of a failure of before go with the request, and their time means nothing.
func TestC106_AnOldFailureMarkIsNoFailure(t *testing.T) {
	w := newWorld(t, map[string]string{
		theirs.Status: "failed", theirs.LastFailed: "Sat, 19 Oct 2044 20:30:00 +0400", theirs.ChangeID: "7",
		protocol.RequestKey: protocol.Request{Target: before}.Format(),
	})
	w.pass(time.Hour, 1)
	same(t, "refreshes", 1, w.sent)
	same(t, "release", target, ours.Read(w.machine().GetAnnotations()).Release)
}

// A machine may carry the target's release and still have to be refreshed: what it gets back proves nothing.
func TestLaw03_AReleaseThatIsGivenBackIsNoSuccess(t *testing.T) {
	w := newWorld(t, map[string]string{
		theirs.Release: target, protocol.PlanKey: `{"expectedVersion":"v1.34","maxAttempts":2}`,
	})
	w.runs(newVersion)
	w.away = true
	w.pass(time.Hour, 0)
	same(t, "quarantined", true, w.attempt().Quarantined)
	same(t, "status", protocol.StatusFailed, ours.Read(w.machine().GetAnnotations()).Status)
}

// K8sd refuses a second refresh while one runs, and the controllers then show no change: that is no failed attempt.
func TestARequestWaitsForARefreshThatWasGivenUp(t *testing.T) {
	w := newWorld(t, map[string]string{protocol.PlanKey: `{"expectedVersion":"v1.34","timeout":"30m","maxAttempts":2}`})
	w.engine()
	w.annotate(map[string]string{theirs.Status: "in-progress", theirs.ChangeID: "7"})
	w.away = true
	w.pass(45*time.Minute, 0) // given up after 30m, and asked for again
	same(t, "attempts", 2, w.attempt().Count)
	same(t, "still asked", true, theirs.Read(w.machine().GetAnnotations()).HasTo)
	w.away = false
	w.pass(time.Hour, 1)
	same(t, "release", target, ours.Read(w.machine().GetAnnotations()).Release)
}

// K8sd accepts a refresh only when the one before has ended. So the next request has to wait for nothing.
func TestARequestWaitsNoLongerOnceAnotherRefreshHasBegun(t *testing.T) {
	for _, looks := range []int{2, 3} { // the third removes the change that failed
		w := newWorld(t, nil)
		w.engine()
		w.annotate(map[string]string{theirs.Status: "in-progress", theirs.ChangeID: "7"})
		w.pass(45*time.Minute, 0) // given up after 30m, and asked for again
		w.outcomes = []string{"cannot download"}
		for range looks {
			w.controllers()
		}
		w.away = true
		w.pass(10*time.Minute, 0)
		same(t, "quarantined", true, w.attempt().Quarantined)
		same(t, "what is said", "the Canonical Kubernetes providers did not start a refresh within 2m", w.attempt().LastError)
	}
}

// Each attempt needs the permission, and one that was taken back before a refresh began is none.
func TestLaw10_AMachineThatFailedIsNotAskedForAgainAfterTheWindow(t *testing.T) {
	w := newWorld(t, map[string]string{protocol.HolderKey: "hub/1"})
	w.permit(start.Add(30 * time.Second))
	w.outcomes = []string{"cannot download"}
	w.engine()
	w.controllers()
	w.controllers()
	w.away = true
	w.pass(24*time.Hour, 0)
	same(t, "asked after the window", false, theirs.Read(w.machine().GetAnnotations()).HasTo)
	same(t, "attempts", 1, w.attempt().Count)
	w.permit(w.Clock.Now().Add(5 * time.Second))
	w.pass(time.Minute, 0)
	same(t, "still asked after the next window", false, theirs.Read(w.machine().GetAnnotations()).HasTo)
	same(t, "attempts after a request that was taken back", 1, w.attempt().Count)
	w.away, w.outcomes = false, []string{""}
	w.permit(w.Clock.Now().Add(time.Hour))
	w.pass(time.Hour, 1)
	same(t, "release", target, ours.Read(w.machine().GetAnnotations()).Release)
}

// The controllers write the status of a machine all the time, so that its resourceVersion is another one.
func TestARequestIsTakenBackByItsValue(t *testing.T) {
	w := newWorld(t, nil)
	w.outcomes = []string{"cannot download"}
	w.engine()
	w.controllers()
	w.controllers()
	seen := w.machine()
	w.annotate(map[string]string{"rack": "7"})
	m := capi.ParseMachine(seen)
	if _, err := w.upgrader.Refresher.TakeBack(t.Context(), m, false); err != nil {
		t.Fatal(err)
	}
	same(t, "asked", false, theirs.Read(w.machine().GetAnnotations()).HasTo)

	w.annotate(map[string]string{theirs.To: "revision=7"}) // a person's
	if _, err := w.upgrader.Refresher.TakeBack(t.Context(), m, false); err == nil {
		t.Error("another request was taken back")
	}
	same(t, "a person's request", "revision=7", theirs.Read(w.machine().GetAnnotations()).To)
}

func TestACrashAfterTheRequestIsContinued(t *testing.T) {
	w := newWorld(t, nil)
	w.engine()
	w.annotate(nil, ours.Status, ours.ChangeID) // the process ended before it wrote what came of the request
	w.pass(time.Hour, 1)
	same(t, "refreshes", 1, w.sent)
	same(t, "release", target, ours.Read(w.machine().GetAnnotations()).Release)
}

// The controllers go on while there is no engine.
func TestACrashBeforeOrAfterAnyWriteLeadsToNoMoreRefreshes(t *testing.T) {
	for name, outcomes := range map[string][]string{"it succeeds": {""}, "it fails once": {"cannot download", ""}} {
		for _, meanwhile := range []int{0, 1, 3} {
			t.Run(fmt.Sprintf("%s, %d looks meanwhile", name, meanwhile), func(t *testing.T) {
				for cut, reached := 1, true; reached; cut++ {
					w := newWorld(t, nil)
					w.outcomes, w.meanwhile = outcomes, meanwhile
					writes, attempts := 0, 0
					w.AtWrite = func() error { // before and after each write
						attempts = max(attempts, w.attempt().Count)
						if writes++; writes == cut {
							panic(errCrash)
						}
						return nil
					}
					w.pass(3*time.Hour, 1)
					reached = writes >= cut
					// With three looks the controllers have repeated a failed refresh before an engine could see it.
					if w.sent != len(outcomes) || meanwhile < 3 && w.sent > attempts {
						t.Errorf("cut %d: %d refreshes in %d attempts", cut, w.sent, attempts)
					}
					same(t, fmt.Sprintf("annotations after cut %d", cut), map[string]string{
						theirs.Status: "done", theirs.Release: target, ours.Status: "done", protocol.PlanKey: plan,
					}, w.machine().GetAnnotations())
				}
			})
		}
	}
}

// docs/protocol.md, fault 6: the controllers write what is asked for by then as the release.
func TestFault06_ReleaseIsWhatWasRefreshedNotWhatAPersonAskedForMeanwhile(t *testing.T) {
	w := newWorld(t, nil)
	w.engine()
	w.controllers()
	w.annotate(map[string]string{theirs.To: "revision=7"})
	w.pass(time.Hour, 1)
	same(t, "refreshes", 1, w.sent)
	same(t, "release", target, ours.Read(w.machine().GetAnnotations()).Release)
}

// FuzzStatus looks for marks that make the engine panic, or go on for ever without waiting.
func FuzzStatus(f *testing.F) {
	f.Add(uint8(0b11111), target, "in-progress", "7", "x", "", `{"target":"`+target+`"}`)
	f.Add(uint8(0b00101), target, "done", "", "", target, "{")
	f.Fuzz(func(t *testing.T, present uint8, to, status, change, failed, release, request string) {
		a := map[string]string{}
		for i, kv := range [][2]string{
			{theirs.To, to},
			{theirs.Status, status},
			{theirs.ChangeID, change},
			{theirs.LastFailed, failed},
			{theirs.Release, release},
			{protocol.RequestKey, request},
		} {
			if present&(1<<i) != 0 {
				a[kv[0]] = strings.ToValidUTF8(kv[1], "")
			}
		}
		w := newWorld(t, a)
		w.away = true
		w.pass(48*time.Hour, 0)
	})
}
