// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

var gitActions = map[string]func(gitFixture){
	"a retry ends the hourly wait": func(f gitFixture) {
		f.Git.Protected = "protected branch"
		f.wantAfter(15*time.Minute, "^Deferred PushRejected")
		f.wantAdvice("windlass retry")
		f.Git.Protected = ""
		f.request("again", fleetv1.VerbRetry, "eu")
		f.Run(time.Minute)
		f.wantCommits(1)
		f.wantDone(1)
	},
	"the hold of a skipped commit has a warning": func(f gitFixture) {
		f.pushUnapplied()
		f.cancel()
		f.Run(2 * syncTimeout)
		f.wantAdvice("windlass skip")
		f.request("give-up", fleetv1.VerbSkip, "eu")
		for _, pending := range []bool{true, false} {
			f.SuspendSync(pending)
			f.Run(20 * time.Minute)
			if items := f.wantAdvice("PoolHeld"); items[len(items)-1].Hold.PendingCommit != pending {
				f.t.Errorf("got %+v", items[len(items)-1].Hold)
			}
		}
	},
}

func TestTheAdviceForCommitsWorks(t *testing.T) { runGitScenarios(t, gitActions) }
