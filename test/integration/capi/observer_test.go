// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi_test

import (
	"context"
	"errors"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	toolscache "k8s.io/client-go/tools/cache"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/cache"

	"github.com/windlass-dev/windlass/engine/capi"
)

// group identifies a node group.
type group struct {
	cluster      string
	controlPlane bool
}

// machineObserver watches Machines. It records how many of a node group had an upgrade request at the same time,
// and which were not ready while they had one.
type machineObserver struct {
	mu      sync.Mutex
	marked  map[group]map[types.UID]bool
	most    map[group]int
	unready map[string]bool
}

// watch starts observing the Machines of a cache.
func watch(ctx context.Context, c cache.Cache) (*machineObserver, error) {
	w := &machineObserver{marked: map[group]map[types.UID]bool{}, most: map[group]int{}, unready: map[string]bool{}}
	informer, err := c.GetInformer(ctx, capi.Object(clusterv1.GroupVersion.WithKind("Machine")))
	if err != nil {
		return nil, err
	}
	handler, err := informer.AddEventHandler(toolscache.ResourceEventHandlerFuncs{
		AddFunc:    func(o any) { w.observe(o, false) },
		UpdateFunc: func(_, o any) { w.observe(o, false) },
		DeleteFunc: func(o any) {
			if gone, ok := o.(toolscache.DeletedFinalStateUnknown); ok {
				o = gone.Obj
			}
			w.observe(o, true)
		},
	})
	if err != nil {
		return nil, err
	}
	if !toolscache.WaitForCacheSync(ctx.Done(), handler.HasSynced) {
		return nil, errors.New("the machines were not listed")
	}
	return w, nil
}

func (w *machineObserver) observe(o any, gone bool) {
	u, ok := o.(*unstructured.Unstructured)
	if !ok {
		return
	}
	m := capi.ParseMachine(u)
	_, to := m.Annotations[keys.To]
	g := group{m.Cluster, m.ControlPlane}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.marked[g] == nil {
		w.marked[g] = map[types.UID]bool{}
	}
	delete(w.marked[g], m.UID)
	if gone {
		return
	}
	if !to {
		return
	}
	w.marked[g][m.UID] = true
	w.most[g] = max(w.most[g], len(w.marked[g]))
	if m.NodeReady == capi.False {
		w.unready[m.Name] = true
	}
}

// mostAtOnce returns the highest number of concurrent upgrade requests in a node group.
func (w *machineObserver) mostAtOnce(g group) int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.most[g]
}

// wasUnready reports whether a machine was not ready while it had an upgrade request.
func (w *machineObserver) wasUnready(machine string) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.unready[machine]
}
