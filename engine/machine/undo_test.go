// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/machine"
	"github.com/windlass-dev/windlass/engine/protocol"
)

const (
	hookError     = `Run configure hook of "k8s" snap if present (exit status 1)`
	downloadError = `Download snap "k8s" (4002) from channel "stable" (unexpected EOF)`
)

func TestAnUndoneAttemptIsTheLastIfTheGoalSaysSo(t *testing.T) {
	for name, tc := range map[string]struct {
		message          string
		stop, reasonLate bool
		want             machine.Reason
	}{
		"a hook":                                 {message: hookError, stop: true, want: machine.Quarantined},
		"a hook that the providers report later": {message: hookError, stop: true, reasonLate: true, want: machine.Quarantined},
		"a hook without that goal":               {message: hookError, want: machine.BackingOff},
		"a download":                             {message: downloadError, stop: true, want: machine.BackingOff},
	} {
		t.Run(name, func(t *testing.T) {
			now, o := start.Add(time.Minute), observed(inFlight("1"))
			o.StopAfterUndo = tc.stop
			o.Answer = &machine.Answer{Status: k8sd.Status{Status: k8sd.StatusError, Completed: true, ErrorMessage: tc.message}}
			if tc.reasonLate {
				o.Marks.Status = protocol.StatusFailed
				o.Attempt.FailedAt = now
			}
			annotations := map[string]string{}
			apply(annotations, machine.Next(o, now))
			o.Marks.Status = protocol.StatusFailed
			o.Attempt = read(annotations).Attempt
			if diff := cmp.Diff(tc.want, machine.Next(o, now).Reason); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestAnUndoIsRecordedUntilARefreshCompletes(t *testing.T) {
	earlier := protocol.Undo{SentAt: start.Add(-time.Hour), Version: oldVersion}
	fails := func(message string) func(*machine.Observation) {
		return func(o *machine.Observation) {
			o.Answer = &machine.Answer{Status: k8sd.Status{Status: k8sd.StatusError, Completed: true, ErrorMessage: message}}
		}
	}
	succeeds := func(o *machine.Observation) { o.Marks.Status = protocol.StatusDone }
	for name, tc := range map[string]struct {
		change func(*machine.Observation)
		want   protocol.Undo
	}{
		"another undo":      {fails(hookError), protocol.Undo{SentAt: start, Version: oldVersion}},
		"a failed download": {fails(downloadError), earlier},
		"a new request": {func(o *machine.Observation) {
			o.Marks, o.Attempt = protocol.Annotations{To: target, HasTo: true}, protocol.Attempt{}
		}, earlier},
		"a success":        {succeeds, protocol.Undo{}},
		"nothing was sent": {func(o *machine.Observation) { succeeds(o); o.Attempt.SentAt = time.Time{} }, earlier},
		"nothing to do":    {func(o *machine.Observation) { succeeds(o); o.NoChange = true }, earlier},
	} {
		t.Run(name, func(t *testing.T) {
			o := observed(inFlight("1"))
			o.Installed = &protocol.Installed{Undone: earlier}
			tc.change(&o)
			annotations := map[string]string{protocol.InstalledKey: o.Installed.Format()}
			apply(annotations, machine.Next(o, start.Add(time.Minute)))
			if diff := cmp.Diff(tc.want, protocol.ParseInstalled(annotations[protocol.InstalledKey]).Undone); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
