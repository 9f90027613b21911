// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"sync"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/protocol"
)

// The code in registered*.go finds and deletes the objects that windlass register has created in a management cluster.

// kinds is in the order of deletion, in which the hub's writes stay confined until it has no access.
var kinds = []schema.GroupVersionKind{
	appsv1.SchemeGroupVersion.WithKind("Deployment"),
	networkingv1.SchemeGroupVersion.WithKind("NetworkPolicy"),
	rbacv1.SchemeGroupVersion.WithKind("RoleBinding"),
	rbacv1.SchemeGroupVersion.WithKind("ClusterRoleBinding"),
	rbacv1.SchemeGroupVersion.WithKind("ClusterRole"),
	rbacv1.SchemeGroupVersion.WithKind("Role"),
	corev1.SchemeGroupVersion.WithKind("ServiceAccount"),
	admissionv1.SchemeGroupVersion.WithKind("ValidatingAdmissionPolicyBinding"),
	admissionv1.SchemeGroupVersion.WithKind("ValidatingAdmissionPolicy"),
}

// registeredObjects returns the selected objects in the order in which they are deleted.
func registeredObjects(ctx context.Context, c client.Reader, selector client.ListOption) (all []*unstructured.Unstructured, err error) {
	for _, kind := range kinds {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(kind)
		if err := c.List(ctx, list, selector); err != nil && !lacksPolicies(kind, err) {
			return nil, fmt.Errorf("listing the objects of registrations: %w", err)
		}
		for i := range list.Items {
			all = append(all, &list.Items[i])
		}
	}
	return all, nil
}

// deleteRegistered deletes objects in order, and stops after an error.
func deleteRegistered(ctx context.Context, c client.Client, objects []*unstructured.Unstructured) error {
	return forEachRegistered(objects, func(o *unstructured.Unstructured) error {
		if err := deleteObject(ctx, c, o); err != nil {
			return fmt.Errorf("deleting %s: %w", objectKey(o), err)
		}
		return nil
	})
}

// deleteObject deletes the agent's Lease just before its ServiceAccount. By then terminating Pods have no permission to create it
// again, and an interrupted command still finds the ServiceAccount.
func deleteObject(ctx context.Context, c client.Client, o *unstructured.Unstructured) error {
	if o.GetKind() == "ServiceAccount" && o.GetName() == agentAccount {
		lease := &coordinationv1.Lease{Namespace: metav1.NamespaceSystem, Name: protocol.AgentLease}
		if err := client.IgnoreNotFound(c.Delete(ctx, lease)); err != nil {
			return fmt.Errorf("deleting its Lease: %w", err)
		}
	}
	return client.IgnoreNotFound(c.Delete(ctx, o))
}

// forEachRegistered calls do for the objects in order, and stops after an error. Consecutive RoleBindings are handled concurrently, because
// a registration can have 900.
func forEachRegistered(objects []*unstructured.Unstructured, do func(*unstructured.Unstructured) error) error {
	const maxRequests = 16
	isBinding := func(i int) bool { return i < len(objects) && objects[i].GetKind() == "RoleBinding" }
	for len(objects) > 0 {
		n := 1
		for n < maxRequests && isBinding(0) && isBinding(n) {
			n++
		}
		errs := make([]error, n)
		var requests sync.WaitGroup
		for i, o := range objects[:n] {
			requests.Go(func() { errs[i] = do(o) })
		}
		requests.Wait()
		if err := cmp.Or(errs...); err != nil {
			return err
		}
		objects = objects[n:]
	}
	return nil
}

// lacksPolicies reports whether an error means that the management cluster predates the admission policies of Kubernetes
// 1.30. The hub then reports that its writes are not confined.
func lacksPolicies(kind schema.GroupVersionKind, err error) bool {
	return kind.Group == admissionv1.GroupName && meta.IsNoMatchError(err)
}

// objectKey returns the kind, namespace and name of an object.
func objectKey(o *unstructured.Unstructured) string {
	return strings.TrimSpace(o.GetKind() + " " + strings.TrimPrefix(o.GetNamespace()+"/"+o.GetName(), "/"))
}
