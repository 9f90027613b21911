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

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/inventory"
)

const clusterWithPools = `
kind: Cluster
metadata: {name: eu}
spec:
  topology:
    classRef: {name: base}
    version: v1.34.3
    workers:
      machineDeployments:
      - {name: db, version: v1.34.1}
      - {name: ssh, metadata: {annotations: {topology.cluster.x-k8s.io/defer-upgrade: ""}}}
---
kind: MachineDeployment
metadata: {name: eu-db, labels: {cluster.x-k8s.io/cluster-name: eu, topology.cluster.x-k8s.io/deployment-name: db}}
spec: {paused: true}
---
kind: Machine
metadata:
  name: eu-db-1
  labels: {cluster.x-k8s.io/cluster-name: eu, cluster.x-k8s.io/deployment-name: eu-db}
  annotations: {cluster.x-k8s.io/paused: ""}
---
kind: MachineDeployment
metadata:
  name: eu-ssh
  labels: {cluster.x-k8s.io/cluster-name: eu, topology.cluster.x-k8s.io/deployment-name: ssh}
  annotations: {fleet.windlass.dev/exclude: "true"}
spec: {template: {spec: {version: v1.34.3, infrastructureRef: {name: hosts}}}}
`

func TestPinsPausesAndExclusionsAreRecordedFromCachedObjects(t *testing.T) {
	var objects []*unstructured.Unstructured
	for document := range strings.SplitSeq(clusterWithPools, "---") {
		o := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte("apiVersion: cluster.x-k8s.io/v1beta2"+document), o); err != nil {
			t.Fatal(err)
		}
		if _, err := capi.Trim(o); err != nil {
			t.Fatal(err)
		}
		objects = append(objects, o)
	}
	all, err := inventory.Snapshot(t.Context(), &fleetv1.ManagementCluster{}, objects, time.Time{})
	if err != nil {
		t.Fatal(err)
	}
	pool := all[0].Status.Pools[0]
	want := []string{"the version of entry db in spec.topology.workers", "Cluster/eu", "spec.paused", "eu-db-1"}
	if diff := cmp.Diff(want, []string{pool.Settings.PinnedField, pool.Settings.PinnedBy, pool.PausedBy, pool.PausedMachine}); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	excluded := fleetv1.UnheldPool{
		Kind: "MachineDeployment", Name: "eu-ssh", Entry: "ssh", Version: "v1.34.3", MachineTemplate: "hosts", Excluded: true, Deferred: true,
	}
	if diff := cmp.Diff([]fleetv1.UnheldPool{excluded}, all[0].Status.UnheldPools); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
