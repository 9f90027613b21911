// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"testing"

	"github.com/go-logr/logr/funcr"
	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestACheckRunIsLoggedWithItsCluster(t *testing.T) {
	scheme := runtime.NewScheme()
	if err := fleetv1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	named := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: "fleet", Name: name} }
	hub := fake.NewClientBuilder().WithScheme(scheme).WithObjects(
		&fleetv1.WorkloadCluster{ObjectMeta: named("eu-1-7c2f1"), Spec: fleetv1.WorkloadClusterSpec{
			ManagementCluster: "mgmt", Cluster: fleetv1.ObjectRef{Namespace: "shop", Name: "eu-1"},
		}},
		&fleetv1.CheckRun{ObjectMeta: named("of-a-cluster"), Spec: fleetv1.CheckRunSpec{WorkloadCluster: "eu-1-7c2f1"}},
		&fleetv1.CheckRun{ObjectMeta: named("of-a-wave")},
	).Build()
	for name, want := range map[string]string{"of-a-cluster": ` "cluster"="mgmt/shop/eu-1"`, "of-a-wave": "", "deleted": ""} {
		var got string
		logger := funcr.New(func(_, line string) { got = line }, funcr.Options{})
		WithClusterLog(logger, hub, client.ObjectKey{Namespace: "fleet", Name: name}, &fleetv1.CheckRun{}).Info("x")
		if diff := cmp.Diff(`"level"=0 "msg"="x"`+want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
