// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"testing"
	"time"
)

func TestARestartFinishesAPoolThatWasHeldBeforeItsLastDeletion(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.offerMinor()
		f.createMinor("minor-1-34", linkedMinor)
		f.require(f.RunUntil(time.Hour, func() bool { return f.Object(mgmt, "Machine", "s1-md-2") != nil }), "no worker was created")
		f.actOnMinor("cancel")
		f.wantOnly(30*time.Minute, nextMinor)
		f.weekly("staging", f.Clock.Now(), 12*time.Hour)
		f.actOnMinor("restart")
		f.wantOnly(30*time.Minute, nextMinor, "s1")
	})
}

func TestARestartRepeatsNoSoakAfterWhichTheNextWaveHasStarted(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.startMinor(linkedMinor)
		f.approveMinor()
		f.await(3*longSoak, nextMinor, "p2")
		f.actOnMinor("cancel")
		f.Run(20 * time.Minute)
		f.actOnMinor("restart")
		f.want("approve minor-1-34 --all --reason=ok", "!production-canaries")
		f.wantOnly(time.Hour, nextMinor, f.clusters...)
	})
}
