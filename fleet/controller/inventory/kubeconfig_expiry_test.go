// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

const day = certificateInterval

// kubeconfigFixture is an idle cluster, and the client of its management cluster.
type kubeconfigFixture struct {
	client.Client

	t            *testing.T
	clock        *clocktesting.FakeClock
	reconciler   *Reconciler
	controlPlane client.Object
	// secret is nil while it is deleted.
	secret *corev1.Secret
	reads  int
	result reconcile.Result
}

func newKubeconfigFixture(t *testing.T, canonical bool, registration string, onHub ...client.Object) *kubeconfigFixture {
	t.Helper()
	f := &kubeconfigFixture{t: t, clock: clocktesting.NewFakeClock(time.Date(2026, 11, 30, 0, 0, 0, 0, time.UTC))}
	mc := &fleetv1.ManagementCluster{Namespace: "fleet", Name: "a"}
	f.check(yaml.UnmarshalStrict([]byte(registration), mc))
	mc.Status.ClusterID = "system"
	mc.Status.Conditions = []metav1.Condition{{Type: fleetv1.ReadyCondition, Status: metav1.ConditionTrue}}
	cluster, controlPlane := fakeapi.Object(fakeapi.Kinds.Cluster, "eu-1"), fakeapi.Object(fakeapi.ControlPlane, "eu-1-cp")
	kind := "KubeadmControlPlane"
	if canonical {
		kind = controlPlane.GetKind()
	}
	controlPlane.SetLabels(map[string]string{"cluster.x-k8s.io/cluster-name": "eu-1"})
	cluster.Object["spec"] = map[string]any{"controlPlaneRef": map[string]any{"apiGroup": "controlplane.cluster.x-k8s.io", "kind": kind, "name": "eu-1-cp"}}
	f.controlPlane = controlPlane
	base := newReconciler(t, f.clock.Now(), []client.Object{cluster, controlPlane}, append(onHub, mc)...)
	f.Client = base.Members.(oneMember).client
	f.reconciler = base
	f.restartHub()
	return f
}

func (f *kubeconfigFixture) restartHub() {
	f.reconciler = &Reconciler{
		Hub: f.reconciler.Hub, Members: oneMember{client: f}, Clock: f.clock, RateLimit: &kube.WriteLimiter[mcreconcile.Request]{Clock: f.clock},
		Workloads: &Workloads{},
	}
	// The tests connect to no workload cluster: all slots for reading Nodes are taken.
	f.reconciler.once.Do(f.reconciler.init)
	f.reconciler.snaps.slots = nil
}

func (f *kubeconfigFixture) check(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

func (f *kubeconfigFixture) Get(ctx context.Context, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
	secret, isSecret := o.(*corev1.Secret)
	if !isSecret {
		return f.Client.Get(ctx, key, o, opts...)
	}
	f.reads++
	if f.secret == nil || key.Name != "eu-1-kubeconfig" {
		return apierrors.NewNotFound(corev1.Resource("secrets"), key.Name)
	}
	f.secret.DeepCopyInto(secret)
	return nil
}

// issue creates the Secret as the provider does.
func (f *kubeconfigFixture) issue(lifetime time.Duration) {
	public, private, err := ed25519.GenerateKey(rand.Reader)
	f.check(err)
	template := &x509.Certificate{NotAfter: f.clock.Now().Add(lifetime)}
	der, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	f.check(err)
	kubeconfig := fmt.Sprintf(`{current-context: c, contexts: [{name: c, context: {cluster: c, user: u}}],
  clusters: [{name: c, cluster: {server: "https://eu-1.invalid"}}], users: [{name: u, user: {client-certificate-data: %s, client-key-data: a2V5}}]}`,
		base64.StdEncoding.EncodeToString(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})))
	f.secret = &corev1.Secret{Data: map[string][]byte{"value": []byte(kubeconfig)}}
	f.secret.OwnerReferences = []metav1.OwnerReference{{UID: f.controlPlane.GetUID(), Controller: new(true)}}
}

// wantAfter reconciles the cluster later, and compares the commands of its required actions.
func (f *kubeconfigFixture) wantAfter(wait time.Duration, want ...string) {
	f.t.Helper()
	f.clock.Step(wait)
	var err error
	f.result, err = f.reconciler.Reconcile(f.t.Context(), member.Request("fleet/a", client.ObjectKey{Namespace: f.controlPlane.GetNamespace(), Name: "eu-1"}))
	f.check(err)
	state := &hubstate.State{}
	state.WorkloadClusters, err = kube.List[fleetv1.WorkloadCluster](f.t.Context(), f.reconciler.Hub)
	f.check(err)
	var got []string
	for _, item := range advice.Required(state, f.clock.Now()) {
		got = append(got, item.Reason+": "+item.Steps[0].Command("", ""))
	}
	if diff := cmp.Diff(want, got); diff != "" {
		f.t.Fatalf("at %s (-want +got):\n%s", f.clock.Now(), diff)
	}
}

const (
	callsK8sd    = `{spec: {access: Upgrade, refresh: K8sd, workloadAccess: None}}`
	deleteSecret = "ExpiresSoon: kubectl --context=… delete secret/eu-1-kubeconfig -n shop"
)

func TestAnExpiringKubeconfigRequiresActionUntilItIsRenewed(t *testing.T) {
	f := newKubeconfigFixture(t, true, callsK8sd)
	f.issue(40 * day)
	f.wantAfter(0)
	f.wantAfter(day / 2)
	if f.reads != 1 || f.result.RequeueAfter != day/2 {
		t.Errorf("%d reads in half a day, and the next in %s", f.reads, f.result.RequeueAfter)
	}
	f.wantAfter(9 * day)
	f.wantAfter(day/2, deleteSecret)
	f.wantAfter(31*day, deleteSecret)

	f.secret = nil
	f.wantAfter(renewalInterval, deleteSecret)
	f.issue(365 * day)
	f.wantAfter(renewalInterval)
}

func TestAnUnreadKubeconfigDoesNotCountAsRenewed(t *testing.T) {
	f := newKubeconfigFixture(t, true, callsK8sd)
	f.issue(day)
	f.wantAfter(0, deleteSecret)
	f.secret = nil
	f.restartHub()
	f.wantAfter(time.Minute, deleteSecret)
}

func TestAKubeconfigOfAUserIsNotDeleted(t *testing.T) {
	f := newKubeconfigFixture(t, true, callsK8sd)
	f.issue(day)
	f.secret.OwnerReferences = nil
	f.wantAfter(0, "NotRenewable: kubectl --context=… edit secret/eu-1-kubeconfig -n shop")
}

func TestOnlyKubeconfigsThatTheHubUsesAreRead(t *testing.T) {
	const mayDrain = `{spec: {access: Upgrade, refresh: Provider, workloadAccess: None}, status: {engine: {drain: true}}}`
	for name, c := range map[string]struct {
		registration, policy string
		kubeadm, wantRead    bool
	}{
		"checks":                    {registration: `{spec: {workloadAccess: Read}}`, wantRead: true},
		"calls to k8sd":             {registration: callsK8sd, wantRead: true},
		"drains":                    {registration: mayDrain, policy: `{clusters: {all: true}, upgrade: {drain: {}}}`, wantRead: true},
		"drains of other clusters":  {registration: mayDrain, policy: `{clusters: {names: [a/shop/eu-2]}, upgrade: {drain: {}}}`},
		"drains without permission": {registration: `{spec: {access: Upgrade, refresh: Provider, workloadAccess: None}}`, policy: `{clusters: {all: true}, upgrade: {drain: {}}}`},
		"an unused permission":      {registration: mayDrain, policy: `{clusters: {all: true}}`},
		"an agent":                  {registration: `{spec: {access: Upgrade, engine: Agent, refresh: K8sd}}`},
		"a read-only registration":  {registration: `{spec: {refresh: K8sd}}`},
		"another provider":          {registration: `{spec: {workloadAccess: Read}}`, kubeadm: true},
	} {
		t.Run(name, func(t *testing.T) {
			policy := &fleetv1.RolloutPolicy{Namespace: "fleet", Name: "patches"}
			if err := yaml.UnmarshalStrict([]byte(c.policy), &policy.Spec); err != nil {
				t.Fatal(err)
			}
			f := newKubeconfigFixture(t, !c.kubeadm, c.registration, policy)
			f.wantAfter(0)
			f.issue(day)
			if c.wantRead {
				f.wantAfter(pollInterval, deleteSecret)
			} else if f.wantAfter(pollInterval); f.reads > 0 {
				t.Errorf("the Secret was read %d times", f.reads)
			}
		})
	}
}
