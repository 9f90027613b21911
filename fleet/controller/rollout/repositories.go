// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/plan"
)

// A plan fixes whether a cluster is upgraded by a commit, and to which ClusterRepository. A retry decides that again, since the cause
// of the failure may be just that.

// withCurrentRepositories changes the specs of retried upgrades whose cluster has joined, changed or left its ClusterRepository.
func withCurrentRepositories(h model.Hub, retried []desiredSpec, byUser bool) {
	if h.Policy == nil || h.Rollout.IsRollback() || !model.Method(h.Rollout.Spec.Target.ClusterAPI).Traits().WritesVersion {
		return
	}
	clusters := model.ByName(h.WorkloadClusters)
	var moved []plan.Cluster
	for _, want := range retried {
		wc := clusters[want.spec.WorkloadCluster.Name]
		if wc != nil && changesRepository(want.cu, wc, model.RepositoryOf(h.Repositories, wc), h.Rollout.Spec.Target, byUser) {
			moved = append(moved, plan.Cluster{ID: wc.Name, Path: wc.Path()})
		}
	}
	if len(moved) == 0 {
		return
	}
	for _, planned := range model.Upgrades(h, plan.Plan{Waves: []plan.Wave{{Clusters: moved}}}) {
		i := slices.IndexFunc(retried, func(want desiredSpec) bool {
			return want.spec.WorkloadCluster.Name == planned.Spec.WorkloadCluster.Name
		})
		retried[i].spec = withRepositoryOf(planned.Spec, retried[i].spec)
	}
}

// changesRepository reports whether a retry gives an upgrade the repository that declares its cluster now, which may be nil.
func changesRepository(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster, repo *fleetv1.ClusterRepository, t fleetv1.Target, byUser bool) bool {
	planned := cu.Spec.Repository
	if repo != nil {
		_, missing := model.DeclaredTarget(t, wc)
		isCurrent := planned != nil && planned.Name == repo.Name && planned.SyncTimeout.Duration == repo.Spec.TimeoutOfSync(wc.Status.GitOps)
		return len(missing) == 0 && !isCurrent
	}
	// The ClusterRepository may be missing by mistake, and a direct write would then compete with Git.
	if planned == nil || !byUser || cu.Status.Commit != nil || wc.Status.DeclaredBy.UndoesWrites() {
		return false
	}
	_, missing := t.ForCluster(wc.Labels)
	return len(missing) == 0
}

// withRepositoryOf returns a spec with those fields of a new plan that depend on the repository.
func withRepositoryOf(planned, spec fleetv1.ClusterUpgradeSpec) fleetv1.ClusterUpgradeSpec {
	if spec.Repository != nil && planned.Repository != nil { // Its values and its commit remain valid.
		spec.Repository.Name = planned.Repository.Name
		spec.Repository.SyncTimeout = planned.Repository.SyncTimeout
		return spec
	}
	spec.Repository = planned.Repository
	spec.ClusterAPI = planned.ClusterAPI
	spec.LaterSteps = planned.LaterSteps
	spec.Owners = planned.Owners
	spec.Artifact = planned.Artifact
	if spec.Repository != nil {
		spec.Repository.SinceRetry = spec.Retries
	}
	return spec
}
