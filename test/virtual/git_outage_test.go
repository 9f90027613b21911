// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"slices"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/test/virtual"
)

// outageFrom returns a scenario in which Git is unreachable for twelve minutes, once a function has returned.
func outageFrom(start func(gitFixture)) func(gitFixture) {
	return func(f gitFixture) {
		f.forbidRequiredActions()
		start(f)
		before := f.Git.Requests
		f.Git.Unreachable = "connection refused"
		f.Run(12 * time.Minute)
		if f.Git.Requests == before {
			f.t.Error("the hub made no request during the outage")
		}
		f.Git.Unreachable = ""
		f.wantDone(1)
	}
}

func (f gitFixture) losePushes(n int) {
	f.Git.Timeouts = slices.Repeat([]virtual.WriteTimeout{{Dropped: true}}, n)
}

func TestOnlyALongOutageOfGitRequiresAction(t *testing.T) {
	runChartScenarios(t, map[string]func(gitFixture){
		"before the start": outageFrom(func(gitFixture) {}),
		"without a canary": outageFrom(func(f gitFixture) { f.edit(noCanaries) }),
		"during the push": outageFrom(func(f gitFixture) {
			f.losePushes(1)
			f.RunUntil(time.Hour, func() bool { return len(f.Git.Timeouts) == 0 })
		}),
		"before the sync":      outageFrom(func(f gitFixture) { f.await(5*time.Minute, "eu", "WaitingForSync") }),
		"before the last read": outageFrom(func(f gitFixture) { f.awaitStart("-md2") }),
		"only pushes fail": func(f gitFixture) {
			f.forbidRequiredActions()
			f.losePushes(6)
			f.wantDone(1)
		},
		"pushes keep failing": func(f gitFixture) {
			f.losePushes(100)
			f.Run(40 * time.Minute)
			f.wantAdvice("PushRejected")
		},
		"it lasts": func(f gitFixture) {
			f.Git.Unreachable = "connection refused"
			f.Run(3 * time.Hour)
			f.wantAdvice("^CanaryDeferred; .*connection refused")
		},
	})
}
