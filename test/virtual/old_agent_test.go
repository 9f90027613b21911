// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/test/virtual"
)

func TestAnAgentThatIsTooOldGetsNoClusterUntilItIsUpgraded(t *testing.T) {
	t.Parallel()
	f := newStorageFleet(t, virtual.ManagementCluster{Agent: true})
	f.SetOldAgent(mgmt, true)
	f.rollOut()
	f.wantRevisions(time.Hour, 1, noneRefreshed)
	f.wantAdvice("windlass-engine there is too old for this hub")
	f.SetOldAgent(mgmt, false)
	f.wantRevisions(4*time.Hour, 1, allRefreshed)
}

func TestAStartedUpgradeContinuesOnceItsAgentIsUpgraded(t *testing.T) {
	t.Parallel()
	f := newStorageFleet(t, virtual.ManagementCluster{Agent: true})
	f.rollOut()
	f.RunUntil(time.Hour, func() bool { return f.NodeState("a-cp-1").Refreshing })
	f.SetOldAgent(mgmt, true)
	f.wantRevisions(6*time.Hour, 1, "4002 4000 4000 4001 4001 4000 4001") // No further machine starts.
	f.wantAdvice("windlass-engine there is too old for this hub")
	f.SetOldAgent(mgmt, false)
	f.wantRevisions(4*time.Hour, 1, allRefreshed)
}
