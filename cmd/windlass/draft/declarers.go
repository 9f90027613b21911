// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// preferSelected removes the clusters that the draft omits because a tool keeps applying them, unless that would leave none. The policy
// selects those as soon as a ClusterRepository declares them, and must have its canary by then.
func (d draft) preferSelected(clusters []*fleetv1.WorkloadCluster, objects *model.Snapshot) []*fleetv1.WorkloadCluster {
	selected := slices.DeleteFunc(slices.Clone(clusters), func(wc *fleetv1.WorkloadCluster) bool { return d.omits(wc, objects) })
	if len(selected) == 0 {
		return clusters
	}
	return selected
}

func (d draft) omits(wc *fleetv1.WorkloadCluster, objects *model.Snapshot) bool {
	return d.ReplacesMachines() && wc.Status.DeclaredBy.UndoesWrites() && model.RepositoryOf(objects.Repositories, wc) == nil
}

// withRepository returns the objects as they are once a ClusterRepository declares the clusters that the policies omit.
func withRepository(s model.Snapshot) model.Snapshot {
	repo := &fleetv1.ClusterRepository{Name: "(new)", Spec: fleetv1.ClusterRepositorySpec{Clusters: &metav1.LabelSelector{}}}
	for _, p := range s.Policies {
		for _, wc := range s.Series(p).Omitted() {
			repo.Spec.ClusterNames = append(repo.Spec.ClusterNames, wc.Path())
		}
	}
	if len(repo.Spec.ClusterNames) > 0 {
		s.Repositories = model.With(s.Repositories, repo)
	}
	return s
}
