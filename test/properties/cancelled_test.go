// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/test/virtual"
)

func TestTheAdviceForABrokenClusterDoesNotPromiseThatACancelledRolloutContinues(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{inPlace}, func(f *stagedFleet) {
		f.editBoth(atOnce)
		f.publish(urgentPatch)
		// The worker goes last, so no machine keeps the old version.
		f.require(f.RunUntil(2*time.Hour, func() bool { return len(f.Node("s1-md-1").Requests) > 0 }), "the worker was not refreshed")
		f.EditNode("s1-md-1", func(n *virtual.Node) { n.NotReady = true })
		f.Run(4 * time.Hour)
		f.want("cancel staging --reason=test --timeout=1ms")
		f.Run(time.Hour)
		f.want("status", "ClusterBroken", "Repair it yourself", "!and it continues")
	})
}
