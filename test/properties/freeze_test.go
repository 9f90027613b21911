// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"testing"
	"time"
)

func TestStatusShowsAFreezeWithoutAnEndBeforeItStopsARollout(t *testing.T) {
	t.Parallel()
	const listed = `FREEZES .* freeze-all-\S+ now - \d+ clusters: network`
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.publish(urgentPatch)
		f.Run(time.Minute)
		f.want("freeze --all --for=1h --reason=holiday --timeout=1ms")
		f.want("status", `^Freeze freeze-all-\S+ by \S+ stops all \d+ clusters until \d\d:\d\d UTC. No action required`)
		f.want("freeze --all --reason=network --timeout=1ms")
		f.want("status", `^2 Freezes stop all \d+ clusters. No action required`, listed)
		f.editBoth(atOnce)
		f.Run(2 * time.Hour)
		f.want("status", `^Freeze \S+ by \S+ stops all \d+ clusters until it is thawed. 1 action required`, "windlass thaw")
	})
}
