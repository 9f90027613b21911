// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestAMachinePoolThatAPendingCommitWouldReachRequiresAction(t *testing.T) {
	const warning = "MachinePool/eu-late cannot be held"
	addPool := func(f gitFixture) {
		f.eu().AddPool(capi.MachinePoolKind, "eu-late", 1)
		f.Run(time.Minute)
	}
	runChartScenarios(t, map[string]func(gitFixture){
		"during the review, until the pool is deleted": func(f gitFixture) {
			f.requireReviews()
			f.awaitProposal("eu")
			addPool(f)
			f.wantAdvice(warning + ".*do not merge")
			f.eu().DeletePool(capi.MachinePoolKind, "eu-late")
			f.Run(10 * time.Minute)
			f.wantAdvice("^$")
		},
		"after the merge, also if the rollout is cancelled": func(f gitFixture) {
			f.requireReviews()
			branch := f.awaitProposal("eu")
			f.SuspendSync(true)
			f.mergeBranch(branch.Name, virtual.Squash)
			f.await(10*time.Minute, "eu", "WaitingForSync")
			addPool(f)
			f.wantAdvice(warning + ".*revert the commit")
			f.cancel()
			f.Run(time.Minute)
			f.wantAdvice(warning)
		},
		"after a push, until it is applied": func(f gitFixture) {
			f.pushUnapplied()
			addPool(f)
			f.wantAdvice(warning + ".*revert the commit")
			f.SuspendSync(false)
			f.await(2*time.Hour, "eu", "^Succeeded")
			f.wantAdvice("^$")
		},
	})
}
