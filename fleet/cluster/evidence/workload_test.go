// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package evidence

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

func TestAnAbortIsNotVerifiedWhileKubeadmHasTheAbortedVersion(t *testing.T) {
	const stale = `ConfigMap kube-system/kubeadm-config of the workload cluster still has kubernetesVersion "v1.33.9"; set that to v1.33.4`
	for name, c := range map[string]struct {
		stored       string
		controlPlane bool
		want         string
	}{
		"it was reset":             {stored: "v1.33.4", controlPlane: true},
		"it has the aborted patch": {stored: "v1.33.9", controlPlane: true, want: stale},
		"it was not read":          {controlPlane: true},
		"workers do not verify it": {stored: "v1.33.9"},
	} {
		var group workload.NodeGroup
		group.ControlPlane = c.controlPlane
		got := kubeadmConfig(Subject{Group: group, Version: "v1.33.4", Workload: &Workload{KubeadmConfig: c.stored}})
		if diff := cmp.Diff(c.want, got.contradiction); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
