// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package orchestrate_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/orchestrate"
	"github.com/windlass-dev/windlass/engine/protocol"
)

func TestNodeGroupReportsTheReasonAndStartOfAWait(t *testing.T) {
	w := newFixture(t, 3, 0)
	w.grant("cp")
	w.ready(2)
	w.Clock.Step(1500 * time.Millisecond)
	w.settle("cp")
	same(t, "annotation", `{"reason":"NotReady","message":"control plane cp has 2 of 3 replicas ready (3 exist)",`+
		`"since":"2026-09-01T12:00:01Z"}`, w.get("cp").GetAnnotations()[protocol.WaitingKey])

	w.ready(1)
	w.Clock.Step(time.Minute)
	writes := len(w.Writes)
	w.settle("cp")
	same(t, "writes while the reason stays", writes, len(w.Writes))

	w.healthy("cp-2", false)
	w.settle("cp")
	same(t, "another reason", orchestrate.MachineUnhealthy, w.waits("cp"))

	w.healthy("cp-2", true)
	w.ready(3)
	w.settle("cp")
	same(t, "marked", []string{"cp-0"}, w.marked())
	same(t, "once it goes on", orchestrate.Reason(""), w.waits("cp"))
}

func TestANodeGroupThatWaitsForItsOwnMachineShowsNoWait(t *testing.T) {
	w := newFixture(t, 3, 2)
	for _, name := range []string{"a", "cp"} {
		w.grant(name)
		w.settle(name)
		w.startRefresh(name + "-0")
		w.settle(name)
		same(t, name, orchestrate.Reason(""), w.waits(name))
		w.completeUpgrade(name + "-0")
		w.settle(name)
		w.annotate(name, nil, keys.To)
	}
}

func TestNodeGroupReportsThatARetryIsNotPermitted(t *testing.T) {
	w := newFixture(t, 1, 2)
	w.grant("a")
	w.settle("a")
	failed := protocol.Attempt{Target: target, Count: 1, SentAt: start, FailedAt: start.Add(time.Minute), LastError: "refused"}
	w.annotate("a-0", map[string]string{protocol.AttemptKey: failed.Format(), keys.LastFailed: "x"})
	w.settle("a")
	same(t, "while it may be tried again", orchestrate.Reason(""), w.waits("a"))
	w.annotate("eu", map[string]string{protocol.StartBeforeKey: protocol.FormatStartBefore(w.Clock.Now())})
	w.settle("a")
	shown, err := protocol.ParseWaiting(w.get("a").GetAnnotations()[protocol.WaitingKey])
	same(t, "reason", string(orchestrate.NotPermitted), shown.Reason)
	same(t, "message", "machine a-0 failed and is waiting to be retried: machines may only start before 2026-09-01T12:00:00Z",
		shown.Message)
	same(t, "error", nil, err)
	w.grant("a")
	w.settle("a")
	same(t, "in the next window", orchestrate.Reason(""), w.waits("a"))
}

// The reason for waiting is removed when the upgrade ends.
func TestNoWaitIsLeftBehind(t *testing.T) {
	for name, c := range map[string]struct {
		end  func(w *fixture)
		want string
	}{
		"by a withdrawal": {func(w *fixture) { w.annotate("a", nil, keys.To, protocol.PlanKey) }, "{}"},
		"by a withdrawal while a machine is in flight": {func(w *fixture) {
			w.annotate("eu", map[string]string{protocol.StartBeforeKey: protocol.FormatStartBefore(w.Clock.Now().Add(time.Hour))})
			w.settle("a")
			w.startRefresh("a-0")
			w.healthy("a-1", false)
			w.annotate("a", map[string]string{protocol.WaitingKey: `{"reason":"NotReady"}`}, keys.To, protocol.PlanKey)
		}, "{status=in-progress}"},
		"since all machines are there": {func(w *fixture) {
			for _, m := range []string{"a-0", "a-1"} {
				w.annotate(m, map[string]string{protocol.InstalledKey: protocol.Installed{Target: target}.Format()})
				w.setKubeletVersion(m, newVersion)
			}
		}, "{status=done,release=" + target + ",planned}"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, 1, 2)
			w.grant("a")
			w.annotate("eu", nil, protocol.StartBeforeKey)
			w.settle("a")
			same(t, "reason shown", orchestrate.NotPermitted, w.waits("a"))
			c.end(w)
			w.settle("a")
			same(t, "owner", c.want, w.marks("a"))
			same(t, "reason shown in the end", orchestrate.Reason(""), w.waits("a"))
		})
	}
}

func TestAPausedNodeGroupKeepsTheWaitThatItShows(t *testing.T) {
	w := newFixture(t, 1, 2)
	w.grant("a")
	w.annotate("eu", nil, protocol.StartBeforeKey)
	w.settle("a")
	w.annotate("a", map[string]string{capi.PausedAnnotation: ""}, keys.To)
	writes := len(w.Writes)
	w.settle("a")
	same(t, "writes", writes, len(w.Writes))
	same(t, "reason shown", orchestrate.NotPermitted, w.waits("a"))
}

func TestMalformedWaitingAnnotationIsRewritten(t *testing.T) {
	w := newFixture(t, 1, 2)
	w.grant("a")
	w.annotate("eu", nil, protocol.StartBeforeKey)
	w.annotate("a", map[string]string{protocol.WaitingKey: "later"})
	w.settle("a")
	same(t, "reason shown", orchestrate.NotPermitted, w.waits("a"))
}

func TestAFailureShowsItsReasonInTheSameWrite(t *testing.T) {
	w := newFixture(t, 1, 2)
	w.grant("a")
	w.annotate("a", map[string]string{keys.To: "1.34"})
	w.settle("a")
	same(t, "an unreadable target", orchestrate.Invalid, w.waits("a"))
	same(t, "writes", 1, len(w.Writes))

	w = newFixture(t, 1, 2)
	w.grant("a")
	w.annotate("a", map[string]string{keys.To: "localPath=/tmp/k8s.snap"})
	w.settle("a")
	same(t, "a file from a folder that is not allowed", orchestrate.Invalid, w.waits("a"))

	w = newFixture(t, 1, 2)
	w.grant("a")
	w.settle("a")
	w.quarantine("a-0")
	writes := len(w.Writes)
	w.settle("a")
	same(t, "attempts used up", orchestrate.MachineQuarantined, w.waits("a"))
	same(t, "writes", writes+1, len(w.Writes))
}
