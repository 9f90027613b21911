// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package canonical_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
)

func TestMachineIsRefreshedThroughTheProviders(t *testing.T) {
	for _, reconciles := range []int{1, 2, 5} {
		w := newFixture(t, nil)
		w.advance(time.Hour, reconciles)
		same(t, "refreshes", 1, w.sent)
		same(t, "annotations", map[string]string{
			providerKeys.Status: "done", providerKeys.Release: target, engineKeys.Status: "done", protocol.PlanKey: plan, protocol.InstalledKey: installed,
		}, w.machine().GetAnnotations())
	}
}

// If the release were removed after the request, the providers would reconcile twice and send a second refresh.
func TestReleaseIsRemovedInTheRequestPatch(t *testing.T) {
	w := newFixture(t, nil)
	w.engine()
	a := w.machine().GetAnnotations()
	same(t, "their marks", protocol.Annotations{To: target, HasTo: true}, providerKeys.Read(a))
	same(t, "remembered", protocol.Request{Target: target, Release: before}, protocol.ParseRequest(a[protocol.RequestKey]))
}

func TestEachChangeIsAnAttemptAndTheLastOneIsWaitedFor(t *testing.T) {
	for name, reconciles := range map[string]int{
		"the engine sees each failure": 1, "the controllers send again before it looks": 3, "they fail twice between two looks": 6,
	} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, nil)
			w.outcomes = []string{"cannot download", "cannot download", ""}
			w.advance(3*time.Hour, reconciles)
			same(t, "refreshes", 3, w.sent)
			same(t, "release", target, engineKeys.Read(w.machine().GetAnnotations()).Release)
		})
	}
}

func TestFailingMachineGetsAtMostOneExtraRefresh(t *testing.T) {
	for _, reconciles := range []int{1, 2, 3} {
		w := newFixture(t, nil)
		w.outcomes = []string{"no space left"}
		w.advance(24*time.Hour, reconciles)
		if w.sent < 3 || w.sent > 4 {
			t.Errorf("%d refreshes with %d looks between two of the engine", w.sent, reconciles)
		}
		same(t, "quarantined", true, w.attempt().Quarantined)
		same(t, "what is said", "no space left", w.attempt().LastError)
		same(t, "the request is taken back", false, providerKeys.Read(w.machine().GetAnnotations()).HasTo)
	}
}

func TestTheReasonOfAFailureMayFollowIt(t *testing.T) {
	for late, want := range map[time.Duration]string{2 * time.Second: "no space left", time.Hour: "no error was reported"} {
		w := newFixture(t, map[string]string{protocol.PlanKey: `{"expectedVersion":"v1.34","maxAttempts":1}`})
		w.outcomes, w.late = []string{"no space left"}, late
		w.advance(time.Minute, 1)
		same(t, "quarantined", true, w.attempt().Quarantined)
		same(t, "what is said after "+late.String(), want, w.attempt().LastError)
	}
}

// abandon lets the last attempt fail. The controllers repeat the refresh before the request is removed, and nothing follows that one.
func (w *fixture) abandon() {
	w.t.Helper()
	w.engine()
	for range 4 { // it fails, and is sent again
		w.controllers()
	}
	w.annotate(nil, providerKeys.LastFailed) // the engine has seen the failure before
	w.annotate(map[string]string{providerKeys.LastFailed: "x"})
	w.annotate(nil, providerKeys.To)
	w.advance(time.Minute, 0)
	a := w.machine().GetAnnotations()
	same(w.t, "given up", true, w.attempt().Quarantined)
	same(w.t, "in flight for nobody else", false, protocol.Foreign(a))
	same(w.t, "the release says nothing meanwhile", "", engineKeys.Read(a).Release)
	w.annotate(nil, engineKeys.To, engineKeys.Status, engineKeys.ChangeID, engineKeys.LastFailed, protocol.AttemptKey) // the upgrade is withdrawn
}

func TestTheNextUpgradeDoesNotUseTheResultOfAnAbandonedRefresh(t *testing.T) {
	for name, c := range map[string]struct{ next, abandoned string }{
		"another channel after a success": {"channel=1.34-classic/candidate", ""},
		"the same target after a success": {target, ""},
		"the same target after a failure": {target, "cannot download"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, map[string]string{protocol.PlanKey: `{"expectedVersion":"v1.34","maxAttempts":1}`})
			w.outcomes = []string{"cannot download", c.abandoned, ""}
			w.abandon()
			w.annotate(map[string]string{engineKeys.To: c.next})
			w.advance(time.Hour, 1)
			same(t, "refreshes", 3, w.sent)
			same(t, "release", c.next, engineKeys.Read(w.machine().GetAnnotations()).Release)
		})
	}
}

func TestAVersionThatAnAbandonedRefreshInstallsProvesNothing(t *testing.T) {
	w := newFixture(t, map[string]string{protocol.PlanKey: `{"expectedVersion":"v1.34","maxAttempts":2}`})
	w.annotate(map[string]string{
		protocol.RequestKey: protocol.Request{Target: "channel=1.34-classic/candidate"}.Format(), providerKeys.Status: "in-progress", providerKeys.ChangeID: "7",
	})
	w.engine()
	w.runs(newVersion)
	w.advance(3*time.Hour, 0) // k8sd refuses the new refresh
	same(t, "release", "", engineKeys.Read(w.machine().GetAnnotations()).Release)
	same(t, "quarantined", true, w.attempt().Quarantined)
}

func TestRefreshWithNothingToDoIsDecidedByTheNodeVersion(t *testing.T) {
	for name, c := range map[string]struct {
		version string
		release string
	}{
		"the node runs the target": {newVersion, target}, "it does not": {oldVersion, ""},
	} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, map[string]string{protocol.PlanKey: `{"expectedVersion":"v1.34","maxAttempts":1}`})
			w.runs(c.version)
			w.engine()
			w.annotate(map[string]string{providerKeys.Status: "in-progress", providerKeys.ChangeID: ""})
			w.advance(time.Hour, 0)
			a := w.machine().GetAnnotations()
			same(t, "release", c.release, engineKeys.Read(a).Release)
			same(t, "their request and change", false, providerKeys.Read(a).Busy())
			if c.release == "" && !strings.Contains(w.attempt().LastError, "no update was available") {
				t.Errorf("says %q", w.attempt().LastError)
			}
		})
	}
}

func TestAChangeThatNeverEndsIsJudgedByTheVersionOfTheNode(t *testing.T) {
	for version, release := range map[string]string{newVersion: target, oldVersion: ""} {
		t.Run(version, func(t *testing.T) {
			w := newFixture(t, map[string]string{protocol.PlanKey: `{"expectedVersion":"v1.34","maxAttempts":1}`})
			w.engine()
			w.annotate(map[string]string{providerKeys.Status: "in-progress", providerKeys.ChangeID: "7"})
			w.advance(time.Minute, 0)
			w.runs(version)
			w.advance(time.Hour, 0)
			a := w.machine().GetAnnotations()
			same(t, "release", release, engineKeys.Read(a).Release)
			same(t, "their request and change", false, providerKeys.Read(a).Busy())
		})
	}
}

func TestIgnoredRequestIsRevokedAndTheReleaseRestored(t *testing.T) {
	w := newFixture(t, map[string]string{protocol.PlanKey: `{"expectedVersion":"v1.34","maxAttempts":1}`})
	w.away = true
	w.advance(119*time.Second, 0)
	same(t, "asked", true, providerKeys.Read(w.machine().GetAnnotations()).HasTo)
	w.advance(time.Minute, 0)
	same(t, "their marks", protocol.Annotations{Release: before}, providerKeys.Read(w.machine().GetAnnotations()))
	same(t, "what is said", notStarted, w.attempt().LastError)
}

func TestARestoredReleaseIsCorrectedIfTheRefreshTakesEffectAfterAll(t *testing.T) {
	for name, c := range map[string]struct {
		then func(*fixture)
		want string
	}{
		"nothing happens": {func(*fixture) {}, before},
		"a change is reported": {func(w *fixture) {
			w.annotate(map[string]string{providerKeys.Status: "in-progress", providerKeys.ChangeID: "7"})
		}, ""},
		"there was nothing to do": {func(w *fixture) {
			w.annotate(map[string]string{providerKeys.Status: "in-progress", providerKeys.ChangeID: ""})
		}, target},
		"only the version shows it": {func(w *fixture) { w.runs(newVersion) }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, map[string]string{protocol.PlanKey: `{"expectedVersion":"v1.34","maxAttempts":1}`})
			w.advance(150*time.Second, 0)
			c.then(w)
			w.advance(time.Hour, 0)
			a := w.machine().GetAnnotations()
			same(t, "release", c.want, a[providerKeys.Release])
			same(t, "still waited for", time.Time{}, protocol.RepeatUntil(a))
		})
	}
}

func TestNoRequestIsWrittenIfTheVersionChangesAfterTheDecision(t *testing.T) {
	w := newFixture(t, nil)
	decided := capi.ParseMachine(w.machine())
	w.runs("v1.35.0")
	if _, err := w.upgrader.Refresher.Refresh(t.Context(), decided, protocol.Target{Option: protocol.Channel, Value: "1.34"}); err == nil {
		t.Error("no error")
	}
	same(t, "asked", false, providerKeys.Read(w.machine().GetAnnotations()).HasTo)
}

func TestRequestIsRevokedWhenMachinesMayNoLongerStart(t *testing.T) {
	w := newFixture(t, map[string]string{protocol.HolderKey: "hub/1"})
	w.away = true
	w.permit(start.Add(5 * time.Second))
	w.advance(9*time.Second, 0)
	same(t, "asked, while a change may just have begun", true, providerKeys.Read(w.machine().GetAnnotations()).HasTo)
	w.advance(20*time.Second, 0)
	same(t, "their marks", protocol.Annotations{Release: before}, providerKeys.Read(w.machine().GetAnnotations()))
	same(t, "in flight", false, engineKeys.Read(w.machine().GetAnnotations()).InFlight(w.attempt()))

	w.away = false
	w.permit(start.Add(time.Hour))
	w.advance(30*time.Minute, 1)
	same(t, "refreshes", 1, w.sent)
	same(t, "release", target, engineKeys.Read(w.machine().GetAnnotations()).Release)
}

func TestUnknownStatusIsAFailure(t *testing.T) {
	for _, status := range []string{"", "DONE"} {
		w := newFixture(t, map[string]string{protocol.PlanKey: `{"expectedVersion":"v1.34","maxAttempts":1}`})
		w.engine()
		w.annotate(map[string]string{providerKeys.ChangeID: "7", providerKeys.Status: status})
		w.advance(time.Minute, 0)
		same(t, "quarantined", true, w.attempt().Quarantined)
		same(t, "asked", false, providerKeys.Read(w.machine().GetAnnotations()).HasTo)
	}
}

// The request removes the annotations of an earlier failure, regardless of their timestamp.
func TestOldFailureAnnotationIsIgnored(t *testing.T) {
	w := newFixture(t, map[string]string{
		providerKeys.Status: "failed", providerKeys.LastFailed: "Sat, 19 Oct 2044 20:30:00 +0400", providerKeys.ChangeID: "7",
		protocol.RequestKey: protocol.Request{Target: before}.Format(),
	})
	w.advance(time.Hour, 1)
	same(t, "refreshes", 1, w.sent)
	same(t, "release", target, engineKeys.Read(w.machine().GetAnnotations()).Release)
}

// A machine may have the target's release and still need a refresh, so a restored release proves nothing.
func TestRestoredReleaseIsNotASuccess(t *testing.T) {
	w := newFixture(t, map[string]string{
		providerKeys.Release: target, protocol.PlanKey: `{"expectedVersion":"v1.34","maxAttempts":2}`,
	})
	w.runs(newVersion)
	w.away = true
	w.advance(time.Hour, 0)
	same(t, "quarantined", true, w.attempt().Quarantined)
	same(t, "status", protocol.StatusFailed, engineKeys.Read(w.machine().GetAnnotations()).Status)
}

// k8sd refuses a second refresh while one runs, so the providers report no change. That is not a failed attempt.
func TestRequestWaitsForAnAbandonedRefresh(t *testing.T) {
	w := newFixture(t, map[string]string{protocol.PlanKey: `{"expectedVersion":"v1.34","timeout":"30m","maxAttempts":2}`})
	w.engine()
	w.annotate(map[string]string{providerKeys.Status: "in-progress", providerKeys.ChangeID: "7"})
	w.away = true
	w.advance(45*time.Minute, 0) // abandoned after 30m, and requested again
	same(t, "attempts", 2, w.attempt().Count)
	same(t, "still asked", true, providerKeys.Read(w.machine().GetAnnotations()).HasTo)
	w.away = false
	w.advance(time.Hour, 1)
	same(t, "release", target, engineKeys.Read(w.machine().GetAnnotations()).Release)
}

// K8sd accepts a refresh only when the one before has ended. So the next request has to wait for nothing.
func TestRequestStopsWaitingOnceAnotherRefreshHasStarted(t *testing.T) {
	for _, reconciles := range []int{2, 3} { // the third removes the change that failed
		w := newFixture(t, nil)
		w.engine()
		w.annotate(map[string]string{providerKeys.Status: "in-progress", providerKeys.ChangeID: "7"})
		w.advance(45*time.Minute, 0) // abandoned after 30m, and requested again
		w.outcomes = []string{"cannot download"}
		for range reconciles {
			w.controllers()
		}
		w.away = true
		w.advance(10*time.Minute, 0)
		same(t, "quarantined", true, w.attempt().Quarantined)
		same(t, "what is said", "after an attempt that may have changed the node: "+notStarted, w.attempt().LastError)
	}
}

// Each attempt requires the start permission. A request that was revoked before its refresh started does not count as an attempt.
func TestFailedMachineIsNotRetriedAfterTheWindow(t *testing.T) {
	w := newFixture(t, map[string]string{protocol.HolderKey: "hub/1"})
	w.permit(start.Add(30 * time.Second))
	w.outcomes = []string{"cannot download"}
	w.engine()
	w.controllers()
	w.controllers()
	w.away = true
	w.advance(24*time.Hour, 0)
	same(t, "asked after the window", false, providerKeys.Read(w.machine().GetAnnotations()).HasTo)
	same(t, "attempts", 1, w.attempt().Count)
	w.permit(w.Clock.Now().Add(5 * time.Second))
	w.advance(time.Minute, 0)
	same(t, "still asked after the next window", false, providerKeys.Read(w.machine().GetAnnotations()).HasTo)
	same(t, "attempts after a request that was taken back", 1, w.attempt().Count)
	w.away, w.outcomes = false, []string{""}
	w.permit(w.Clock.Now().Add(time.Hour))
	w.advance(time.Hour, 1)
	same(t, "release", target, engineKeys.Read(w.machine().GetAnnotations()).Release)
}

// The providers update the status of a machine constantly, which changes its resourceVersion.
func TestRevocationTestsTheValueInsteadOfTheResourceVersion(t *testing.T) {
	w := newFixture(t, nil)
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
	same(t, "asked", false, providerKeys.Read(w.machine().GetAnnotations()).HasTo)

	w.annotate(map[string]string{providerKeys.To: "revision=7"}) // a user's request
	if _, err := w.upgrader.Refresher.TakeBack(t.Context(), m, false); err == nil {
		t.Error("another request was taken back")
	}
	same(t, "a person's request", "revision=7", providerKeys.Read(w.machine().GetAnnotations()).To)
}

func TestACrashAfterTheRequestIsContinued(t *testing.T) {
	w := newFixture(t, nil)
	w.engine()
	w.annotate(nil, engineKeys.Status, engineKeys.ChangeID) // the process crashed before it recorded the result
	w.advance(time.Hour, 1)
	same(t, "refreshes", 1, w.sent)
	same(t, "release", target, engineKeys.Read(w.machine().GetAnnotations()).Release)
}

// The providers continue while no engine is running.
func TestACrashBeforeOrAfterAnyWriteLeadsToNoMoreRefreshes(t *testing.T) {
	for name, outcomes := range map[string][]string{"it succeeds": {""}, "it fails once": {"cannot download", ""}} {
		for _, meanwhile := range []int{0, 1, 3} {
			t.Run(fmt.Sprintf("%s, %d looks meanwhile", name, meanwhile), func(t *testing.T) {
				for cut, reached := 1, true; reached; cut++ {
					w := newFixture(t, nil)
					w.outcomes, w.meanwhile = outcomes, meanwhile
					writes, attempts := 0, 0
					w.AtWrite = func() error { // before and after each write
						attempts = max(attempts, w.attempt().Count)
						if writes++; writes == cut {
							panic(errCrash)
						}
						return nil
					}
					w.advance(3*time.Hour, 1)
					reached = writes >= cut
					// With three reconciles the controllers have repeated a failed refresh before an engine could see it.
					if w.sent != len(outcomes) || meanwhile < 3 && w.sent > attempts {
						t.Errorf("cut %d: %d refreshes in %d attempts", cut, w.sent, attempts)
					}
					same(t, fmt.Sprintf("annotations after cut %d", cut), map[string]string{
						providerKeys.Status: "done", providerKeys.Release: target, engineKeys.Status: "done", protocol.PlanKey: plan, protocol.InstalledKey: installed,
					}, w.machine().GetAnnotations())
				}
			})
		}
	}
}

// The providers record the latest request as the release, even if they installed another target.
func TestReleaseRecordsTheInstalledTargetNotALaterUserRequest(t *testing.T) {
	w := newFixture(t, nil)
	w.engine()
	w.controllers()
	w.annotate(map[string]string{providerKeys.To: "revision=7"})
	w.advance(time.Hour, 1)
	same(t, "refreshes", 1, w.sent)
	same(t, "release", target, engineKeys.Read(w.machine().GetAnnotations()).Release)
}

// FuzzStatus looks for annotations that make the engine panic, or loop forever without waiting.
func FuzzStatus(f *testing.F) {
	f.Add(uint8(0b11111), target, "in-progress", "7", "x", "", `{"target":"`+target+`"}`)
	f.Add(uint8(0b00101), target, "done", "", "", target, "{")
	f.Fuzz(func(t *testing.T, present uint8, to, status, change, failed, release, request string) {
		a := map[string]string{}
		for i, kv := range [][2]string{
			{providerKeys.To, to},
			{providerKeys.Status, status},
			{providerKeys.ChangeID, change},
			{providerKeys.LastFailed, failed},
			{providerKeys.Release, release},
			{protocol.RequestKey, request},
		} {
			if present&(1<<i) != 0 {
				a[kv[0]] = strings.ToValidUTF8(kv[1], "")
			}
		}
		w := newFixture(t, a)
		w.away = true
		w.advance(48*time.Hour, 0)
	})
}

func TestTheLateResultOfADuplicateRequestIsNoForeignUpgrade(t *testing.T) {
	w := newFixture(t, nil)
	w.advance(time.Hour, 1)
	w.annotate(map[string]string{providerKeys.Status: "in-progress", providerKeys.ChangeID: ""})
	same(t, "foreign without a change", false, protocol.Foreign(w.machine().GetAnnotations()))
	w.annotate(map[string]string{providerKeys.ChangeID: "7"})
	same(t, "foreign with a change", true, protocol.Foreign(w.machine().GetAnnotations()))
}

const notStarted = "the refresh did not start. Likely causes: the snap store is unreachable or rate limited, it lacks the revision or " +
	`channel, or a k8s command or another snap change is running. To see the cause, run "sudo snap refresh k8s --amend ` +
	`--channel=1.34-classic/stable" on node node-0 (no change of snapd was reported within 2m)`
