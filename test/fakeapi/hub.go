// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package fakeapi

import (
	"testing"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Hub returns a builder for a fake hub client that contains the given objects.
func Hub(t testing.TB, objects ...client.Object) *Builder {
	t.Helper()
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{
		fleetv1.AddToScheme, corev1.AddToScheme, admissionv1.AddToScheme,
	} {
		if err := add(scheme); err != nil {
			t.Fatal(err)
		}
	}
	return NewBuilder().WithScheme(scheme).WithObjects(objects...).WithIndex(&fleetv1.ManagementCluster{}, "status.clusterID", func(o client.Object) []string {
		return []string{o.(*fleetv1.ManagementCluster).Status.ClusterID}
	})
}
