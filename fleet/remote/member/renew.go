// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilnet "k8s.io/apimachinery/pkg/util/net"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// With spec.renewToken the hub keeps its current token in a Secret of its own, since a GitOps tool would revert the one of the
// registration. These are the keys of that Secret.
const (
	renewedTokenKey = "token"
	// renewedFromKey is the hash of the kubeconfig that the token descends from. A new registration makes the token obsolete.
	renewedFromKey = "kubeconfig-hash"
)

const (
	// renewalsPerLifetime leaves 21 hours of a 24-hour token for an outage. Each renewal costs a new connection, with its lists.
	renewalsPerLifetime = 8
	// renewalPatience is how long renewals may fail before that requires action.
	renewalPatience = time.Hour
)

var errNotRenewable = errors.New("the kubeconfig has no ServiceAccount token that expires")

// renewal is the state of the token of one management cluster.
type renewal struct {
	// secret has no resourceVersion if it does not exist yet.
	secret *corev1.Secret
	// registered is the credential of the registration.
	registered credential
}

// readRenewal reads the Secret with the renewed token.
func (r *Reconciler) readRenewal(ctx context.Context, mc *fleetv1.ManagementCluster, registered credential) (renewal, error) {
	secret := &corev1.Secret{Namespace: mc.Namespace, Name: mc.RenewedTokenSecret()}
	if !mc.Spec.RenewToken {
		return renewal{secret, registered}, nil
	}
	return renewal{secret, registered}, client.IgnoreNotFound(r.Live.Get(ctx, client.ObjectKeyFromObject(secret), secret))
}

// current returns the credential to use, and when to renew it. Without a renewed token that is at once, so that a missing permission
// shows long before the token expires.
func (n renewal) current(now time.Time) (c credential, renewAt time.Time) {
	token := string(n.secret.Data[renewedTokenKey])
	claims := claimsOf(token)
	if string(n.secret.Data[renewedFromKey]) != n.registered.hash || !now.Before(claims.expiry()) {
		return n.registered, time.Time{}
	}
	c = n.registered
	c.config = withToken(c.config, token)
	c.expires = credentialExpiry(c.config)
	c.hash += claims.expiry().String()
	return c, claims.expiry().Add(c.renewalInterval() - claims.lifetime())
}

// renewalInterval is not positive for a credential that cannot be renewed.
func (c credential) renewalInterval() time.Duration {
	return claimsOf(c.config.BearerToken).lifetime() / renewalsPerLifetime
}

// setCredential records the credential in use.
func (f *findings) setCredential(mc *fleetv1.ManagementCluster, c credential, now time.Time) {
	f.expires = c.expires
	if mc.Spec.RenewToken {
		interval := c.renewalInterval()
		f.renewing = interval > 0 && c.expires != nil && c.expires.Sub(now) > interval
	}
}

func withToken(cfg *rest.Config, token string) *rest.Config {
	cfg = rest.CopyConfig(cfg)
	cfg.BearerToken = token
	return cfg
}

// renewIfDue replaces the token once in each renewalInterval. The next reconcile connects with the new one. After a crash
// before it is stored the old one is still valid, and the renewal is repeated.
func (r *Reconciler) renewIfDue(ctx context.Context, mc *fleetv1.ManagementCluster, e *entry, n renewal, f *findings) {
	now := r.Clock.Now()
	c, renewAt := n.current(now)
	if !mc.Spec.RenewToken || now.Before(renewAt) {
		return
	}
	token, err := r.requestToken(ctx, c.config, claimsOf(n.registered.config.BearerToken))
	if err == nil {
		err = r.storeToken(ctx, mc, n, token)
	}
	if err == nil {
		c, _ = n.current(now)
		f.setCredential(mc, c, now)
		return
	}
	if e.renewalFailingSince.IsZero() {
		e.renewalFailingSince = now
	}
	neverAllowed := renewAt.IsZero() && apierrors.IsForbidden(err)
	misconfigured := neverAllowed || errors.Is(err, errNotRenewable)
	lasting := now.Sub(e.renewalFailingSince) >= min(renewalPatience, c.renewalInterval())
	if misconfigured || lasting || !f.renewing || reportsFailedRenewal(mc) {
		f.renewalError = err
	}
}

// reportsFailedRenewal keeps a restart of the hub from clearing that condition.
func reportsFailedRenewal(mc *fleetv1.ManagementCluster) bool {
	c := meta.FindStatusCondition(mc.Status.Conditions, fleetv1.CredentialExpiresCondition)
	return c != nil && c.Reason == fleetv1.RenewalFailedReason
}

// requestToken returns a new token like the registered one, after the management cluster has accepted it.
func (r *Reconciler) requestToken(ctx context.Context, cfg *rest.Config, like tokenClaims) (string, error) {
	account, isAccount := strings.CutPrefix(like.Subject, "system:serviceaccount:")
	namespace, name, _ := strings.Cut(account, ":")
	if !isAccount || like.expiry().IsZero() {
		return "", errNotRenewable
	}
	request := &authenticationv1.TokenRequest{Spec: authenticationv1.TokenRequestSpec{ExpirationSeconds: new(int64(like.lifetime().Seconds()))}}
	err := r.withClient(cfg, func(c client.Client) error {
		return c.SubResource("token").Create(ctx, &corev1.ServiceAccount{Namespace: namespace, Name: name}, request)
	})
	if err != nil {
		return "", fmt.Errorf("requesting a token: %w", err)
	}
	if claimsOf(request.Status.Token).lifetime() <= 0 {
		return "", errors.New("the new token has no expiry")
	}
	err = r.withClient(withToken(cfg, request.Status.Token), func(c client.Client) error {
		return c.Get(ctx, client.ObjectKey{Name: metav1.NamespaceSystem}, &corev1.Namespace{})
	})
	if err != nil {
		return "", fmt.Errorf("verifying the new token: %w", err)
	}
	return request.Status.Token, nil
}

// withClient calls use with a short-lived client of a management cluster.
func (r *Reconciler) withClient(cfg *rest.Config, use func(client.Client) error) error {
	cfg = rest.CopyConfig(cfg)
	cfg.UserAgent, cfg.Timeout = "windlass-hub", r.Provider.opts.RequestTimeout
	requests, err := rest.HTTPClientFor(cfg)
	if err != nil {
		return err
	}
	defer utilnet.CloseIdleConnectionsFor(requests.Transport)
	c, err := client.New(cfg, client.Options{HTTPClient: requests, Mapper: coreKinds})
	if err != nil {
		return err
	}
	return use(c)
}

// storeToken writes the Secret, which is garbage-collected with the ManagementCluster.
func (r *Reconciler) storeToken(ctx context.Context, mc *fleetv1.ManagementCluster, n renewal, token string) error {
	secret := n.secret
	if secret.ResourceVersion != "" && secret.Data[renewedFromKey] == nil {
		return fmt.Errorf("the Secret %s/%s was not created by the hub; rename it", secret.Namespace, secret.Name)
	}
	secret.Annotations = fleetv1.NotPruned()
	secret.OwnerReferences = []metav1.OwnerReference{
		{APIVersion: fleetv1.GroupVersion.String(), Kind: "ManagementCluster", Name: mc.Name, UID: mc.UID},
	}
	secret.Data = map[string][]byte{renewedTokenKey: []byte(token), renewedFromKey: []byte(n.registered.hash)}
	var err error
	if secret.ResourceVersion == "" {
		err = r.Hub.Create(ctx, secret)
	} else {
		err = r.Hub.Update(ctx, secret)
	}
	if err != nil {
		return fmt.Errorf("writing Secret %s/%s: %w", secret.Namespace, secret.Name, err)
	}
	return nil
}
