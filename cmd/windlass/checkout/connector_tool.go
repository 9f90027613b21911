// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/model"
)

// checkTools gives the clusters what the hub is going to find in the objects of their tools, once it has the repositories.
func (r ConnectRequest) checkTools(ctx context.Context, repositories []*fleetv1.ClusterRepository, connected []markOutcome) error {
	for i, c := range connected {
		if c.Cluster.Status.GitOps.Read { // Only the hub knows whether its Secret has a signing key.
			continue
		}
		repo := cmp.Or(model.RepositoryOf(repositories, c.Cluster), model.RepositoryOf(r.Repositories, c.Cluster))
		for _, reader := range r.Readers(c.Cluster.Spec.ManagementCluster) {
			if _, err := reader.Chain(ctx, c.Cluster); err != nil { // It is that of another management cluster.
				continue
			}
			status, err := reader.toolStatus(ctx, c.Cluster, repo.Spec)
			if err != nil {
				return err
			}
			connected[i].Cluster = c.Cluster.DeepCopy()
			connected[i].Cluster.Status.GitOps = status
			break
		}
	}
	return nil
}

func (r *ApplierReader) toolStatus(ctx context.Context, wc *fleetv1.WorkloadCluster, repository fleetv1.ClusterRepositorySpec) (*fleetv1.GitOpsStatus, error) {
	get := func(ctx context.Context, namespace string, named capi.Ref) (*unstructured.Unstructured, error) {
		return r.get(ctx, ref{named.Kind, namespace, named.Name})
	}
	o, err := r.get(ctx, ref{clusterKind, wc.Spec.Cluster.Namespace, wc.Spec.Cluster.Name})
	if err != nil {
		return nil, err
	}
	meta := capi.Meta{Namespace: o.GetNamespace(), Name: o.GetName(), Labels: o.GetLabels(), Annotations: o.GetAnnotations()}
	tool, err := workload.PreviewTool(ctx, get, capi.Cluster{Meta: meta, Class: wc.Status.ClusterClass}, repository)
	return tool.Status(meta), err
}
