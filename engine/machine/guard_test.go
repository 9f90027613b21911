// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

func TestAWorkerWaitsForAnOlderControlPlaneMachineThatTheCacheLacks(t *testing.T) {
	w := newFixture(t, map[string]string{keys.To: target, protocol.PlanKey: plan})
	w.node.refreshes, w.node.statuses = accepts("1"), reports(done)
	inCluster := func(m *unstructured.Unstructured) { m.SetLabels(map[string]string{capi.ClusterNameLabel: "eu"}) }
	w.change(inCluster)
	w.reconciler.Member.Cache = fakeapi.New(t, w.machine(), fakeapi.Object(kinds.Cluster, "eu")).Client
	joined := fakeapi.Machine("cp-0", "node-cp-0", oldVersion)
	joined.SetLabels(map[string]string{capi.ClusterNameLabel: "eu", capi.ControlPlaneLabel: ""})
	if err := w.Client.Create(t.Context(), joined); err != nil {
		t.Fatal(err)
	}

	var posts []int
	if _, err := w.reconcile(); err != nil {
		t.Fatal(err)
	}
	posts = append(posts, w.node.posts)
	w.restart()
	w.settle(time.Hour)
	posts = append(posts, w.node.posts)
	w.SetKubelet("cp-0", newVersion)
	w.settle(time.Hour)
	if diff := cmp.Diff([]int{0, 0, 1}, append(posts, w.node.posts)); diff != "" {
		t.Errorf("refreshes with a stale cache, with a current one, and after the control plane (-want +got):\n%s", diff)
	}
}
