// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package fakeapi

import (
	"testing"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Hub returns a builder for a fake hub client that contains the given objects.
func Hub(t testing.TB, objects ...client.Object) *fake.ClientBuilder {
	t.Helper()
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{
		fleetv1.AddToScheme, corev1.AddToScheme, admissionv1.AddToScheme,
	} {
		if err := add(scheme); err != nil {
			t.Fatal(err)
		}
	}
	return fake.NewClientBuilder().WithScheme(scheme).WithObjects(objects...).WithStatusSubresource(
		&fleetv1.ManagementCluster{}, &fleetv1.WorkloadCluster{}, &fleetv1.RolloutPolicy{}, &fleetv1.Rollout{},
		&fleetv1.ClusterUpgrade{}, &fleetv1.MaintenanceCalendar{}, &fleetv1.Freeze{}, &fleetv1.Approval{},
		&fleetv1.RolloutAction{}, &fleetv1.Check{}, &fleetv1.CheckRun{}, &fleetv1.VersionCatalog{},
	).WithIndex(&fleetv1.ManagementCluster{}, "status.clusterID", func(o client.Object) []string {
		return []string{o.(*fleetv1.ManagementCluster).Status.ClusterID}
	})
}
