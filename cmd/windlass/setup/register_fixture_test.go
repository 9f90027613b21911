// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup_test

import (
	"bytes"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// suffix identifies the registration fleet/mgmt-eu. It must be the same in every release.
const name, suffix = "mgmt-eu", "-51441c1a921feb96"

// fixture is a hub and a management cluster with two clusters.
type fixture struct {
	t           *testing.T
	hub, member client.WithWatch
	// finds is the status that the hub reports for the management cluster.
	finds fleetv1.ManagementClusterStatus
	// denies is a kind whose writes the hub's API server rejects, except in dry runs.
	denies string
	runs   int
	// beforePatch is called before the ManagementCluster is patched, and afterSecret after a Secret is created. Both may be nil.
	beforePatch func() error
	afterSecret func()
}

func newFixture(t *testing.T, objects ...client.Object) *fixture {
	t.Helper()
	w := &fixture{t: t, finds: fleetv1.ManagementClusterStatus{
		ServerVersion: "v1.33.1", Clusters: new(int32(2)), Machines: new(int32(9)), Engine: &fleetv1.EngineStatus{ProviderPresent: true},
		Conditions: []metav1.Condition{{Type: fleetv1.ReadyCondition, Status: metav1.ConditionTrue, Reason: fleetv1.AvailableReason}},
	}}
	seen := metav1.NewTime(time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC))
	for cluster, versions := range map[string][]fleetv1.VersionCount{
		"eu-1": {{Name: "v1.33.4", Count: 5}}, "eu-2": {{Name: "v1.33.9", Count: 1}, {Name: "v1.33.4", Count: 3}},
	} {
		objects = append(objects, &fleetv1.WorkloadCluster{
			Namespace: "fleet", Name: cluster,
			Spec: fleetv1.WorkloadClusterSpec{ManagementCluster: name, Cluster: fleetv1.ObjectRef{Namespace: "shop", Name: cluster}},
			Status: fleetv1.WorkloadClusterStatus{
				ObservedTime: &seen, ControlPlane: &fleetv1.OwnerStatus{Kind: "C", Name: "c", ByKubelet: versions},
			},
		})
	}
	w.hub = interceptor.NewClient(fakeapi.Hub(t, objects...).Build(), interceptor.Funcs{Get: w.get, Create: w.create, Patch: w.patch})
	scheme := runtime.NewScheme()
	if err := errors.Join(corev1.AddToScheme(scheme), rbacv1.AddToScheme(scheme), admissionv1.AddToScheme(scheme),
		appsv1.AddToScheme(scheme), networkingv1.AddToScheme(scheme), coordinationv1.AddToScheme(scheme)); err != nil {
		t.Fatal(err)
	}
	kubeSystem := &corev1.Namespace{Name: metav1.NamespaceSystem, UID: "cluster"}
	w.member = fakeapi.NewBuilder().WithScheme(scheme).WithRESTMapper(servedTemplates()).WithObjects(kubeSystem, namespaceNamed("shop"), namespaceNamed("bank")).
		WithInterceptorFuncs(interceptor.Funcs{SubResourceCreate: issue}).Build()
	return w
}

func namespaceNamed(name string) *corev1.Namespace {
	return &corev1.Namespace{Name: name}
}

// issue returns a token whose expiry is chosen by the API server.
func issue(ctx context.Context, c client.Client, kind string, o, request client.Object, _ ...client.SubResourceCreateOption) error {
	if _, is := o.(*corev1.ServiceAccount); !is || kind != "token" {
		return c.SubResource(kind).Create(ctx, o, request)
	}
	err := c.Get(ctx, client.ObjectKeyFromObject(o), o)
	request.(*authenticationv1.TokenRequest).Status.Token = "fake-token"
	request.(*authenticationv1.TokenRequest).Status.ExpirationTimestamp = metav1.Date(2027, 12, 1, 9, 30, 0, 0, time.UTC)
	return err
}

// get returns a ManagementCluster as if the hub had already reconciled it.
func (w *fixture) get(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
	err := c.Get(ctx, key, o, opts...)
	if mc, is := o.(*fleetv1.ManagementCluster); is && err == nil {
		mc.Status = *w.finds.DeepCopy()
		for i := range mc.Status.Conditions {
			mc.Status.Conditions[i].ObservedGeneration = mc.Generation
		}
		mc.UID = "uid"
	}
	return err
}

func (w *fixture) create(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
	given := client.CreateOptions{}
	if err := w.denied(o, given.ApplyOptions(opts).DryRun); err != nil {
		return err
	}
	if _, is := o.(*fleetv1.ManagementCluster); is {
		o.SetUID("uid")
	}
	if err := c.Create(ctx, o, opts...); err != nil {
		return err
	}
	if _, is := o.(*corev1.Secret); is && w.afterSecret != nil && len(given.DryRun) == 0 {
		w.afterSecret()
	}
	return nil
}

func (w *fixture) patch(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
	given := client.PatchOptions{}
	given.ApplyOptions(opts)
	if err := w.denied(o, given.DryRun); err != nil {
		return err
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	if w.beforePatch != nil && len(given.DryRun) == 0 {
		if err := w.beforePatch(); err != nil {
			return err
		}
	}
	return c.Patch(ctx, o, p, opts...)
}

func (w *fixture) denied(o client.Object, dryRun []string) error {
	if _, is := o.(*corev1.Secret); w.denies == "" || is != (w.denies == "Secret") || len(dryRun) > 0 {
		return nil
	}
	return apierrors.NewForbidden(fleetv1.GroupVersion.WithResource("x").GroupResource(), o.GetName(), errors.New("no"))
}

// person returns a new Registrar, the current ManagementCluster and the output buffer.
func (w *fixture) person() (*setup.Registrar, *fleetv1.ManagementCluster, *bytes.Buffer) {
	w.t.Helper()
	w.runs++
	out := &bytes.Buffer{}
	p := &setup.Registrar{
		Hub:    setup.Hub{Client: w.hub, Namespace: "fleet"},
		Member: &setup.Member{Client: w.member, Config: &rest.Config{Host: "https://10.0.0.5:6443"}},
		Out:    out, Suffix: string(rune('a' + w.runs - 1)), Program: "windlass",
	}
	mc, err := p.Hub.Find(w.t.Context(), name)
	if err != nil {
		w.t.Fatal(err)
	}
	return p, mc, out
}

func (w *fixture) register(o setup.Options) (string, error) {
	w.t.Helper()
	p, mc, out := w.person()
	o.TokenDuration, o.Timeout = time.Hour, time.Millisecond
	err := p.Register(w.t.Context(), mc, o)
	return out.String(), err
}

// createdObjects lists the objects that were created for a registration in both clusters.
func (w *fixture) createdObjects() []string {
	w.t.Helper()
	var all []string
	for _, list := range []client.ObjectList{
		&corev1.ServiceAccountList{}, &rbacv1.ClusterRoleBindingList{}, &rbacv1.RoleBindingList{}, &admissionv1.ValidatingAdmissionPolicyList{},
	} {
		all = append(all, w.names(w.member, list)...)
	}
	for _, list := range []client.ObjectList{&corev1.SecretList{}, &fleetv1.ManagementClusterList{}} {
		all = append(all, w.names(w.hub, list)...)
	}
	return all
}

func (w *fixture) names(c client.Client, list client.ObjectList) []string {
	w.t.Helper()
	if err := c.List(w.t.Context(), list); err != nil {
		w.t.Fatal(err)
	}
	found := map[types.NamespacedName]bool{}
	_ = meta.EachListItem(list, func(o runtime.Object) error {
		found[client.ObjectKeyFromObject(o.(client.Object))] = true
		return nil
	})
	var names []string
	for key := range maps.Keys(found) {
		names = append(names, strings.TrimPrefix(key.String(), "/"))
	}
	slices.Sort(names)
	return names
}
