// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestTheClusterPageShowsTheRepositoryAndTheCommit(t *testing.T) {
	const hash = "4be1c07a93d2f6e8b5a1c07a93d2f6e8b5a10c3d"
	for _, declared := range []bool{true, false} {
		in, others := sample()
		in.WorkloadClusters[0].Status.GitOpsManager = "helm-controller"
		if declared {
			in.ClusterUpgrades[0].Spec.Repository = &fleetv1.UpgradeRepository{Name: "clusters"}
			in.ClusterUpgrades[0].Status.Commit = &fleetv1.CommitStatus{Hash: hash, Adopted: true, AppliedAt: in.ClusterUpgrades[0].Status.EndedAt}
			others = append(others, &fleetv1.ClusterRepository{ObjectMeta: named("clusters"), Spec: fleetv1.ClusterRepositorySpec{
				URL: "https://git.example.com/a.git", Branch: "main", Path: "<b>/${cluster.name}", Clusters: &metav1.LabelSelector{},
			}})
		}
		b, _ := newTest(t, in, others...)
		got := visit(t, b, clusterPath("done")).texts("body")[0]
		for text, want := range map[string]bool{
			"Repository clusters: <b>/done on branch main of https://git.example.com/a.git": declared,
			"Commit " + hash + " by another author, applied":                                declared,
			"declare the cluster in a ClusterRepository":                                    !declared,
		} {
			if strings.Contains(got, text) != want {
				t.Errorf("declared is %t, and the page has %q: %t:\n%s", declared, text, !want, got)
			}
		}
		if _, history, _ := strings.Cut(got, "Upgrade history"); strings.Contains(history, hash[:12]) != declared {
			t.Errorf("declared is %t, and the history is: %s", declared, history)
		}
	}
}
