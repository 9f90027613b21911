// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestDeferralsOfBothKindsOfPoolsAreRemoved(t *testing.T) {
	const deferred = `{"name": "a", "metadata": {"annotations": {"topology.cluster.x-k8s.io/defer-upgrade": "windlass"}}}`
	cluster := &unstructured.Unstructured{}
	err := cluster.UnmarshalJSON([]byte(`{"kind": "Cluster", "spec": {"topology": {"workers": {
		"machineDeployments": [` + deferred + `], "machinePools": [{"name": "b"}, ` + deferred + `]}}}}`))
	if err != nil {
		t.Fatal(err)
	}
	want := []string{"/spec/topology/workers/machineDeployments/0/metadata", "/spec/topology/workers/machinePools/1/metadata"}
	if diff := cmp.Diff(want, leftoversOf(cluster).paths); diff != "" {
		t.Errorf("paths (-want +got):\n%s", diff)
	}
}

func TestTheFailedArtifactsStay(t *testing.T) {
	cluster := &unstructured.Unstructured{}
	cluster.SetAnnotations(map[string]string{"windlass.dev/failed-artifacts": "{}", "windlass.dev/start-before": ""})
	if diff := cmp.Diff([]string{"/metadata/annotations/windlass.dev~1start-before"}, leftoversOf(cluster).paths); diff != "" {
		t.Errorf("paths (-want +got):\n%s", diff)
	}
}

func TestAPendingCommitIsRemovedWithAWarning(t *testing.T) {
	cluster := &unstructured.Unstructured{}
	cluster.SetAnnotations(map[string]string{"windlass.dev/pending-commit": `{"version":"v1.34.2"}`})
	if l := leftoversOf(cluster); !cmp.Equal([]string{"/metadata/annotations/windlass.dev~1pending-commit"}, l.paths) || len(l.warnings) != 1 {
		t.Errorf("got %+v", l)
	}
}
