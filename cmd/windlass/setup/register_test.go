// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/golden"
)

// The tests in fleet/remote/member compare the rules of these roles with the hub's requests.
// The settings are taken without their defaults, which TestOnlyTheFirstGrantOfAnAccessHasItsDefaults covers.
func TestEachRegistrationCreatesItsManagementClusterObjects(t *testing.T) {
	var text strings.Builder
	for _, c := range []struct {
		title    string
		settings setup.Settings
	}{
		{"nothing given", setup.Settings{}},
		{"--namespaces shop,bank", setup.Settings{Namespaces: []string{"shop", "bank"}}},
		{"--access Upgrade --workload-access None", setup.Settings{Access: "Upgrade", WorkloadAccess: "None"}},
		{"--access Upgrade --drain --namespaces shop", setup.Settings{Access: "Upgrade", Drain: new(true), Namespaces: []string{"shop"}}},
		{"--access Upgrade --refresh K8sd --namespaces shop", setup.Settings{
			Access: "Upgrade", Refresh: "K8sd", Namespaces: []string{"shop"},
		}},
		{"--access Upgrade --cluster-api --namespaces '*'", setup.Settings{Access: "Upgrade", ClusterAPI: new(true), Namespaces: []string{"*"}}},
		{"--renew-token", setup.Settings{RenewToken: new(true)}},
		{"--access Upgrade --engine Agent", setup.Settings{Access: "Upgrade", Engine: "Agent"}},
	} {
		r, err := c.settings.Registration(&fleetv1.ManagementCluster{Name: name})
		if err != nil {
			t.Fatal(err)
		}
		objects, err := r.MemberObjects()
		if err != nil {
			t.Fatal(err)
		}
		text.WriteString(c.title + "\n")
		for _, o := range objects {
			text.WriteString("  " + strings.TrimSpace(o.GetKind()+" "+strings.TrimPrefix(o.GetNamespace()+"/"+o.GetName(), "/")) + "\n")
		}
	}
	golden.Equal(t, "testdata/member.txt", text.String())
}

func TestAnAgentIsInstalledWithTheImageOfTheRelease(t *testing.T) {
	const image = "registry.example.com/windlass-engine@sha256:00"
	r, err := setup.Settings{Access: "Upgrade", Engine: "Agent"}.Registration(&fleetv1.ManagementCluster{Name: name})
	if err != nil {
		t.Fatal(err)
	}
	r.EngineImage = image
	objects, err := r.MemberObjects()
	if err != nil {
		t.Fatal(err)
	}
	var images []string
	for _, o := range objects {
		if o.GetKind() == "Deployment" {
			containers, _, _ := unstructured.NestedSlice(o.Object, "spec", "template", "spec", "containers")
			images = append(images, containers[0].(map[string]any)["image"].(string))
		}
	}
	if diff := cmp.Diff([]string{image}, images); diff != "" {
		t.Errorf("images (-want +got):\n%s", diff)
	}
}

func TestInvalidSettingsAreExplained(t *testing.T) {
	for says, s := range map[string]setup.Settings{
		`--access "Write" is unknown; use ReadOnly or Upgrade`: {Access: "Write"},
		`--engine "hub" is unknown; use Hub or Agent`:          {Engine: "hub"},
		"use --refresh K8sd":                                   {Engine: "Agent", Refresh: "Provider"},
		"--drain requires --access Upgrade":                    {Drain: new(true)},
		"--cluster-api requires --access Upgrade":              {ClusterAPI: new(true)},
		"--drain does not work with --engine Agent":            {Access: "Upgrade", Engine: "Agent", Drain: new(true)},
		"specify the namespaces of the clusters":               {Access: "Upgrade", Refresh: "K8sd"},
		"require --engine Agent":                               {EngineImage: new("registry.example.com/engine:v1")},
		`--engine-pull-secret "A B" is not`:                    {Engine: "Agent", EnginePullSecrets: []string{"A B"}},
		"--engine-api-ports 0 is not a port":                   {Engine: "Agent", EngineAPIPorts: []int{0}},
		"for example --namespaces shop":                        {Access: "Upgrade", Drain: new(true)},
	} {
		if _, err := s.Registration(&fleetv1.ManagementCluster{}); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("%+v: %v, want %q", s, err, says)
		}
	}
}

// Renewing a token does not change the hub's permissions, and changing a setting leaves no obsolete permission behind.
func TestOmittedSettingsKeepTheirValues(t *testing.T) {
	old := &fleetv1.ManagementCluster{
		Name: name,
		Spec: fleetv1.ManagementClusterSpec{
			Access: fleetv1.AccessUpgrade, Engine: fleetv1.EngineHub, Refresh: fleetv1.RefreshK8sd, MaxConcurrentClusters: new(int32(3)),
		},
		Status: fleetv1.ManagementClusterStatus{Engine: &fleetv1.EngineStatus{Drain: true}},
	}
	for title, c := range map[string]struct {
		settings setup.Settings
		want     func(*setup.Registration)
	}{
		"nothing is given": {setup.Settings{}, func(*setup.Registration) {}},
		"others refresh": {setup.Settings{Refresh: "Provider"}, func(r *setup.Registration) {
			r.Spec.Refresh, r.Drain = fleetv1.RefreshProvider, false
		}},
		"an agent": {setup.Settings{Engine: "Agent"}, func(r *setup.Registration) { r.Spec.Engine, r.Drain = fleetv1.EngineAgent, false }},
	} {
		want := setup.Registration{Name: name, Spec: *old.Spec.DeepCopy(), Drain: true}
		c.want(&want)
		got, err := c.settings.Registration(old)
		if diff := cmp.Diff(want, got); diff != "" || err != nil {
			t.Errorf("%s: %v (-want +got):\n%s", title, err, diff)
		}
	}
}

func TestRegisteringAgainRenewsTheTokenAndUpdatesRBAC(t *testing.T) {
	w := newFixture(t)
	text, err := w.register(setup.Options{Access: "Upgrade", Namespaces: []string{"shop"}, RenewToken: new(true)})
	if err != nil {
		t.Fatal(err)
	}
	golden.Equal(t, "testdata/register.txt", text)
	if _, err := w.register(setup.Options{Access: "ReadOnly", Namespaces: []string{"shop"}, RenewToken: new(false)}); err != nil {
		t.Fatal(err)
	}
	want := []string{
		"windlass-system/windlass-member" + suffix, "windlass-member" + suffix, "shop/windlass-member-read" + suffix, "fleet/mgmt-eu-kubeconfig-b", "fleet/mgmt-eu",
	}
	if diff := cmp.Diff(want, w.createdObjects()); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	p, mc, out := w.person()
	if err := p.Unregister(t.Context(), mc, false); err != nil || w.createdObjects() != nil {
		t.Errorf("%v; left: %q", err, w.createdObjects())
	}
	golden.Equal(t, "testdata/unregister.txt", out.String())
}

// The kubeconfig is the only credential that the hub connects with.
func TestTheHubGetsATokenAndNoUserCredentials(t *testing.T) {
	w := newFixture(t)
	p, mc, _ := w.person()
	p.Member.Config = &rest.Config{
		Host: "https://127.0.0.1:6443", Username: "admin", Password: "secret", CAData: []byte("ca"),
	}
	if err := p.Register(t.Context(), mc, setup.Options{}); err == nil || !strings.Contains(err.Error(), "--member-server https://") {
		t.Errorf("a loopback address: %v", err)
	}
	if created := w.createdObjects(); created != nil {
		t.Errorf("made in spite of that: %q", created)
	}
	p.Member.Server = "https://mgmt.example.com:6443"
	if err := p.Register(t.Context(), mc, setup.Options{}); err != nil {
		t.Fatal(err)
	}
	secret := &corev1.Secret{}
	if err := w.hub.Get(t.Context(), client.ObjectKey{Namespace: "fleet", Name: "mgmt-eu-kubeconfig-a"}, secret); err != nil {
		t.Fatal(err)
	}
	got, err := clientcmd.RESTConfigFromKubeConfig(secret.Data["kubeconfig"])
	want := &rest.Config{
		Host: "https://mgmt.example.com:6443", BearerToken: "fake-token", CAData: []byte("ca"),
	}
	if diff := cmp.Diff(want.String(), got.String()); diff != "" || err != nil || got.BearerToken != want.BearerToken {
		t.Errorf("%v (-want +got):\n%s", err, diff)
	}
}

func TestAFailedRegistrationReportsItsPartialState(t *testing.T) {
	for denied, want := range map[string][]string{
		"Secret":            {"windlass-system/windlass-member" + suffix, "windlass-member" + suffix, "windlass-member-read" + suffix},
		"ManagementCluster": {"windlass-system/windlass-member" + suffix, "windlass-member" + suffix, "windlass-member-read" + suffix},
	} {
		w := newFixture(t)
		w.denies = denied
		_, err := w.register(setup.Options{})
		if err == nil || !strings.Contains(err.Error(), "Nothing was changed on the hub") {
			t.Errorf("%s denied: %v", denied, err)
		}
		if diff := cmp.Diff(want, w.createdObjects()); diff != "" {
			t.Errorf("%s denied (-want +got):\n%s", denied, diff)
		}
		w.denies = ""
		if _, err := w.register(setup.Options{}); err != nil {
			t.Errorf("done again: %v", err)
		}
	}
}

func TestAHubThatDoesNotConnectIsAnError(t *testing.T) {
	w := newFixture(t)
	ready := &w.finds.Conditions[0]
	ready.Status, ready.Reason, ready.Message = metav1.ConditionFalse, fleetv1.UnreachableReason, "dial tcp: i/o timeout"
	if _, err := w.register(setup.Options{}); err == nil || !strings.Contains(err.Error(), "not ready: Unreachable: dial tcp: i/o timeout") {
		t.Errorf("it does not answer: %v", err)
	}
	w.finds.Conditions = nil
	if _, err := w.register(setup.Options{}); err == nil || !strings.Contains(err.Error(), "check that windlass-hub is running with:") {
		t.Errorf("no hub runs: %v", err)
	}
}

// Without a registration, the hub could never remove its annotations.
func TestClustersThatAreBeingUpgradedKeepTheRegistration(t *testing.T) {
	w := newFixture(t, &fleetv1.ClusterUpgrade{
		Namespace: "fleet", Name: "a",
		Spec: fleetv1.ClusterUpgradeSpec{
			ManagementCluster: name, Cluster: fleetv1.ObjectRef{Namespace: "shop", Name: "eu-1"}, Intent: fleetv1.IntentRun,
			Rollout: fleetv1.LocalRef{Name: "k8s-1-33-7c2f1"},
		},
		Status: fleetv1.ClusterUpgradeStatus{Phase: fleetv1.UpgradeProgressing},
	})
	if _, err := w.register(setup.Options{}); err != nil {
		t.Fatal(err)
	}
	if _, err := w.register(setup.Options{}); err != nil {
		t.Errorf("a new token: %v", err)
	}
	const says = "mgmt-eu has 1 cluster being upgraded (shop/eu-1 by rollout k8s-1-33-7c2f1)"
	if _, err := w.register(setup.Options{Namespaces: []string{"bank"}}); err == nil || !strings.Contains(err.Error(), says) {
		t.Errorf("without the namespace of that cluster: %v", err)
	}
	p, mc, _ := w.person()
	if err := p.Unregister(t.Context(), mc, false); err == nil || !strings.Contains(err.Error(), says) {
		t.Errorf("unregister: %v", err)
	}
	if err := p.Unregister(t.Context(), mc, true); err != nil || w.createdObjects() != nil {
		t.Errorf("unregister --force: %v, left %q", err, w.createdObjects())
	}
}

func TestANamespaceHasOneRegistrationOfTheSameClusters(t *testing.T) {
	w := newFixture(t, &fleetv1.ManagementCluster{
		Namespace: "fleet", Name: name, Status: fleetv1.ManagementClusterStatus{ClusterID: "cluster"},
	})
	p, mc, _ := w.person()
	mc = &fleetv1.ManagementCluster{Namespace: mc.Namespace, Name: "other"}
	if err := p.Register(t.Context(), mc, setup.Options{}); err == nil || !strings.Contains(err.Error(), "is already registered as mgmt-eu") {
		t.Errorf("said %v", err)
	}
}

func TestARegistrationCannotBeWidenedToTheNamespacesOfAnother(t *testing.T) {
	w := newFixture(t, &fleetv1.ManagementCluster{
		Namespace: "fleet", Name: "other", Spec: fleetv1.ManagementClusterSpec{Namespaces: []string{"bank"}},
		Status: fleetv1.ManagementClusterStatus{ClusterID: "cluster"},
	})
	w.finds.ClusterID = "cluster"
	for _, step := range []struct {
		namespaces []string
		refused    bool
	}{{[]string{"shop"}, false}, {[]string{"shop", "bank"}, true}, {[]string{"*"}, true}, {[]string{"shop", "lab"}, false}} {
		_, err := w.register(setup.Options{Namespaces: step.namespaces})
		if (err != nil) != step.refused || err != nil && !strings.Contains(err.Error(), "is already registered as other") {
			t.Errorf("--namespaces %q: got %v, want a refusal: %t", step.namespaces, err, step.refused)
		}
	}
}

// With GitOps the management cluster's objects come first, since the hub's objects need a token of the ServiceAccount.
func TestBothSidesCanBeWrittenToFiles(t *testing.T) {
	w := newFixture(t)
	folder := t.TempDir()
	o := setup.Options{MemberOut: filepath.Join(folder, "member.yaml"), HubOut: filepath.Join(folder, "hub.yaml")}
	text, err := w.register(o)
	if err != nil || !strings.Contains(text, "Apply it to the management cluster") {
		t.Errorf("%v: %s", err, text)
	}
	if _, err := os.Stat(o.HubOut); err == nil || w.createdObjects() != nil {
		t.Errorf("made %q before there is a token", w.createdObjects())
	}
	user := &corev1.ServiceAccount{Namespace: "windlass-system", Name: "windlass-member" + suffix}
	if err := w.member.Create(t.Context(), user); err != nil {
		t.Fatal(err)
	}
	if text, err = w.register(o); err != nil || !strings.Contains(strings.Join(strings.Fields(text), " "), "encrypt the Secret before you commit it") {
		t.Errorf("%v: %s", err, text)
	}
	for file, kinds := range map[string][]string{
		o.MemberOut: {"kind: ServiceAccount", "kind: ClusterRoleBinding"}, o.HubOut: {"kind: Secret", "kind: ManagementCluster"},
	} {
		written, err := os.ReadFile(file)
		for _, kind := range kinds {
			if err != nil || !strings.Contains(string(written), "\n"+kind+"\n") {
				t.Errorf("%s lacks %s: %v", file, kind, err)
			}
		}
	}
	if diff := cmp.Diff([]string{"windlass-system/windlass-member" + suffix}, w.createdObjects()); diff != "" {
		t.Errorf("applied (-want +got):\n%s", diff)
	}
}
