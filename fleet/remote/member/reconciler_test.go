// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	member "github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// hub is a hub with ManagementCluster "a" and its controller.
type hub struct {
	t          *testing.T
	client     client.WithWatch
	clock      *clocktesting.FakeClock
	reconciler *member.Reconciler
}

func newHub(t *testing.T, kubeconfig string, others ...client.Object) *hub {
	t.Helper()
	objects := append(slices.Clone(others), registered("a", now))
	if kubeconfig != "" {
		objects = append(objects, &corev1.Secret{
			Namespace: "fleet", Name: "a", Labels: map[string]string{fleetv1.CredentialLabel: "true"},
			Data: map[string][]byte{"kubeconfig": []byte(kubeconfig)},
		})
	}
	c := fakeapi.Hub(t, objects...).Build()
	p, _ := started(t, member.Options{})
	h := &hub{t: t, client: c, clock: clocktesting.NewFakeClock(now)}
	local := env.Outbound()
	local.Insecure = true
	h.reconciler = &member.Reconciler{Hub: c, Live: c, Provider: p, Outbound: local, Clock: h.clock}
	return h
}

// registered is a ManagementCluster whose kubeconfig is in the Secret of the same name.
func registered(name string, created time.Time) *fleetv1.ManagementCluster {
	mc := &fleetv1.ManagementCluster{
		Namespace: "fleet", Name: name, UID: "uid-a", Generation: 4, CreationTimestamp: metav1.NewTime(created),
	}
	mc.Spec.KubeconfigSecretRef.Name = name
	return mc
}

// reconcile reconciles once and returns the status.
func (h *hub) reconcile() fleetv1.ManagementClusterStatus {
	h.t.Helper()
	key := client.ObjectKey{Namespace: "fleet", Name: "a"}
	result, err := h.reconciler.Reconcile(h.t.Context(), reconcile.Request{NamespacedName: key})
	if err != nil {
		h.t.Fatal(err)
	}
	mc := &fleetv1.ManagementCluster{}
	if err := h.client.Get(h.t.Context(), key, mc); err != nil {
		h.t.Fatal(err)
	}
	next := 10 * time.Second
	if conditionSummary(mc.Status)[fleetv1.ReadyCondition] == "True "+fleetv1.AvailableReason || mc.Status.SilentSince != nil {
		next = 30 * time.Second
	}
	if c := meta.FindStatusCondition(mc.Status.Conditions, fleetv1.WriteConfinedCondition); c != nil && c.Reason == fleetv1.NotConfinedReason &&
		h.clock.Since(c.LastTransitionTime.Time) < 10*time.Second {
		next = 2 * time.Second
	}
	if result.RequeueAfter != next {
		h.t.Fatalf("%+v: %+v", conditionSummary(mc.Status), result)
	}
	return mc.Status
}

// conditionSummary returns each condition as "status reason".
func conditionSummary(s fleetv1.ManagementClusterStatus) map[string]string {
	all := map[string]string{}
	for _, c := range s.Conditions {
		all[c.Type] = string(c.Status) + " " + c.Reason
	}
	return all
}

func conditions(ready, reachable, authorized, installed string) map[string]string {
	return map[string]string{
		fleetv1.ReadyCondition: ready, fleetv1.ReachableCondition: reachable, fleetv1.AuthorizedCondition: authorized,
		fleetv1.ClusterAPIInstalledCondition: installed,
	}
}

func kubeconfigFor(s *server) string { return kubeconfig("server: '"+s.URL+"'", "token: x") }

var allTrue = conditions("True Available", "True Reachable", "True Authorized", "True Installed")

func TestHealthyManagementClusterIsReady(t *testing.T) {
	h := newHub(t, kubeconfigFor(serve(t, func(s *server) { s.clusters = []string{"eu-1", "eu-2"} })))
	got := h.reconcile()
	want := fleetv1.ManagementClusterStatus{
		ObservedGeneration: 4, ClusterID: "system-1", ServerVersion: "v1.33.1", ClusterAPIVersions: []string{"v1beta2"},
		Engine:   &fleetv1.EngineStatus{},
		Clusters: new(int32(2)), Machines: new(int32(0)), LastProbeTime: new(metav1.NewTime(now)),
	}
	if diff := cmp.Diff(want, got, cmpopts.IgnoreFields(want, "Conditions"), sameInstant); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if diff := cmp.Diff(allTrue, conditionSummary(got)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// sameInstant compares times in any time zone.
var sameInstant = cmp.Comparer(func(a, b metav1.Time) bool { return a.Equal(&b) })

func TestConditionsReportTheFirstProblem(t *testing.T) {
	cases := map[string]struct {
		kubeconfig func(*testing.T) string
		want       map[string]string
		message    string
	}{
		"there is no Secret": {
			func(*testing.T) string { return "" },
			conditions("False KubeconfigInvalid", "Unknown KubeconfigInvalid", "Unknown Unreachable", "Unknown Unreachable"),
			`spec.kubeconfigSecretRef.name "a": there is no such Secret in namespace fleet`,
		},
		"its kubeconfig is refused": {
			func(*testing.T) string { return kubeconfig(address, "tokenFile: /etc/hostname") },
			conditions("False KubeconfigInvalid", "Unknown KubeconfigInvalid", "Unknown Unreachable", "Unknown Unreachable"),
			"file references are not allowed",
		},
		"the server is unreachable": {
			func(t *testing.T) string { return kubeconfigFor(serve(t, func(s *server) { s.status = 503 })) },
			conditions("False Unreachable", "False Unreachable", "Unknown Unreachable", "Unknown Unreachable"), "",
		},
		"the credential is refused": {
			func(t *testing.T) string {
				return kubeconfigFor(serve(t, func(s *server) { s.status = http.StatusUnauthorized }))
			},
			conditions("False Unauthorized", "True Reachable", "False Unauthorized", "Unknown Unreachable"), "",
		},
		"it is not a management cluster": {
			func(t *testing.T) string { return kubeconfigFor(serve(t, func(s *server) { s.withoutAPI = true })) },
			conditions("False NotAManagementCluster", "True Reachable", "True Authorized", "False NotAManagementCluster"),
			"Cluster",
		},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			got := newHub(t, c.kubeconfig(t)).reconcile()
			if diff := cmp.Diff(c.want, conditionSummary(got)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
			ready := meta.FindStatusCondition(got.Conditions, fleetv1.ReadyCondition)
			if !strings.Contains(ready.Message, c.message) || (ready.Message == "") != (ready.Status == metav1.ConditionTrue) {
				t.Errorf("Ready says %q", ready.Message)
			}
		})
	}
}

// The engine status depends on the Leases of the provider's controllers, and on the permissions of the hub.
func TestEngineStatus(t *testing.T) {
	const minute = time.Minute
	for name, c := range map[string]struct {
		renewed    time.Duration // how long ago; 0 means that there is no Lease
		namespaces []string
		secrets    []string
		agent      bool // engine: Agent, and it is the Lease of windlass-engine
		want       fleetv1.EngineStatus
	}{
		"an old agent is running":                                    {renewed: minute / 2, agent: true, want: fleetv1.EngineStatus{AgentPresent: true, AgentLacksBatches: true}},
		"the agent's Lease is stale":                                 {renewed: minute, agent: true},
		"no controllers and no permissions":                          {},
		"the provider is running":                                    {renewed: 50 * time.Second, want: fleetv1.EngineStatus{ProviderPresent: true}},
		"the provider's clock is ahead":                              {renewed: -time.Second, want: fleetv1.EngineStatus{ProviderPresent: true}},
		"the provider's Lease is stale":                              {renewed: minute},
		"all Secrets may be read":                                    {secrets: []string{""}, want: fleetv1.EngineStatus{Drain: true}},
		"Secrets are readable in one namespace, but all are watched": {secrets: []string{"shop"}},
		"Secrets are readable in each watched namespace": {
			namespaces: []string{"shop", "lab"}, secrets: []string{"lab", "shop"}, want: fleetv1.EngineStatus{Drain: true},
		},
		"Secrets are readable in one of two namespaces": {namespaces: []string{"shop", "lab"}, secrets: []string{"shop"}},
		"Secrets are readable in the only watched namespace": {
			namespaces: []string{"shop"}, secrets: []string{"shop"}, want: fleetv1.EngineStatus{Drain: true},
		},
		"Secrets are readable only in another namespace": {namespaces: []string{"shop"}, secrets: []string{"lab"}},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHub(t, kubeconfigFor(serve(t, func(s *server) {
				s.secrets = c.secrets
				if c.agent {
					s.lease = "windlass-engine"
				}
				if c.renewed != 0 {
					s.renewed = now.Add(-c.renewed).UTC().Format(metav1.RFC3339Micro)
				}
			})))
			h.serves(c.namespaces)
			if c.agent {
				h.edit(func(s *fleetv1.ManagementClusterSpec) { s.Engine, s.Refresh = fleetv1.EngineAgent, fleetv1.RefreshK8sd })
			}
			if diff := cmp.Diff(&c.want, h.reconcile().Engine); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

// serves sets the namespaces that the hub watches.
func (h *hub) serves(namespaces []string) {
	h.t.Helper()
	h.edit(func(s *fleetv1.ManagementClusterSpec) { s.Namespaces = namespaces })
}

// edit changes the registration.
func (h *hub) edit(change func(*fleetv1.ManagementClusterSpec)) {
	h.t.Helper()
	mc := &fleetv1.ManagementCluster{}
	if err := h.client.Get(h.t.Context(), client.ObjectKey{Namespace: "fleet", Name: "a"}, mc); err != nil {
		h.t.Fatal(err)
	}
	change(&mc.Spec)
	if err := h.client.Update(h.t.Context(), mc); err != nil {
		h.t.Fatal(err)
	}
}

// register writes another kubeconfig into the Secret.
func (h *hub) register(kubeconfig string) {
	h.t.Helper()
	secret := &corev1.Secret{}
	if err := h.client.Get(h.t.Context(), client.ObjectKey{Namespace: "fleet", Name: "a"}, secret); err != nil {
		h.t.Fatal(err)
	}
	secret.Data["kubeconfig"] = []byte(kubeconfig)
	if err := h.client.Update(h.t.Context(), secret); err != nil {
		h.t.Fatal(err)
	}
}

// The old token is refused as soon as the new one is in the Secret.
func TestManagementClusterStaysReadyDuringCredentialRotation(t *testing.T) {
	s := serve(t, func(s *server) { s.tls = true })
	h := newHub(t, "not yet one")
	for _, token := range []string{"first", "second", "third"} {
		s.token.Store(token)
		h.register(kubeconfig("insecure-skip-tls-verify: true, server: '"+s.URL+"'", "token: "+token))
		if diff := cmp.Diff(allTrue, conditionSummary(h.reconcile())); diff != "" {
			t.Errorf("with the %s token (-want +got):\n%s", token, diff)
		}
	}
	s.token.Store("fourth")
	if got := conditionSummary(h.reconcile())[fleetv1.ReadyCondition]; got != "False Unauthorized" {
		t.Errorf("with a token that is refused Ready is %s", got)
	}
}

func TestUnreachableManagementClusterKeepsItsStatus(t *testing.T) {
	s := serve(t, func(s *server) { s.clusters = []string{"eu-1"} })
	h := newHub(t, kubeconfigFor(s))
	before := h.reconcile()
	s.gone.Store(true)
	after := h.reconcile()
	if diff := cmp.Diff(before, after, cmpopts.IgnoreFields(before, "Conditions"), sameInstant); diff != "" {
		t.Errorf("(-before +after):\n%s", diff)
	}
	want := conditions("False Unreachable", "False Unreachable", "Unknown Unreachable", "Unknown Unreachable")
	if diff := cmp.Diff(want, conditionSummary(after)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	s.gone.Store(false)
	if diff := cmp.Diff(allTrue, conditionSummary(h.reconcile())); diff != "" {
		t.Errorf("when it is back (-want +got):\n%s", diff)
	}
}

func TestHealthyManagementClusterIsProbedWithOneRequest(t *testing.T) {
	s := serve(t, func(s *server) { s.clusters, s.renewed = []string{"eu-1"}, now.UTC().Format(metav1.RFC3339Micro) })
	h := newHub(t, kubeconfigFor(s))
	s.confined.Store(true)
	h.reconcile()
	before := s.answered.Load()
	for range 3 {
		h.clock.Step(10 * time.Second)
		h.reconcile()
	}
	if n := s.answered.Load() - before; n != 3 {
		t.Errorf("%d requests for 3 probes", n)
	}
}

func TestPartlyReadableManagementClusterKeepsItsStatus(t *testing.T) {
	s := serve(t, func(s *server) {
		s.clusters, s.renewed = []string{"eu-1"}, now.UTC().Format(metav1.RFC3339Micro)
	})
	h := newHub(t, kubeconfigFor(s))
	before := h.reconcile()
	s.reserved.Store(true)
	h.clock.Step(time.Minute)
	after := h.reconcile()
	if diff := cmp.Diff(before, after, cmpopts.IgnoreFields(before, "Conditions"), sameInstant); diff != "" {
		t.Errorf("(-before +after):\n%s", diff)
	}
	want := conditions("False Unauthorized", "True Reachable", "False Unauthorized", "True Installed")
	if diff := cmp.Diff(want, conditionSummary(after)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestAnotherClusterAtTheAddressIsRejected(t *testing.T) {
	s := serve(t, func(s *server) { s.clusters = []string{"eu-1", "eu-2"} })
	h := newHub(t, kubeconfigFor(s))
	before := h.reconcile()
	h.register(kubeconfigFor(serve(t, func(s *server) { s.uid = "system-2" })))
	for range 2 {
		after := h.reconcile()
		want := conditions("False IdentityChanged", "True Reachable", "True Authorized", "True Installed")
		if diff := cmp.Diff(want, conditionSummary(after)); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
		if after.ClusterID != "system-1" {
			t.Errorf("pinned to %s", after.ClusterID)
		}
		if diff := cmp.Diff(before, after, cmpopts.IgnoreFields(before, "Conditions"), sameInstant); diff != "" {
			t.Errorf("what is known of the one registered (-before +after):\n%s", diff)
		}
		ready := meta.FindStatusCondition(after.Conditions, fleetv1.ReadyCondition)
		if !strings.Contains(ready.Message, "system-1") || !strings.Contains(ready.Message, "system-2") {
			t.Errorf("Ready says %q", ready.Message)
		}
	}
}

// The identity of a cluster is read once a minute, and immediately after an outage (invariant "Identity").
func TestDifferentClusterAfterAnOutageIsRejected(t *testing.T) {
	s := serve(t, func(s *server) { s.clusters, s.renewed = []string{"eu-1"}, now.UTC().Format(metav1.RFC3339Micro) })
	h := newHub(t, kubeconfigFor(s))
	h.reconcile()
	s.gone.Store(true)
	h.reconcile()
	s.replaced.Store(true)
	s.gone.Store(false)
	if got := conditionSummary(h.reconcile())[fleetv1.ReadyCondition]; got != "False "+fleetv1.IdentityChangedReason {
		t.Errorf("Ready is %s", got)
	}
}

// Both watch the same namespace of the same management cluster.
func TestNewerRegistrationIsTheDuplicate(t *testing.T) {
	cases := map[string]struct {
		created    time.Time
		namespaces []string
		clusterID  string
		want       string
	}{
		"an older one of the same cluster":     {now.Add(-time.Hour), nil, "system-1", "False Duplicate"},
		"a younger one":                        {now.Add(time.Hour), nil, "system-1", "True Available"},
		"one of the same age, first by name":   {now, nil, "system-1", "False Duplicate"},
		"an older one of another cluster":      {now.Add(-time.Hour), nil, "system-2", "True Available"},
		"an older one, never reconciled":       {now.Add(-time.Hour), nil, "", "True Available"},
		"an older one with other namespaces":   {now.Add(-time.Hour), []string{"lab"}, "system-1", "True Available"},
		"an older one with a shared namespace": {now.Add(-time.Hour), []string{"lab", "shop"}, "system-1", "False Duplicate"},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			other := registered("0", c.created)
			other.UID, other.Spec.Namespaces, other.Status.ClusterID = "other", c.namespaces, c.clusterID
			h := newHub(t, kubeconfigFor(serve(t, nil)), other)
			if c.namespaces != nil {
				h.serves([]string{"shop"})
			}
			if got := conditionSummary(h.reconcile())[fleetv1.ReadyCondition]; got != c.want {
				t.Errorf("Ready is %s", got)
			}
		})
	}
}

// Probe times are written with other changes, and otherwise at most every 5 minutes (invariant "Bounded objects
// and writes").
func TestProbeTimesAreWrittenRarely(t *testing.T) {
	h := newHub(t, kubeconfigFor(serve(t, nil)))
	h.reconcile()
	h.clock.Step(4 * time.Minute)
	if s := h.reconcile(); !s.LastProbeTime.Time.Equal(now) {
		t.Errorf("after 4 minutes it says %s", s.LastProbeTime)
	}
	h.clock.Step(time.Minute)
	if s := h.reconcile(); !s.LastProbeTime.Time.Equal(now.Add(5 * time.Minute)) {
		t.Errorf("after 5 minutes it says %s", s.LastProbeTime)
	}
}

func TestDeletedManagementClusterIsDisconnected(t *testing.T) {
	h := newHub(t, kubeconfigFor(serve(t, nil)))
	h.reconcile()
	mc := registered("a", now)
	if err := h.client.Delete(t.Context(), mc); err != nil {
		t.Fatal(err)
	}
	request := reconcile.Request{NamespacedName: client.ObjectKeyFromObject(mc)}
	if _, err := h.reconciler.Reconcile(t.Context(), request); err != nil {
		t.Fatal(err)
	}
	if _, found := h.reconciler.Provider.Member("fleet/a"); found {
		t.Error("it is still engaged")
	}
}

func TestTooManyClustersAreReportedWhileReadyStaysTrue(t *testing.T) {
	h := newHub(t, kubeconfigFor(serve(t, func(s *server) { s.clusters = []string{"eu-1", "eu-2", "eu-3", "eu-4"} })))
	for most, want := range map[int]struct {
		ready    string
		clusters int32
		until    *metav1.Time
	}{
		4: {"True Available", 4, nil},
		3: {"True TooManyClusters", 3, new(metav1.NewTime(now.Add(-time.Minute)))}, // eu-1 is the newest
	} {
		h.reconciler.MaxClusters = most
		got := h.reconcile()
		if conditionSummary(got)[fleetv1.ReadyCondition] != want.ready || *got.Clusters != want.clusters || !got.ClustersUntil.Equal(want.until) {
			t.Errorf("at most %d: %v, %d clusters until %v", most, conditionSummary(got), *got.Clusters, got.ClustersUntil)
		}
	}
	const message = "it has 4 clusters, and the hub manages only the oldest 3 per management cluster: limit spec.namespaces, or start " +
		"the hub with a higher --max-clusters-per-member"
	h.reconciler.MaxClusters = 3
	if got := meta.FindStatusCondition(h.reconcile().Conditions, fleetv1.ReadyCondition).Message; got != message {
		t.Errorf("it says %q", got)
	}
}

func TestAnOutageAfterTheProbeIsNotAMissingPermission(t *testing.T) {
	s := serve(t, func(s *server) {
		s.tokens = func(w http.ResponseWriter, r *http.Request) bool {
			fails := strings.HasSuffix(r.URL.Path, "/leases")
			if fails {
				http.Error(w, "no healthy upstream", http.StatusServiceUnavailable)
			}
			return fails
		}
	})
	want := conditions("False Unreachable", "False Unreachable", "Unknown Unreachable", "Unknown Unreachable")
	if diff := cmp.Diff(want, conditionSummary(newHub(t, kubeconfigFor(s)).reconcile())); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
