// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine_test

import (
	"context"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/engine/protocol"
)

const upgradeCRD = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: upgrades.k8sd.io}
spec:
  group: k8sd.io
  scope: Cluster
  names: {kind: Upgrade, plural: upgrades}
  versions:
  - {name: v1alpha, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
`

func parse(t *testing.T, text string) *unstructured.Unstructured {
	t.Helper()
	o := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(text), o); err != nil {
		t.Fatal(err)
	}
	return o
}

// addUpgrade retries until the CRD is served.
func addUpgrade(t *testing.T, name, phase string) {
	t.Helper()
	o := parse(t, "{apiVersion: k8sd.io/v1alpha, kind: Upgrade, metadata: {name: "+name+"}}")
	err := wait.PollUntilContextTimeout(t.Context(), 50*time.Millisecond, time.Minute, true, func(ctx context.Context) (bool, error) {
		return workload.Client.Create(ctx, o) == nil, nil
	})
	if err != nil {
		t.Fatal(err)
	}
	o.Object["status"] = parse(t, "{kind: Upgrade, status: {phase: "+phase+", upgradedNodes: [cp]}}").Object["status"]
	if err := workload.Client.Status().Update(t.Context(), o); err != nil {
		t.Fatal(err)
	}
}

func TestNodesAreAddedToTheOpenUpgradeUnlessItHasChanged(t *testing.T) {
	p, client := newTestNode(t, "uncounted"), drainer()
	read := func() protocol.K8sdUpgrade {
		t.Helper()
		u, err := client.OpenUpgrade(t.Context(), p.node.Cluster)
		if err != nil {
			t.Fatal(err)
		}
		return u
	}
	wantEqual(t, "without the CRD", protocol.K8sdUpgrade{}, read())
	p.create(parse(t, upgradeCRD))
	addUpgrade(t, "rev-2", "Completed")
	wantEqual(t, "with a finished Upgrade", protocol.K8sdUpgrade{}, read())

	addUpgrade(t, "rev-1", "NodeUpgrade")
	open := read()
	if len(open.Nodes) == 0 {
		t.Error("no Node was read")
	}
	if err := client.CompleteUpgrade(t.Context(), p.node.Cluster, open, []string{"uncounted"}); err != nil {
		t.Fatal(err)
	}
	wantEqual(t, "counted", []string{"cp", "uncounted"}, read().Counted)
	if err := client.CompleteUpgrade(t.Context(), p.node.Cluster, open, []string{"other"}); !apierrors.IsConflict(err) {
		t.Errorf("the patch of an outdated Upgrade returns %v", err)
	}
}
