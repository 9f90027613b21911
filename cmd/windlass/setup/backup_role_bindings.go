// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"context"
	"fmt"
	"slices"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Approvers and pipelines lose their access with the old hub. A restore names their bindings instead of creating them, since it would
// otherwise also grant what was revoked after the backup.

// hubSecretsRole lets the hub read the Secrets of a namespace.
const hubSecretsRole = "windlass-hub-secrets" //nolint:gosec // It is the name of a role.

// roleBinding is a RoleBinding, or without a namespace a ClusterRoleBinding.
type roleBinding struct {
	Namespace string           `json:"namespace,omitempty"`
	Name      string           `json:"name"`
	RoleRef   rbacv1.RoleRef   `json:"roleRef"`
	Subjects  []rbacv1.Subject `json:"subjects"`
}

// readRoleBindings returns the RoleBindings in the namespaces of the hub and of some objects, and the ClusterRoleBindings of roles for
// Windlass. The result is not nil.
func readRoleBindings(ctx context.Context, hub client.Reader, items []*unstructured.Unstructured) ([]roleBinding, error) {
	roles, err := listRBAC[rbacv1.ClusterRole](ctx, hub, "ClusterRole")
	if err != nil {
		return nil, err
	}
	isForWindlass := map[string]bool{hubSecretsRole: true}
	for _, role := range roles {
		if slices.ContainsFunc(role.Rules, func(r rbacv1.PolicyRule) bool { return slices.Contains(r.APIGroups, fleetv1.GroupVersion.Group) }) {
			isForWindlass[role.Name] = true
		}
	}
	isSaved := map[string]bool{config.Namespace: true}
	for _, o := range items {
		isSaved[o.GetNamespace()] = true
	}
	bindings, err := listRoleBindings(ctx, hub)
	return slices.DeleteFunc(bindings, func(b roleBinding) bool {
		if b.Namespace == "" {
			return !isForWindlass[b.RoleRef.Name]
		}
		return !isSaved[b.Namespace]
	}), err
}

// missingRoleBindings returns the saved bindings whose names a hub does not have.
func missingRoleBindings(ctx context.Context, hub client.Reader, saved []roleBinding) ([]roleBinding, error) {
	existing, err := listRoleBindings(ctx, hub)
	return slices.DeleteFunc(slices.Clone(saved), func(b roleBinding) bool {
		return slices.ContainsFunc(existing, func(other roleBinding) bool { return other.Namespace == b.Namespace && other.Name == b.Name })
	}), err
}

// listRoleBindings returns all bindings that have subjects.
func listRoleBindings(ctx context.Context, hub client.Reader) ([]roleBinding, error) {
	bindings := []roleBinding{}
	for _, kind := range []string{"RoleBinding", "ClusterRoleBinding"} { // They have the same fields.
		list, err := listRBAC[rbacv1.RoleBinding](ctx, hub, kind)
		if err != nil {
			return nil, err
		}
		for _, b := range list {
			if len(b.Subjects) > 0 {
				bindings = append(bindings, roleBinding{Namespace: b.Namespace, Name: b.Name, RoleRef: b.RoleRef, Subjects: b.Subjects})
			}
		}
	}
	return bindings, nil
}

func listRBAC[T rbacv1.ClusterRole | rbacv1.RoleBinding](ctx context.Context, hub client.Reader, kind string) ([]T, error) {
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(rbacv1.SchemeGroupVersion.WithKind(kind + "List"))
	if err := hub.List(ctx, list); err != nil {
		return nil, fmt.Errorf("listing %s objects: %w", kind, err)
	}
	typed := make([]T, len(list.Items))
	for i, o := range list.Items {
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, &typed[i]); err != nil {
			return nil, fmt.Errorf("decoding %s %s: %w", kind, o.GetName(), err)
		}
	}
	return typed, nil
}
