// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/windlass-dev/windlass/engine/capi"
)

func TestControlPlaneIsUnavailableOnlyIfAvailableIsFalse(t *testing.T) {
	type outcome struct {
		Unavailable    bool
		StatusReplicas int32
	}
	for available, want := range map[capi.Status]outcome{capi.True: {false, 2}, capi.Unknown: {false, 2}, capi.False: {true, 2}} {
		var state ClusterState
		state.addControlPlane(schema.GroupVersionKind{}, capi.ControlPlane{Available: available, Replicas: new(int32(1)), StatusReplicas: 2}, false)
		if diff := cmp.Diff(want, outcome{state.Groups[0].Unavailable, state.Groups[0].StatusReplicas}); diff != "" {
			t.Errorf("Available is %v (-want +got):\n%s", available, diff)
		}
	}
}
