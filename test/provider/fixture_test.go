// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/provider"
)

const (
	namespace = "shop"
	oldTarget = "channel=1.33-classic/stable"
	target    = "channel=1.34-classic/stable"
)

var (
	keys         = protocol.Provider
	machineGVK   = core("Machine")
	poolGVK      = core("MachineDeployment")
	setGVK       = core("MachineSet")
	controlPlane = build.ControlPlaneGVK()
)

func core(kind string) schema.GroupVersionKind {
	return schema.GroupVersionKind{Group: capi.Group, Version: "v1beta2", Kind: kind}
}

// fixture is a management cluster with the cluster "eu", without an API server. One thing happens after another: a write
// reaches the controllers' cache, a controller reconciles an object, or time passes.
type fixture struct {
	*testing.T
	*nodes

	// stored is the API server's state, and cached is the controllers' view of it.
	stored client.WithWatch
	cached client.Client
	// slowCache delays each write's arrival in the cache until the controllers have fully processed the previous one.
	slowCache bool

	clock       *clocktesting.FakeClock
	controllers []provider.Controller
	unseen      []client.Object // written, and not in the cache yet
	due         []work
	events      recorder
	states      map[types.NamespacedName][]state // by kind and name
	// synced are the objects in the cache.
	synced []client.Object
}

// work is an object that a controller reconciles at some time.
type work struct {
	controller int
	object     types.NamespacedName
	at         time.Time
}

// state is the annotations of an object at some time.
type state struct {
	marks string
	since time.Time
}

// given makes a cluster whose objects the controllers know.
func given(t *testing.T, with func(build.ClusterSpec) build.ClusterSpec) *fixture {
	t.Helper()
	w := &fixture{
		T: t, clock: clocktesting.NewFakeClock(time.Date(2026, 9, 1, 12, 0, 0, 0, time.UTC)),
		events: recorder{}, states: map[types.NamespacedName][]state{},
	}
	w.nodes = &nodes{clock: w.clock, next: map[string][]change{}, changes: map[string][]change{}}
	scheme := runtime.NewScheme()
	w.must(corev1.AddToScheme(scheme))
	w.must(coordinationv1.AddToScheme(scheme))
	w.cached = fakeapi.NewBuilder().WithScheme(scheme).Build()
	w.stored = fakeapi.NewBuilder().WithScheme(scheme).WithStatusSubresource(capi.Object(machineGVK)).
		WithInterceptorFuncs(w.recording()).Build()
	kinds := capi.Kinds{
		Cluster: core("Cluster"), Machine: machineGVK, MachineSet: setGVK, MachineDeployment: poolGVK,
		ControlPlanes: []schema.GroupVersionKind{controlPlane},
	}
	w.controllers = provider.Controllers(manager{w.stored, func() client.Reader { return w.cached }}, w.nodes, kinds, w.clock, w.events)
	for _, o := range objects(t, with(build.Cluster(namespace, "eu").ControlPlane(0))) {
		w.must(w.stored.Create(t.Context(), o))
	}
	w.settle()
	return w
}

// objects returns a healthy cluster, with the Secrets that lead to it.
func objects(t *testing.T, spec build.ClusterSpec) []client.Object {
	t.Helper()
	tokens := map[string][]byte{"value": []byte("token")}
	for _, m := range spec.Machines() {
		tokens["node-token-"+m.Name] = []byte("token")
	}
	all := []client.Object{
		&corev1.Secret{ObjectMeta: meta("eu-kubeconfig"), Data: map[string][]byte{"value": []byte("kubeconfig")}},
		&corev1.Secret{ObjectMeta: meta("eu-token"), Data: tokens},
	}
	for _, o := range spec.Objects() {
		fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(o)
		if err != nil {
			t.Fatal(err)
		}
		u := &unstructured.Unstructured{Object: fields}
		switch u.GroupVersionKind() {
		case machineGVK:
			fields["status"] = map[string]any{"nodeRef": map[string]any{"name": "node-of-" + u.GetName()}}
		case controlPlane:
			replicas, _, _ := unstructured.NestedInt64(fields, "spec", "replicas")
			fields["status"] = map[string]any{"replicas": replicas, "readyReplicas": replicas}
		}
		all = append(all, u)
	}
	return all
}

func meta(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: namespace, Name: name} }

// manager writes to the API server and reads from the cache, as the client of a manager does.
type manager struct {
	client.WithWatch
	cache func() client.Reader
}

func (m manager) Get(ctx context.Context, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
	return m.cache().Get(ctx, key, o, opts...)
}

func (m manager) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	return m.cache().List(ctx, list, opts...)
}

// recording notes each object that was written.
func (w *fixture) recording() interceptor.Funcs {
	return interceptor.Funcs{
		Create: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
			return w.written(o, fakeapi.CreateWithStatus(ctx, c, o, opts...))
		},
		Delete: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.DeleteOption) error {
			err := c.Delete(ctx, o, opts...)
			o.SetDeletionTimestamp(new(metav1.NewTime(w.clock.Now())))
			return w.written(o, err)
		},
		Patch: func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch,
			opts ...client.PatchOption,
		) error {
			return w.written(o, c.Patch(ctx, o, p, opts...))
		},
		SubResourcePatch: func(ctx context.Context, c client.Client, sub string, o client.Object, p client.Patch,
			opts ...client.SubResourcePatchOption,
		) error {
			return w.written(o, c.SubResource(sub).Patch(ctx, o, p, opts...))
		},
	}
}

func (w *fixture) written(o client.Object, err error) error {
	if err != nil {
		return err
	}
	w.unseen = append(w.unseen, o.DeepCopyObject().(client.Object))
	key := named(o.GetObjectKind().GroupVersionKind(), o.GetName())
	now := state{describe(o.GetAnnotations()), w.clock.Now()}
	if all := w.states[key]; len(all) == 0 || all[len(all)-1].marks != now.marks {
		w.states[key] = append(all, now)
	}
	return nil
}

func named(gvk schema.GroupVersionKind, name string) types.NamespacedName {
	return types.NamespacedName{Namespace: gvk.Kind, Name: name}
}

// step processes one pending item, and reports whether there was any.
func (w *fixture) step() bool {
	slices.SortStableFunc(w.due, func(a, b work) int { return a.at.Compare(b.at) })
	ready := w.ready()
	switch {
	case len(w.unseen) > 0 && !(w.slowCache && ready):
		o := w.unseen[0]
		w.unseen = w.unseen[1:]
		w.syncCache(o)
	case len(w.due) > 0:
		next := w.due[0]
		w.due = w.due[1:]
		if !ready {
			w.clock.SetTime(next.at)
		}
		w.reconcile(next)
	default:
		return false
	}
	return true
}

// ready reports whether a reconcile is due now.
func (w *fixture) ready() bool {
	return slices.ContainsFunc(w.due, func(next work) bool { return !next.at.After(w.clock.Now()) })
}

// syncCache copies a written object to the cache, and enqueues it for its watchers.
func (w *fixture) syncCache(o client.Object) {
	w.synced = slices.DeleteFunc(w.synced, func(old client.Object) bool {
		return fakeapi.KindOf(old) == fakeapi.KindOf(o) && old.GetName() == o.GetName()
	})
	if o.GetDeletionTimestamp() == nil {
		w.synced = append(w.synced, o)
	}
	w.cached = fakeapi.NewBuilder().WithObjects(w.synced...).Build() // keeps their resourceVersions
	gvk, owner := o.GetObjectKind().GroupVersionKind(), metav1.GetControllerOf(o)
	for i, c := range w.controllers {
		switch {
		case gvk == c.Kind:
			w.enqueue(work{i, client.ObjectKeyFromObject(o), w.clock.Now()})
		case gvk == machineGVK && owner != nil && owner.Kind == c.Kind.Kind:
			w.enqueue(work{i, types.NamespacedName{Namespace: namespace, Name: owner.Name}, w.clock.Now()})
		}
	}
}

// enqueue plans a reconcile, once for each object and time.
func (w *fixture) enqueue(next work) {
	if !slices.Contains(w.due, next) {
		w.due = append(w.due, next)
	}
}

func (w *fixture) reconcile(next work) {
	result, err := w.controllers[next.controller].Reconcile(w.Context(), reconcile.Request{NamespacedName: next.object})
	switch {
	case err != nil:
		next.at = w.clock.Now().Add(time.Second)
	case result.RequeueAfter > 0:
		next.at = w.clock.Now().Add(result.RequeueAfter)
	default:
		return
	}
	w.enqueue(next)
}

// settle runs all steps that are due without advancing the clock.
func (w *fixture) settle() {
	w.Helper()
	w.until("nothing more to do now", func() bool { return len(w.unseen) == 0 && !w.ready() })
}

// until runs steps until a condition holds.
func (w *fixture) until(what string, holds func() bool) {
	w.Helper()
	for range 10_000 {
		if holds() {
			return
		}
		if !w.step() {
			break
		}
	}
	w.Fatalf("nothing leads to: %s", what)
}

// stays asserts that a condition holds for a minute.
func (w *fixture) stays(what string, holds func() bool) {
	w.Helper()
	for end := w.clock.Now().Add(time.Minute); w.clock.Now().Before(end) && w.step(); {
		if !holds() {
			w.Fatalf("no longer: %s", what)
		}
	}
}

// reaches runs steps until an object has had these annotations since it was made.
func (w *fixture) reaches(gvk schema.GroupVersionKind, name, marks string) {
	w.Helper()
	w.until(name+" "+marks, func() bool { return slices.Contains(w.marks(gvk, name), marks) })
}

// passes runs until an object reaches the last expected state, and compares its whole history.
func (w *fixture) passes(gvk schema.GroupVersionKind, name string, want ...string) {
	w.Helper()
	w.reaches(gvk, name, want[len(want)-1])
	w.same("marks of "+name, want, w.marks(gvk, name))
}

// marks returns an object's annotation history, without its initial state.
func (w *fixture) marks(gvk schema.GroupVersionKind, name string) (all []string) {
	for _, s := range w.states[named(gvk, name)][1:] {
		all = append(all, s.marks)
	}
	return all
}

// annotate patches annotations; nil removes.
func (w *fixture) annotate(gvk schema.GroupVersionKind, name string, change map[string]any) {
	w.Helper()
	body, err := json.Marshal(map[string]any{"metadata": map[string]any{"annotations": change}})
	w.must(err)
	o := capi.Object(gvk)
	o.SetNamespace(namespace)
	o.SetName(name)
	w.must(w.stored.Patch(w.Context(), o, client.RawPatch(types.MergePatchType, body)))
}

func (w *fixture) get(gvk schema.GroupVersionKind, name string) *unstructured.Unstructured {
	w.Helper()
	o := capi.Object(gvk)
	w.must(w.stored.Get(w.Context(), types.NamespacedName{Namespace: namespace, Name: name}, o))
	return o
}

// has asserts an object's current annotations.
func (w *fixture) has(gvk schema.GroupVersionKind, name, marks string) {
	w.Helper()
	w.same("marks of "+name, marks, describe(w.get(gvk, name).GetAnnotations()))
}

func (w *fixture) same(what string, want, got any) {
	w.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		w.Errorf("%s (-want +got):\n%s", what, diff)
	}
}

func (w *fixture) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

// describe writes the five annotations as docs/development/in-place-upgrade-protocol.md does: "{to,status=done,change-id=1,last-failed}".
func describe(annotations map[string]string) string {
	m := keys.Read(annotations)
	var words []string
	if m.HasTo {
		words = append(words, "to")
	}
	if m.Status != "" {
		words = append(words, "status="+m.Status)
	}
	if m.HasChangeID {
		words = append(words, "change-id="+m.ChangeID)
	}
	if m.LastFailed != "" {
		words = append(words, "last-failed")
	}
	if m.Release != "" {
		words = append(words, "release="+m.Release)
	}
	return "{" + strings.Join(words, ",") + "}"
}

// recorder keeps events by the name of the object.
type recorder map[string][]string

func (r recorder) Event(o runtime.Object, kind, reason, message string) {
	name := o.(client.Object).GetName()
	r[name] = append(r[name], kind+" "+reason+" "+message)
}

func (r recorder) Eventf(o runtime.Object, kind, reason, format string, args ...any) {
	r.Event(o, kind, reason, fmt.Sprintf(format, args...))
}

func (r recorder) AnnotatedEventf(o runtime.Object, _ map[string]string, kind, reason, format string, args ...any) {
	r.Eventf(o, kind, reason, format, args...)
}
