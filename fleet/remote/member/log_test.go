// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"testing"

	"github.com/go-logr/logr/funcr"
	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestEachLineOfARequestNamesItsCluster(t *testing.T) {
	scheme := runtime.NewScheme()
	if err := fleetv1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	hashed, cluster := metav1.ObjectMeta{Namespace: "fleet", Name: "x-7c2f1"}, fleetv1.ObjectRef{Namespace: "shop", Name: "eu-1"}
	hub := fake.NewClientBuilder().WithScheme(scheme).WithObjects(
		&fleetv1.ClusterUpgrade{ObjectMeta: hashed, Spec: fleetv1.ClusterUpgradeSpec{ManagementCluster: "mgmt", Cluster: cluster}},
		&fleetv1.WorkloadCluster{ObjectMeta: hashed, Spec: fleetv1.WorkloadClusterSpec{ManagementCluster: "mgmt", Cluster: cluster}},
	).Build()
	for name, c := range map[string]struct{ key, namespace, name, want string }{
		"a Cluster":         {"cluster", "shop", "eu-1", `"cluster"="mgmt/shop/eu-1"`},
		"a ClusterUpgrade":  {"upgrade", "fleet", "x-7c2f1", `"upgrade"="fleet/x-7c2f1" "cluster"="mgmt/shop/eu-1"`},
		"a WorkloadCluster": {"workloadCluster", "fleet", "x-7c2f1", `"workloadCluster"="fleet/x-7c2f1" "cluster"="mgmt/shop/eu-1"`},
		"a deleted object":  {"upgrade", "fleet", "gone", `"upgrade"="fleet/gone"`},
	} {
		var got string
		logger := funcr.New(func(_, line string) { got = line }, funcr.Options{})
		requestLogger(logger, hub, c.key, Request(Name("fleet", "mgmt"), types.NamespacedName{Namespace: c.namespace, Name: c.name})).Info("x")
		if diff := cmp.Diff(`"level"=0 "msg"="x" "member"="fleet/mgmt" `+c.want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
