// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"testing"
	"time"
)

func TestStatusShowsAFreezeWithoutAnEndBeforeItStopsARollout(t *testing.T) {
	const warning = `Warning: Freeze freeze-all-\S+ in namespace fleet stops upgrades until it is thawed: network`
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.publish(urgentPatch)
		f.Run(time.Minute)
		f.want("freeze --all --for=1h --reason=holiday --timeout=1ms")
		f.want("status", "!Warning")
		f.want("freeze --all --reason=network --timeout=1ms")
		f.want("status", "^No action required", warning)
		f.editBoth(atOnce)
		f.Run(2 * time.Hour)
		f.want("status", "^1 action required", "windlass thaw", "!Warning")
	})
}
