// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package evidence

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/fleet/kube"
)

var groupVersion = schema.GroupVersion{Group: "k8sd.io", Version: "v1alpha"}

// These are the phases of an Upgrade. k8sd leaves NodeUpgrade when status.upgradedNodes lists every Node.
const (
	NodeUpgrade      = "NodeUpgrade"
	featureUpgrade   = "FeatureUpgrade"
	UpgradeCompleted = "Completed"
	upgradeFailed    = "Failed"
)

// K8sdUpgrade is k8sd's cluster-scoped resource of that kind. The first control plane node that is refreshed creates it.
type K8sdUpgrade struct {
	Name, ResourceVersion string
	Created               time.Time
	// Phase is empty until k8sd has written the status.
	Phase         string
	UpgradedNodes []string
	// Deleting means that a finalizer delays its deletion.
	Deleting bool
}

// Open reports whether the Upgrade keeps k8sd from accepting control plane nodes and from changing features such as the network.
func (u K8sdUpgrade) Open() bool { return u.Phase != UpgradeCompleted && u.Phase != upgradeFailed }

// Revision returns the revision of the node that has created the Upgrade. Only the name records it.
func (u K8sdUpgrade) Revision() string {
	_, revision, _ := strings.Cut(u.Name, "-rev-")
	return revision
}

// K8sdUpgrades are sorted by name.
type K8sdUpgrades []K8sdUpgrade

// Open returns the open Upgrade. Of several, k8sd uses the last.
func (all K8sdUpgrades) Open() (K8sdUpgrade, bool) {
	for _, u := range slices.Backward(all) {
		if u.Open() {
			return u, true
		}
	}
	return K8sdUpgrade{}, false
}

// ReadK8sdUpgrades lists the Upgrades of a workload cluster. One without the CRD has none.
func ReadK8sdUpgrades(ctx context.Context, c client.Reader) (K8sdUpgrades, error) {
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(groupVersion.WithKind("UpgradeList"))
	var all K8sdUpgrades
	err := kube.Each(ctx, c, list, func(o *unstructured.Unstructured) error {
		if len(validation.IsDNS1123Subdomain(o.GetName())) > 0 { // The name becomes part of commands for users.
			return fmt.Errorf("an Upgrade has the invalid name %q", o.GetName())
		}
		u := K8sdUpgrade{Name: o.GetName(), ResourceVersion: o.GetResourceVersion(), Created: o.GetCreationTimestamp().Time}
		u.Deleting = o.GetDeletionTimestamp() != nil
		u.Phase, _, _ = unstructured.NestedString(o.Object, "status", "phase")
		u.UpgradedNodes, _, _ = unstructured.NestedStringSlice(o.Object, "status", "upgradedNodes")
		all = append(all, u)
		return nil
	})
	if err != nil && !meta.IsNoMatchError(err) && !apierrors.IsNotFound(err) {
		return nil, err
	}
	slices.SortFunc(all, func(a, b K8sdUpgrade) int { return cmp.Compare(a.Name, b.Name) })
	return all, nil
}

// Complete adds Nodes to status.upgradedNodes. It returns a conflict if the Upgrade has changed since it was read.
func (u K8sdUpgrade) Complete(ctx context.Context, c client.Client, nodes []string) error {
	changed := u.object()
	if err := unstructured.SetNestedStringSlice(changed.Object, slices.Concat(u.UpgradedNodes, nodes), "status", "upgradedNodes"); err != nil {
		return err
	}
	if err := c.Status().Patch(ctx, changed, client.MergeFromWithOptions(u.object(), client.MergeFromWithOptimisticLock{})); err != nil {
		return fmt.Errorf("patching the status of Upgrade %s: %w", u.Name, err)
	}
	return nil
}

// Delete deletes the Upgrade. It returns a conflict if the Upgrade has changed since it was read.
func (u K8sdUpgrade) Delete(ctx context.Context, c client.Client) error {
	if err := c.Delete(ctx, u.object(), client.Preconditions{ResourceVersion: &u.ResourceVersion}); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("deleting Upgrade %s: %w", u.Name, err)
	}
	return nil
}

func (u K8sdUpgrade) object() *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	o.SetGroupVersionKind(groupVersion.WithKind("Upgrade"))
	o.SetName(u.Name)
	o.SetResourceVersion(u.ResourceVersion)
	return o
}

// DeleteUpgradeCommand returns the command that deletes a finished Upgrade. Deleting an open one would skip the upgrade of the features.
func DeleteUpgradeCommand(name string) string {
	return "kubectl --context=… delete upgrades.k8sd.io " + name
}
