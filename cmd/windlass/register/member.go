// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package register

import (
	"cmp"
	"context"
	"fmt"
	"net/netip"
	"net/url"
	"strings"
	"sync"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// fieldOwner is the manager of the fields that this package writes.
const fieldOwner = client.FieldOwner("windlass-register")

// Member is an administrator's connection to a management cluster.
type Member struct {
	client.Client
	Config *rest.Config
	// Server is the address that the hub connects to. It defaults to that of the existing registration, and then to the administrator's.
	Server string
	// CertificateAuthority is the PEM bundle with which the hub verifies that server. It is defaulted like Server.
	CertificateAuthority []byte

	kept     endpoint
	identity Identity
}

// Address returns the address at which the hub reaches the management cluster. It fails if none was given and none can be inferred.
func (m Member) Address() (string, error) {
	if server := cmp.Or(m.Server, m.kept.Server); server != "" {
		return server, nil
	}
	address, err := url.Parse(m.Config.Host)
	if err != nil {
		return "", err
	}
	ip, _ := netip.ParseAddr(address.Hostname()) // invalid for a host name
	if address.Hostname() == "localhost" || ip.IsLoopback() || ip.IsUnspecified() {
		return "", fmt.Errorf("the kubeconfig has the loopback address %s for the management cluster; specify the address at which the "+
			"hub reaches it, for example --member-server https://mgmt.example.com:6443", m.Config.Host)
	}
	return m.Config.Host, nil
}

// Allow applies the objects that the registration needs in the management cluster, and deletes those that it no longer needs.
func (m Member) Allow(ctx context.Context, r Registration) error {
	objects, err := r.MemberObjects()
	if err != nil {
		return err
	}
	needed := map[string]bool{}
	if r.Spec.Engine == fleetv1.EngineAgent {
		needed["Deployment "+system+"/windlass-engine"] = true
	}
	for _, o := range objects {
		needed[key(o)] = true
	}
	err = forEach(objects, func(o *unstructured.Unstructured) error {
		err := m.Apply(ctx, client.ApplyConfigurationFromUnstructured(o), fieldOwner, client.ForceOwnership)
		if err != nil && !lacksPolicies(o.GroupVersionKind(), err) {
			return fmt.Errorf("applying %s: %w", key(o), err)
		}
		return nil
	})
	if err != nil {
		return err
	}
	return m.remove(ctx, r.Identity.label(r.Name), needed)
}

// forEach calls do for the objects in order, and stops after an error. Consecutive RoleBindings are handled concurrently, because
// a registration can have 900.
func forEach(objects []*unstructured.Unstructured, do func(*unstructured.Unstructured) error) error {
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

func key(o *unstructured.Unstructured) string {
	return strings.TrimSpace(o.GetKind() + " " + strings.TrimPrefix(o.GetNamespace()+"/"+o.GetName(), "/"))
}

// remove deletes the objects with a value of the label registrationLabel, except the given ones.
func (m Member) remove(ctx context.Context, label string, except map[string]bool) error {
	for _, kind := range []schema.GroupVersionKind{ // in this order the hub's writes stay confined until it has no access
		appsv1.SchemeGroupVersion.WithKind("Deployment"),
		networkingv1.SchemeGroupVersion.WithKind("NetworkPolicy"),
		rbacv1.SchemeGroupVersion.WithKind("RoleBinding"),
		rbacv1.SchemeGroupVersion.WithKind("ClusterRoleBinding"),
		rbacv1.SchemeGroupVersion.WithKind("ClusterRole"),
		rbacv1.SchemeGroupVersion.WithKind("Role"),
		corev1.SchemeGroupVersion.WithKind("ServiceAccount"),
		admissionv1.SchemeGroupVersion.WithKind("ValidatingAdmissionPolicyBinding"),
		admissionv1.SchemeGroupVersion.WithKind("ValidatingAdmissionPolicy"),
	} {
		made := &unstructured.UnstructuredList{}
		made.SetGroupVersionKind(kind)
		if err := m.List(ctx, made, client.MatchingLabels{registrationLabel: label}); lacksPolicies(kind, err) {
			continue
		} else if err != nil {
			return fmt.Errorf("listing the objects that were created for %s: %w", label, err)
		}
		var obsolete []*unstructured.Unstructured
		for i := range made.Items {
			if o := &made.Items[i]; !except[key(o)] {
				obsolete = append(obsolete, o)
			}
		}
		err := forEach(obsolete, func(o *unstructured.Unstructured) error {
			if err := m.deleteObject(ctx, o); err != nil {
				return fmt.Errorf("deleting %s: %w", key(o), err)
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// deleteObject deletes the agent's Lease just before its ServiceAccount. By then terminating Pods have no permission to create it
// again, and an interrupted command still finds the ServiceAccount.
func (m Member) deleteObject(ctx context.Context, o *unstructured.Unstructured) error {
	if o.GetKind() == "ServiceAccount" && client.ObjectKeyFromObject(o) == agentKey {
		lease := &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceSystem, Name: protocol.AgentLease}}
		if err := client.IgnoreNotFound(m.Delete(ctx, lease)); err != nil {
			return fmt.Errorf("deleting its Lease: %w", err)
		}
	}
	return client.IgnoreNotFound(m.Delete(ctx, o))
}

// Credential returns a kubeconfig with a new token of the hub's ServiceAccount, and the token's expiry. The API server may
// shorten the requested lifetime.
func (m Member) Credential(ctx context.Context, name string, lasts time.Duration) ([]byte, time.Time, error) {
	e, err := m.endpoint()
	if err != nil {
		return nil, time.Time{}, err
	}
	user := &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: system, Name: m.identity.account()}}
	token := &authenticationv1.TokenRequest{
		Spec: authenticationv1.TokenRequestSpec{ExpirationSeconds: new(int64(lasts.Seconds()))},
	}
	if err := m.SubResource("token").Create(ctx, user, token); err != nil {
		return nil, time.Time{}, fmt.Errorf("requesting a token for ServiceAccount %s/%s: %w", system, user.Name, err)
	}
	text, err := e.kubeconfig(name, token.Status.Token)
	return text, token.Status.ExpirationTimestamp.Time, err
}
