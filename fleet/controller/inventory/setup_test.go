// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// The WorkloadClusters of an earlier registration are reconciled too, and so deleted (invariant "Identity").
func TestManagementClusterWithAReusedNameInheritsNoClusters(t *testing.T) {
	has := make([]unstructured.Unstructured, 1)
	has[0].SetNamespace("shop")
	has[0].SetName("new")
	known := &fleetv1.WorkloadCluster{}
	known.Namespace = "fleet"
	known.Spec.ManagementCluster = "a"
	known.Spec.Cluster = fleetv1.ObjectRef{Namespace: "shop", Name: "old", UID: "u"}
	var got []string
	for _, r := range allClusters(t.Context(), "fleet/a", has, []*fleetv1.WorkloadCluster{known}) {
		got = append(got, string(r.ClusterName)+": "+r.String())
	}
	want := []string{"fleet/a: cluster://fleet/a/shop/new", "fleet/a: cluster://fleet/a/shop/old"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestAnObjectIsReconciledOnceItNamesItsCluster(t *testing.T) {
	for name, tc := range map[string]struct {
		labels map[string]string
		want   []string
	}{
		"a control plane that Cluster API has not adopted": {},
		"an adopted one": {labels: map[string]string{"cluster.x-k8s.io/cluster-name": "eu"}, want: []string{"eu"}},
	} {
		t.Run(name, func(t *testing.T) {
			o := &unstructured.Unstructured{}
			o.SetKind("KubeadmControlPlane")
			o.SetNamespace("shop")
			o.SetName("eu-cp")
			o.SetLabels(tc.labels)
			var got []string
			for _, r := range clusterOf(t.Context(), "fleet/a", o) {
				got = append(got, r.Name)
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
