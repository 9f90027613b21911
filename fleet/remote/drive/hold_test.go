// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package drive_test

import (
	"errors"
	"fmt"
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
)

func TestAHoldIsSentAgainOnlyAfterAStatusUpdate(t *testing.T) {
	for name, c := range map[string]struct {
		change string
		want   error
	}{
		"status updates":                {`{"status":{"replicas":%d}}`, nil},
		"a pause by another client":     {`{"metadata":{"annotations":{"cluster.x-k8s.io/paused":"%d"}}}`, drive.ErrStale},
		"spec.paused of another client": {`{"spec":{"paused":true,"replicas":%d}}`, drive.ErrStale},
	} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, object(kinds.Cluster, "eu-1", ours()), object(kinds.MachineDeployment, "md", nil))
			changes := 0
			w.AtWrite = func() error {
				if changes++; changes > 4 {
					return nil
				}
				return w.Client.Patch(t.Context(), w.Get(kinds.MachineDeployment, "md"), client.RawPatch(types.MergePatchType, fmt.Appendf(nil, c.change, changes)))
			}
			err := w.member.SetPaused(t.Context(), w.cluster(), w.owner(kinds.MachineDeployment, "md"), true)
			if held := isHeld(w.owner(kinds.MachineDeployment, "md").Meta); !errors.Is(err, c.want) || held != (c.want == nil) {
				t.Errorf("the error is %v, want %v; held: %t", err, c.want, held)
			}
		})
	}
}

func isHeld(pool capi.Meta) bool {
	_, held := pool.Annotations[workload.HeldKey]
	return held
}
