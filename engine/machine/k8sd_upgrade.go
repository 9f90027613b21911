// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/pager"

	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
)

const upgradesPath = "/apis/k8sd.io/v1alpha/upgrades"

// k8sdUpgrade has the fields of an Upgrade that are read or patched.
type k8sdUpgrade struct {
	Metadata struct {
		Name            string `json:"name,omitempty"`
		ResourceVersion string `json:"resourceVersion"`
	} `json:"metadata"`
	Status struct {
		Phase         string   `json:"phase,omitempty"`
		UpgradedNodes []string `json:"upgradedNodes"`
	} `json:"status"`
}

// OpenUpgrade returns the Upgrade of k8sd that waits for Nodes. A cluster without the CRD has none.
func (c *DrainClient) OpenUpgrade(ctx context.Context, cluster types.NamespacedName) (protocol.K8sdUpgrade, error) {
	ctx, cancel := context.WithTimeout(ctx, c.opts.Timeout)
	defer cancel()
	workload, err := c.opts.Connect(ctx, cluster)
	if err != nil {
		return protocol.K8sdUpgrade{}, fmt.Errorf("connecting to cluster %s: %w", cluster, err)
	}
	all, err := listUpgrades(ctx, workload)
	if err != nil {
		return protocol.K8sdUpgrade{}, fmt.Errorf("listing k8sd's Upgrades: %w", err)
	}
	for _, u := range slices.Backward(all) { // Of several, k8sd uses the last.
		isValid := len(validation.IsDNS1123Subdomain(u.Metadata.Name)) == 0 // The name becomes part of a command for users.
		if u.Status.Phase == "NodeUpgrade" && isValid {
			nodes, err := listSnaps(ctx, workload)
			return protocol.K8sdUpgrade{
				Name: u.Metadata.Name, ResourceVersion: u.Metadata.ResourceVersion, Counted: u.Status.UpgradedNodes, Nodes: nodes,
			}, err
		}
	}
	return protocol.K8sdUpgrade{}, nil
}

func listUpgrades(ctx context.Context, workload kubernetes.Interface) ([]k8sdUpgrade, error) {
	body, err := workload.Discovery().RESTClient().Get().AbsPath(upgradesPath).SetHeader("Accept", runtime.ContentTypeJSON).Do(ctx).Raw()
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	var list struct {
		Items []k8sdUpgrade `json:"items"`
	}
	err = json.Unmarshal(body, &list)
	return list.Items, err
}

func listSnaps(ctx context.Context, workload kubernetes.Interface) (all []protocol.NodeSnap, err error) {
	pages := pager.New(func(ctx context.Context, opts metav1.ListOptions) (runtime.Object, error) {
		return workload.CoreV1().Nodes().List(ctx, opts)
	})
	err = pages.EachListItem(ctx, metav1.ListOptions{}, func(o runtime.Object) error {
		n := o.(*corev1.Node)
		all = append(all, protocol.NodeSnap{
			Name: n.Name, Architecture: n.Status.NodeInfo.Architecture, Kubelet: n.Status.NodeInfo.KubeletVersion,
			Revision: protocol.NodeRevision(n.Annotations),
		})
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("listing the Nodes: %w", err)
	}
	return all, nil
}

// CompleteUpgrade makes k8sd count further Nodes. It returns a conflict if the Upgrade has changed since it was read.
func (c *DrainClient) CompleteUpgrade(ctx context.Context, cluster types.NamespacedName, u protocol.K8sdUpgrade, nodes []string) error {
	ctx, cancel := context.WithTimeout(ctx, c.opts.Timeout)
	defer cancel()
	workload, err := c.opts.Connect(ctx, cluster)
	if err != nil {
		return fmt.Errorf("connecting to cluster %s: %w", cluster, err)
	}
	var patch k8sdUpgrade
	patch.Metadata.ResourceVersion = u.ResourceVersion
	patch.Status.UpgradedNodes = slices.Concat(u.Counted, nodes)
	body, err := json.Marshal(patch)
	if err != nil {
		return err
	}
	if err := c.opts.MayWrite(); err != nil {
		return err
	}
	return workload.Discovery().RESTClient().Patch(types.MergePatchType).AbsPath(upgradesPath, u.Name, "status").
		SetHeader("Accept", runtime.ContentTypeJSON).Param("fieldManager", member.FieldOwner).Body(body).Do(ctx).Error()
}
