// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package engine_test

import (
	"context"
	"fmt"
	"sync"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/cluster"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// memory is an in-memory management cluster that runs in real time, with a cache that never lags. It has a pool a, whose
// nodes are upgraded immediately on request.
type memory struct {
	cluster.Cluster // nil, because its other methods are unused

	store client.WithWatch
	// patched is called after each patch; its error is returned to the client.
	patched func(ctx context.Context, o client.Object) error

	mu       sync.Mutex
	handlers map[*registration]toolscache.ResourceEventHandler
}

// registration is an event handler that is registered for a kind.
type registration struct {
	toolscache.ResourceEventHandlerRegistration

	gvk schema.GroupVersionKind
}

func newMemory(t *testing.T, workers int64) *memory {
	t.Helper()
	m := &memory{
		patched:  func(context.Context, client.Object) error { return nil },
		handlers: map[*registration]toolscache.ResourceEventHandler{},
	}
	labels := map[string]string{capi.ClusterNameLabel: "eu", capi.DeploymentNameLabel: "a"}
	md := fakeapi.Object(fakeapi.Kinds.MachineDeployment, "a")
	md.SetLabels(labels)
	md.Object["spec"] = map[string]any{"replicas": workers, "clusterName": "eu"}
	objects := []client.Object{fakeapi.Object(fakeapi.Kinds.Cluster, "eu"), md}
	for i := range workers {
		machine := fakeapi.Machine(fmt.Sprint("a-", i), "", "")
		machine.SetLabels(labels)
		setReady(machine, "v1.33.4")
		objects = append(objects, machine)
	}
	m.store = interceptor.NewClient(fakeapi.New(t, objects...).Client, interceptor.Funcs{
		Patch: func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
			if err := c.Patch(ctx, o, p, opts...); err != nil {
				return err
			}
			m.changed(o)
			return m.patched(ctx, o)
		},
	})
	return m
}

func setReady(machine *unstructured.Unstructured, kubelet string) {
	machine.Object["status"] = map[string]any{
		"nodeRef": map[string]any{"name": machine.GetName()}, "nodeInfo": map[string]any{"kubeletVersion": kubelet},
		"conditions": []any{map[string]any{"type": "NodeReady", "status": "True"}, map[string]any{"type": "NodeHealthy", "status": "True"}},
	}
}

// changed notifies the handlers of an object.
func (m *memory) changed(o client.Object) {
	m.mu.Lock()
	var all []toolscache.ResourceEventHandler
	for r, h := range m.handlers {
		if r.gvk == o.GetObjectKind().GroupVersionKind() {
			all = append(all, h)
		}
	}
	m.mu.Unlock()
	for _, h := range all {
		h.OnAdd(o, false)
	}
}

func (m *memory) GetClient() client.Client    { return m.store }
func (m *memory) GetAPIReader() client.Reader { return m }
func (m *memory) GetCache() cache.Cache       { return memoryCache{memory: m} }

func (m *memory) Get(ctx context.Context, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
	return m.store.Get(ctx, key, o, opts...)
}

func (m *memory) List(ctx context.Context, l client.ObjectList, opts ...client.ListOption) error {
	return m.store.List(ctx, l, opts...)
}

// watched counts the handlers.
func (m *memory) watched() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return len(m.handlers)
}

type memoryCache struct {
	cache.Cache

	memory *memory
}

func (c memoryCache) Get(ctx context.Context, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
	return c.memory.Get(ctx, key, o, opts...)
}

func (c memoryCache) List(ctx context.Context, l client.ObjectList, opts ...client.ListOption) error {
	return c.memory.List(ctx, l, opts...)
}

func (c memoryCache) WaitForCacheSync(context.Context) bool { return true }

func (c memoryCache) GetInformer(_ context.Context, o client.Object, _ ...cache.InformerGetOption) (cache.Informer, error) {
	return memoryInformer{memory: c.memory, gvk: o.GetObjectKind().GroupVersionKind()}, nil
}

type memoryInformer struct {
	cache.Informer

	memory *memory
	gvk    schema.GroupVersionKind
}

func (i memoryInformer) AddEventHandler(h toolscache.ResourceEventHandler) (toolscache.ResourceEventHandlerRegistration, error) {
	r := &registration{gvk: i.gvk}
	i.memory.mu.Lock()
	i.memory.handlers[r] = h
	i.memory.mu.Unlock()
	list := capi.List(i.gvk)
	if err := i.memory.store.List(context.Background(), list); err != nil {
		return nil, err
	}
	for n := range list.Items {
		h.OnAdd(&list.Items[n], true)
	}
	return r, nil
}

func (i memoryInformer) RemoveEventHandler(r toolscache.ResourceEventHandlerRegistration) error {
	i.memory.mu.Lock()
	defer i.memory.mu.Unlock()
	delete(i.memory.handlers, r.(*registration))
	return nil
}

// Refresh upgrades a node at once.
func (m *memory) Refresh(ctx context.Context, of capi.Machine, _ protocol.Target) (string, error) {
	o := capi.Object(fakeapi.Kinds.Machine)
	if err := m.store.Get(ctx, of.Key(), o); err != nil {
		return "", err
	}
	before := o.DeepCopy()
	setReady(o, version)
	return "1", m.store.Patch(ctx, o, client.MergeFrom(before))
}

func (*memory) TakeBack(_ context.Context, m capi.Machine, _ bool) (capi.Meta, error) {
	return m.Meta, nil
}

// Status always reports success.
func (m *memory) Status(context.Context, capi.Machine, string) (k8sd.Status, error) {
	return k8sd.Status{Status: k8sd.StatusDone, Completed: true}, nil
}

// requestUpgrade requests the target on the pool, without a hub.
func (m *memory) requestUpgrade(t *testing.T) {
	t.Helper()
	m.annotate(t, fakeapi.Kinds.MachineDeployment, "a", map[string]string{keys.To: target})
}

func (m *memory) annotate(t *testing.T, gvk schema.GroupVersionKind, name string, annotations map[string]string) {
	t.Helper()
	o := get(t, m.store, gvk, name)
	before := o.DeepCopy()
	o.SetAnnotations(annotations)
	if err := m.store.Patch(t.Context(), o, client.MergeFrom(before)); err != nil {
		t.Fatal(err)
	}
}

// done reports whether the pool is at the target.
func (m *memory) done(t *testing.T) bool {
	t.Helper()
	return get(t, m.store, fakeapi.Kinds.MachineDeployment, "a").GetAnnotations()[keys.Status] == protocol.StatusDone
}
