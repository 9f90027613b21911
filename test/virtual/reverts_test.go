// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestAVersionThatIsRevertedDuringADeferralIsNotWrittenAgain(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, eu(false))
	f.apply(replaceWith("good"))
	f.awaitStart("-cp")
	f.SetField(mgmt, machineDeployment, "eu-md", true, "spec", "paused")
	f.await(3*time.Hour, "eu", "^Deferred")
	f.Run(time.Minute)
	f.SetField(mgmt, virtual.Kubeadm, "eu-cp", virtual.InitialVersion, "spec", "version")
	f.Run(time.Hour)
	f.SetField(mgmt, machineDeployment, "eu-md", false, "spec", "paused")
	f.await(time.Hour, "eu", "^Failed ChangedByOther .* set spec.version of .*/eu-cp to v1.33.4")
	f.request("again", fleetv1.VerbRetry, "eu")
	f.wantSuccess()
}
