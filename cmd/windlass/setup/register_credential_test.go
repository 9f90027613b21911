// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// credential describes the hub's stored credential for the management cluster.
type credential struct {
	Secrets    []string
	Used       string
	Server, CA string
}

func (w *fixture) credential() credential {
	w.t.Helper()
	got := credential{Secrets: w.names(w.hub, &corev1.SecretList{})}
	mc, secret := &fleetv1.ManagementCluster{}, &corev1.Secret{}
	if w.hub.Get(w.t.Context(), client.ObjectKey{Namespace: "fleet", Name: name}, mc) != nil {
		return got
	}
	got.Used = mc.Spec.KubeconfigSecretRef.Name
	if err := w.hub.Get(w.t.Context(), client.ObjectKey{Namespace: "fleet", Name: got.Used}, secret); err != nil {
		w.t.Fatal(err)
	}
	config, err := clientcmd.RESTConfigFromKubeConfig(secret.Data["kubeconfig"])
	if err != nil {
		w.t.Fatal(err)
	}
	got.Server, got.CA = config.Host, string(config.CAData)
	return got
}

func only(suffix, server, ca string) credential {
	return credential{[]string{"fleet/mgmt-eu-kubeconfig-" + suffix}, "mgmt-eu-kubeconfig-" + suffix, server, ca}
}

func TestARenewalLeavesOneWorkingCredential(t *testing.T) {
	const direct = "https://mgmt.example.com:6443"
	old, renewed := only("a", direct, "ca"), only("b", direct, "ca")
	notReady := func(w *fixture) {
		w.finds.Conditions[0].Status, w.finds.Conditions[0].Reason = metav1.ConditionFalse, fleetv1.UnreachableReason
	}
	for title, c := range map[string]struct {
		arrange func(w *fixture, p *setup.Registrar, interrupt func())
		want    credential
		err     string
	}{
		"from a gateway's context": {arrange: func(*fixture, *setup.Registrar, func()) {}, want: renewed},
		"with another server and CA": {arrange: func(_ *fixture, p *setup.Registrar, _ func()) {
			p.Member.Server, p.Member.CertificateAuthority = "https://new.example.com", []byte("new")
		}, want: only("b", "https://new.example.com", "new")},
		"the server rejects the token": {arrange: func(_ *fixture, p *setup.Registrar, _ func()) {
			p.Connect = func(*rest.Config) (client.WithWatch, error) { return nil, apierrors.NewUnauthorized("") }
		}, want: old, err: "--member-server"},
		"only the hub can reach the server": {arrange: func(_ *fixture, p *setup.Registrar, _ func()) {
			p.Connect = func(*rest.Config) (client.WithWatch, error) { return nil, errors.New("no route to host") }
		}, want: renewed},
		"the hub cannot connect": {arrange: func(w *fixture, _ *setup.Registrar, _ func()) { notReady(w) }, want: old, err: "keeps the previous one"},
		"the patch is denied":    {arrange: func(w *fixture, _ *setup.Registrar, _ func()) { w.denies = "ManagementCluster" }, want: old, err: "forbidden"},
		"the hub writes the status meanwhile": {arrange: func(w *fixture, _ *setup.Registrar, _ func()) {
			w.beforePatch = func() error {
				w.beforePatch = nil
				return apierrors.NewConflict(schema.GroupResource{}, name, errors.New("modified"))
			}
		}, want: renewed},
		"interrupted after the Secret is created": {arrange: func(w *fixture, _ *setup.Registrar, interrupt func()) {
			notReady(w)
			w.afterSecret = interrupt
		}, want: old, err: "interrupted"},
	} {
		t.Run(title, func(t *testing.T) {
			w, options := newFixture(t), setup.Options{TokenDuration: time.Hour, Timeout: time.Millisecond}
			gateway := &rest.Config{Host: "https://rancher.example.com/k8s/clusters/c-1", CAData: []byte("gateway")}
			p, mc, _ := w.person()
			p.Member.Config, p.Member.Server, p.Member.CertificateAuthority = gateway, direct, []byte("ca")
			if err := p.Register(t.Context(), mc, options); err != nil {
				t.Fatal(err)
			}
			ctx, interrupt := context.WithCancel(t.Context())
			defer interrupt()
			p, mc, _ = w.person()
			p.Member.Config = gateway
			c.arrange(w, p, interrupt)
			if err := p.Register(ctx, mc, options); (err == nil) != (c.err == "") || err != nil && !strings.Contains(err.Error(), c.err) {
				t.Errorf("error %v, want %q", err, c.err)
			}
			if diff := cmp.Diff(c.want, w.credential()); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestAShortenedTokenRecommendsRenewal(t *testing.T) {
	expiry := time.Date(2027, 12, 1, 9, 30, 0, 0, time.UTC) // of every token in these tests
	const year = 365 * 24 * time.Hour
	for title, c := range map[string]struct {
		granted time.Duration
		renews  bool
		want    bool
	}{
		"as requested":          {granted: year - time.Minute},
		"shortened":             {granted: 24 * time.Hour, want: true},
		"shortened and renewed": {granted: 24 * time.Hour, renews: true},
	} {
		p, mc, out := newFixture(t).person()
		p.Now = func() time.Time { return expiry.Add(-c.granted) }
		err := p.Register(t.Context(), mc, setup.Options{RenewToken: &c.renews, TokenDuration: year})
		got := strings.Contains(strings.Join(strings.Fields(out.String()), " "), "shortened the token to 24h, so a rollout may outlive it")
		if err != nil || got != c.want {
			t.Errorf("%s: %v\n%s", title, err, out)
		}
	}
}
