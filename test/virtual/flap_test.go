// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/test/sample"
)

func TestANodeThatFlapsInStagingMakesNoLagOverdue(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	f := withCalls(trialFleet(t, "eu1", "eu2"))
	f.addStaging("eu2")
	f.setValues(newVersion)
	f.wantCalls(8*day, "status ValueMissing", "ActionRequired ValueMissing eu2")
	f.setValues(newVersion, "a")
	f.wantFleet(3*time.Hour, 1, initial, "a")
	f.wantAdvice("^$")

	f.breakWorkers("eu2")
	f.Run(5 * time.Minute)
	if incidents := f.policy("staging").Status.Incidents; len(incidents) != 1 {
		t.Fatalf("staging has the incidents %+v, want one", incidents)
	}
	f.wantAdvice("^$")
}
