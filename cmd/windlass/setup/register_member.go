// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"cmp"
	"context"
	"fmt"
	"net/netip"
	"net/url"
	"slices"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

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
		needed[objectKey(o)] = true
	}
	err = forEachRegistered(objects, func(o *unstructured.Unstructured) error {
		err := m.Apply(ctx, client.ApplyConfigurationFromUnstructured(o), fieldOwner, client.ForceOwnership)
		if err != nil && !lacksPolicies(o.GroupVersionKind(), err) {
			return fmt.Errorf("applying %s: %w", objectKey(o), err)
		}
		return nil
	})
	if err != nil {
		return err
	}
	return m.remove(ctx, r.Identity.label(r.Name), needed)
}

// Credential returns a kubeconfig with a new token of the hub's ServiceAccount, and the token's expiry. The API server may
// shorten the requested lifetime.
func (m Member) Credential(ctx context.Context, name string, lasts time.Duration) ([]byte, time.Time, error) {
	e, err := m.endpoint()
	if err != nil {
		return nil, time.Time{}, err
	}
	user := &corev1.ServiceAccount{Namespace: system, Name: m.identity.account()}
	token := &authenticationv1.TokenRequest{
		Spec: authenticationv1.TokenRequestSpec{ExpirationSeconds: new(int64(lasts.Seconds()))},
	}
	if err := m.SubResource("token").Create(ctx, user, token); err != nil {
		return nil, time.Time{}, fmt.Errorf("requesting a token for ServiceAccount %s/%s: %w", system, user.Name, err)
	}
	text, err := e.kubeconfig(name, token.Status.Token)
	return text, token.Status.ExpirationTimestamp.Time, err
}

// remove deletes the objects with a value of registrationLabel, except the given ones.
func (m Member) remove(ctx context.Context, label string, except map[string]bool) error {
	created, err := registeredObjects(ctx, m, client.MatchingLabels{registrationLabel: label})
	if err != nil {
		return err
	}
	return deleteRegistered(ctx, m, slices.DeleteFunc(created, func(o *unstructured.Unstructured) bool { return except[objectKey(o)] }))
}
