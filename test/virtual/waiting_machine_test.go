// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestAMachineThatWaitsIsNotDone(t *testing.T) {
	t.Parallel()
	for _, keys := range []protocol.Keys{protocol.Own, protocol.Provider} {
		t.Run(keys.To, func(t *testing.T) {
			f := newEngineAlone(t, keys, 3)
			f.upgradeBoth()
			f.SwitchOff(memberC)
			f.set(memberA, keys.To, "revision="+f.PublishSnap(patchOfNext).Revisions[virtual.AMD64])
			for _, wait := range []time.Duration{0, time.Hour} {
				if f.Run(wait); f.marks(memberA).Status == protocol.StatusDone {
					t.Fatalf("after %s, the machine is %q", wait, f.stateOf(memberA))
				}
			}
			f.SwitchOn(memberC)
			f.Run(10 * time.Minute)
			if kubelet := f.NodeState(memberA).Kubelet; kubelet != patchOfNext || f.marks(memberA).Status != protocol.StatusDone {
				t.Errorf("the machine runs %s, and is %q", kubelet, f.stateOf(memberA))
			}
		})
	}
}
