// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member_test

import (
	"context"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	member "github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/test/hostile"
)

func TestAnInternalServiceIsNotShown(t *testing.T) {
	s := httptest.NewServer(http.HandlerFunc(hostile.Service))
	t.Cleanup(s.Close)
	for _, path := range []string{"/text", "/json", "/error"} {
		h := newHub(t, kubeconfig("server: '"+s.URL+path+"'", "token: x"))
		log.take()
		status := h.reconcile()
		ready := meta.FindStatusCondition(status.Conditions, fleetv1.ReadyCondition)
		if ready.Reason != fleetv1.UnreachableReason || !strings.Contains(ready.Message, "content that is not from a Kubernetes API") {
			t.Errorf("%s: Ready says %s, %q", path, ready.Reason, ready.Message)
		}
		for _, c := range status.Conditions {
			if strings.Contains(c.Message, hostile.Secret) {
				t.Errorf("%s: %s says %q", path, c.Type, c.Message)
			}
		}
		if said := strings.Join(log.take(), "\n"); said == "" || strings.Contains(said, hostile.Secret) {
			t.Errorf("%s: the log says %s", path, said)
		}
	}
}

// The other registration's cluster may only pretend to have the same identity.
func TestRegistrationInAnotherNamespaceDoesNotDisplaceThisOne(t *testing.T) {
	for _, created := range []time.Time{now.Add(-time.Hour), now.Add(time.Hour)} {
		other := registered("0", created)
		other.Namespace, other.UID, other.Status.ClusterID = "tenant", "other", "system-1"
		h := newHub(t, kubeconfigFor(serve(t, nil)), other)
		status := h.reconcile()
		want := conditions("True AlsoRegistered", "True Reachable", "True Authorized", "True Installed")
		if diff := cmp.Diff(want, conditionSummary(status)); diff != "" {
			t.Errorf("made %s (-want +got):\n%s", created, diff)
		}
		ready := meta.FindStatusCondition(status.Conditions, fleetv1.ReadyCondition)
		if ready.Message == "" || strings.Contains(ready.Message, "tenant") {
			t.Errorf("Ready says %q", ready.Message)
		}
	}
}

func TestRevokingTheCredentialClosesTheConnection(t *testing.T) {
	for name, c := range map[string]struct {
		change      func(t *testing.T, h *hub, s *corev1.Secret)
		wantMessage string
	}{
		"the Secret is deleted": {
			func(t *testing.T, h *hub, s *corev1.Secret) { check(t, h.client.Delete(t.Context(), s)) }, "there is no such Secret",
		},
		"its label is removed": {
			func(t *testing.T, h *hub, s *corev1.Secret) {
				s.Labels = nil
				check(t, h.client.Update(t.Context(), s))
			}, "run kubectl label secret -n fleet a fleet.windlass.dev/credential=true",
		},
		"its kubeconfig is removed": {
			func(t *testing.T, h *hub, s *corev1.Secret) {
				s.Data = nil
				check(t, h.client.Update(t.Context(), s))
			}, "the Secret has no key",
		},
		"the hub may not read it any more": {
			func(_ *testing.T, h *hub, s *corev1.Secret) {
				h.reconciler.Live = interceptor.NewClient(h.client, interceptor.Funcs{
					Get: func(context.Context, client.WithWatch, client.ObjectKey, client.Object, ...client.GetOption) error {
						return apierrors.NewForbidden(schema.GroupResource{Resource: "secrets"}, s.Name, nil)
					},
				})
			}, "run kubectl create rolebinding windlass-hub-secrets -n fleet --clusterrole=windlass-hub-secrets",
		},
	} {
		for _, unknown := range []string{`{}`, `{"namspaces":["shop"]}`} { // This also holds for a registration with an unknown field.
			t.Run(name+" "+unknown, func(t *testing.T) {
				h := newHub(t, kubeconfigFor(serve(t, nil)))
				if diff := cmp.Diff(allTrue, conditionSummary(h.reconcile())); diff != "" {
					t.Fatalf("(-want +got):\n%s", diff)
				}
				secret := &corev1.Secret{}
				check(t, h.client.Get(t.Context(), client.ObjectKey{Namespace: "fleet", Name: "a"}, secret))
				c.change(t, h, secret)
				h.patchSpecs(unknown)
				reachable := meta.FindStatusCondition(h.reconcile().Conditions, fleetv1.ReachableCondition)
				if reachable.Reason != fleetv1.KubeconfigInvalidReason || !strings.Contains(reachable.Message, c.wantMessage) {
					t.Errorf("Reachable says %s, %q", reachable.Reason, reachable.Message)
				}
				if _, connected := h.reconciler.Provider.Member("fleet/a"); connected {
					t.Error("it is still connected")
				}
			})
		}
	}
}

func TestCacheMemoryIsLimitedPerManagementCluster(t *testing.T) {
	const each = 1_000 // This is roughly the size of one Cluster of the fake server.
	p, _ := started(t, member.Options{MaxCached: 100 * each})
	s := serve(t, func(s *server) { s.clusters = slices.Repeat([]string{"eu"}, 200) })
	err := p.Connect(t.Context(), "fleet/a", to(s, "1"))
	if err == nil || !strings.Contains(err.Error(), "more objects than the hub caches") {
		t.Errorf("with too many clusters: %v", err)
	}
	synctest.Test(t, func(t *testing.T) {
		p, e := started(t, member.Options{MaxCached: 100 * each})
		s, _ := serveInMemory(t)
		s.changes = make(chan int)
		connect := func() {
			if err := p.Connect(t.Context(), "fleet/a", to(s, "1")); err != nil {
				t.Fatal(err)
			}
			synctest.Wait()
		}
		connect()
		for range 10 { // Updates of a cached object take no additional memory.
			s.changes <- 40
			synctest.Wait()
			p.Probe(t.Context(), "fleet/a")
		}
		if len(e.all) != 1 || e.all[0].life.Err() != nil {
			t.Fatalf("many changes have ended its connection: %+v", e.all)
		}
		s.changes <- 300
		synctest.Wait()
		if e.all[0].life.Err() == nil {
			t.Error("a flood has not ended its connection")
		}
		connect()
		if len(e.all) != 2 || e.all[1].life.Err() != nil {
			t.Errorf("it is not connected again: %+v", e.all)
		}
	})
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
