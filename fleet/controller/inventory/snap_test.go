// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/inventory"
)

const canonicalObjects = `
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Cluster
  metadata: {name: eu}
  spec: {controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: CK8sControlPlane, name: cp}}
- {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: CK8sControlPlane, metadata: {name: cp}}
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: MachineDeployment
  metadata: {name: md, labels: {cluster.x-k8s.io/cluster-name: eu}}
  spec:
    template:
      metadata: {annotations: {v1beta2.k8sd.io/in-place-upgrade-release: "RELEASE"}}
      spec:
        version: v1.33.4
        bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: CK8sConfigTemplate, name: md}}
- {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: CK8sConfigTemplate, metadata: {name: md}, spec: {template: {spec: {CONFIG}}}}
`

func TestASnapshotHasTheSnapOfANewWorker(t *testing.T) {
	for name, c := range map[string]struct {
		release, config string
		unread          bool
		want            fleetv1.SnapStatus
	}{
		"the version": {want: fleetv1.SnapStatus{Installs: "channel=1.33-classic/stable", Source: "Version", Hold: "NotHeld"}},
		"the config before the version": {
			config: "channel: 1.34/edge, postRunCommands: [snap refresh k8s --hold]",
			want:   fleetv1.SnapStatus{Installs: "channel=1.34/edge", Source: "Config", Hold: "Held"},
		},
		"the annotation before the config": {
			release: "revision=7", config: "localPath: /k8s.snap", want: fleetv1.SnapStatus{Installs: "revision=7", Source: "Annotation", Hold: "NotHeld"},
		},
		"an unread config": {unread: true, want: fleetv1.SnapStatus{Hold: "Unknown"}},
	} {
		t.Run(name, func(t *testing.T) {
			var objects []*unstructured.Unstructured
			if err := yaml.Unmarshal([]byte(strings.NewReplacer("RELEASE", c.release, "CONFIG", c.config).Replace(canonicalObjects)), &objects); err != nil {
				t.Fatal(err)
			}
			if c.unread {
				objects = objects[:len(objects)-1]
			}
			all, err := inventory.Snapshot(t.Context(), &fleetv1.ManagementCluster{}, objects, time.Time{})
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(&c.want, all[0].Status.Pools[0].Snap); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
