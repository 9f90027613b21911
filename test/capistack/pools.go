// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capistack

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
)

// StallAnnotation on a Cluster keeps the infrastructure of its MachinePools from replacing instances.
const StallAnnotation = "test.example.com/stall-pools"

// instanceGroup stands in for an infrastructure provider's machine pool, since Cluster API has no in-memory one.
var instanceGroup = schema.GroupVersionKind{Group: capi.InfrastructureGroup, Version: "v1beta2", Kind: "InstanceGroup"}

// reconcilePools replaces one outdated instance of each MachinePool. The real controller of MachinePools does the rest.
func (n *nodes) reconcilePools(ctx context.Context) error {
	var pools clusterv1.MachinePoolList
	if err := n.cache.List(ctx, &pools); err != nil {
		return err
	}
	var errs []error
	for i := range pools.Items {
		errs = append(errs, n.reconcilePool(ctx, &pools.Items[i]))
	}
	return errors.Join(errs...)
}

func (n *nodes) reconcilePool(ctx context.Context, pool *clusterv1.MachinePool) error {
	cluster, infra := &clusterv1.Cluster{}, capi.Object(instanceGroup)
	key := types.NamespacedName{Namespace: pool.Namespace, Name: pool.Spec.Template.Spec.InfrastructureRef.Name}
	if err := errors.Join(n.cache.Get(ctx, key, infra), n.cache.Get(ctx, client.ObjectKey{Namespace: pool.Namespace, Name: pool.Spec.ClusterName}, cluster)); err != nil {
		return err
	}
	ids, _, _ := unstructured.NestedStringSlice(infra.Object, "spec", "providerIDList")
	version := pool.Spec.Template.Spec.Version
	prefix := "instance://" + pool.Name + "-" + strings.ReplaceAll(version, ".", "-") + "-"
	i := slices.IndexFunc(ids, func(id string) bool { return !strings.HasPrefix(id, prefix) })
	if len(ids) < int(ptr.Deref(pool.Spec.Replicas, 1)) {
		i, ids = len(ids), append(ids, "")
	}
	if _, stalled := cluster.Annotations[StallAnnotation]; i < 0 || stalled || !ptr.Deref(cluster.Status.Initialization.ControlPlaneInitialized, false) {
		return nil
	}
	ids[i] = fmt.Sprint(prefix, i)
	if err := n.createNode(ctx, client.ObjectKeyFromObject(cluster), ids[i], version); err != nil {
		return err
	}
	infra.Object["status"] = map[string]any{"ready": true, "replicas": int64(len(ids))}
	return errors.Join(unstructured.SetNestedStringSlice(infra.Object, ids, "spec", "providerIDList"), n.server.Update(ctx, infra))
}

func (n *nodes) createNode(ctx context.Context, cluster types.NamespacedName, providerID, version string) error {
	cfg, err := n.config(ctx, cluster)
	if err != nil {
		return err
	}
	core, err := corev1client.NewForConfig(cfg)
	if err != nil {
		return err
	}
	_, err = core.Nodes().Create(ctx, &corev1.Node{
		Name: strings.TrimPrefix(providerID, "instance://"), Spec: corev1.NodeSpec{ProviderID: providerID},
		Status: corev1.NodeStatus{
			NodeInfo:   corev1.NodeSystemInfo{KubeletVersion: version},
			Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.Now()}},
		},
	}, metav1.CreateOptions{})
	return client.IgnoreAlreadyExists(err)
}

// PoolKubelets counts the Nodes of the MachinePools in a namespace by their version, as Cluster API reports them.
func (s *Stack) PoolKubelets(ctx context.Context, namespace string) (map[string]int32, error) {
	var pools clusterv1.MachinePoolList
	err := s.Client.List(ctx, &pools, client.InNamespace(namespace))
	count := map[string]int32{}
	for _, pool := range pools.Items {
		for _, v := range pool.Status.Versions {
			count[v.Version] += v.Replicas
		}
	}
	return count, err
}
