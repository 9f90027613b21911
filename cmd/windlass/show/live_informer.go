// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// informer is a shared informer that remembers why a list has failed.
type informer struct {
	cache.SharedIndexInformer

	// failed is closed when lastError is first set.
	failed    chan struct{}
	lastError atomic.Pointer[error]
	// syncDeadline is the time until which List waits for the informer to sync.
	syncDeadline time.Time
}

// newInformer adds an informer without starting it. result receives the errors of lists, and the result of each watch request.
func (s *Source) newInformer(q query, object client.Object, empty client.ObjectList, result func(context.Context, error)) *informer {
	i := &informer{failed: make(chan struct{})}
	fail := sync.OnceFunc(func() { close(i.failed) })
	options := func(raw metav1.ListOptions) *client.ListOptions {
		raw.LabelSelector = q.selector
		return &client.ListOptions{Namespace: q.namespace, Raw: &raw}
	}
	i.SharedIndexInformer = cache.NewSharedIndexInformer(listWatch{&cache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, raw metav1.ListOptions) (runtime.Object, error) {
			page, _ := empty.DeepCopyObject().(client.ObjectList)
			err := s.hub.List(ctx, page, options(raw))
			if err != nil {
				result(ctx, err) // only a working watch shows that the connection is up again
				i.lastError.Store(&err)
				fail()
			}
			return page, err
		},
		WatchFuncWithContext: func(ctx context.Context, raw metav1.ListOptions) (watch.Interface, error) {
			events, err := s.hub.Watch(ctx, empty, options(raw))
			result(ctx, err)
			return events, err
		},
	}}, object, 0, nil)
	// None of these fail before an informer has started.
	_ = i.SetTransform(withoutManagedFields)
	_ = i.SetWatchErrorHandlerWithContext(func(context.Context, *cache.Reflector, error) {
		// Errors are reported above, since not all of them come here.
	})
	_, _ = i.AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc:    func(any) { s.markChanged() },
		UpdateFunc: func(any, any) { s.markChanged() },
		DeleteFunc: func(any) { s.markChanged() },
	})
	s.byQuery[q] = i
	return i
}

// withoutManagedFields saves memory.
func withoutManagedFields(object any) (any, error) {
	if o, err := meta.Accessor(object); err == nil {
		o.SetManagedFields(nil)
	}
	return object, nil
}

// listWatch lists before it watches, which every server and every fake can do.
type listWatch struct{ *cache.ListWatch }

// IsWatchListSemanticsUnSupported keeps reflectors from requesting a streaming list.
func (listWatch) IsWatchListSemanticsUnSupported() bool { return true }
