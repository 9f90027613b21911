// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/test/virtual"
)

func TestALongNodeLeaseNeitherStallsAControlPlaneNorHidesADeadMember(t *testing.T) {
	t.Parallel()
	withEachRequester(t, func(f quorumFixture) {
		f.NodeLeaseTime = 45 * time.Second
		f.LeaderTime = 30 * 24 * time.Hour // Nothing marks the Node.
		f.script(memberB, virtual.FailsAtOnce, virtual.Succeeds)
		f.requestAll(false)
		f.RunUntil(10*time.Minute, func() bool {
			if strings.Contains(f.reports(), "switched off") {
				f.t.Fatalf("a healthy member is reported:\n%s", f.reports())
			}
			return len(f.Node(memberB).Requests) > 0
		})
		f.SwitchOff(memberC)
		f.wantRequests(5*time.Minute, 1, 1, 0)
		f.wantReport("node eu-cp-3 .* has not renewed its Lease for more than 2m15s")
		f.SwitchOn(memberC)
		f.wantUpgraded(memberA, memberB, memberC)
	})
}
