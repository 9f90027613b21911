// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"testing"

	"github.com/windlass-dev/windlass/engine/capi"
)

func TestTheReleasedFieldBusyIsStillSet(t *testing.T) {
	const want = "its provider reports an update in progress"
	cp := capi.ControlPlane{Updating: true}
	w := &ClusterState{Owners: []NodeGroup{{ControlPlane: true, Pending: pendingControlPlane(cp)}}}
	w.summarizeControlPlane(cp)
	if got := w.Owners[0].Summary.Busy; got != want {
		t.Errorf("Busy is %q, want %q", got, want)
	}
}
