// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"context"
	"errors"
	"reflect"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
)

// firstListTimeout is how long List waits for a new informer, which continues afterwards.
const firstListTimeout = 8 * time.Second

// query identifies the objects of an informer.
type query struct {
	list                reflect.Type
	namespace, selector string
}

// Get reads an object from the hub.
func (s *Source) Get(ctx context.Context, key client.ObjectKey, into client.Object, opts ...client.GetOption) error {
	return s.hub.Get(ctx, key, into, opts...)
}

// List reads objects from an informer, which the first call for a kind, namespace and label selector starts. From then on their changes
// also end Next. The objects must not be modified. Start must have been called.
func (s *Source) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	i, err := s.informerFor(list, (&client.ListOptions{}).ApplyOptions(opts))
	if err != nil {
		return err
	}
	if !i.HasSynced() {
		ctx, cancel := context.WithDeadline(ctx, i.syncDeadline)
		defer cancel()
		select {
		case <-i.HasSyncedChecker().Done():
		case <-i.failed:
			return *i.lastError.Load()
		case <-ctx.Done():
			return errors.New("the hub has not responded yet")
		}
	}
	var all input.MemoryReader
	for _, o := range i.GetStore().List() {
		if object, is := o.(client.Object); is {
			all = append(all, object)
		}
	}
	return all.List(ctx, list, opts...)
}

func (s *Source) informerFor(list client.ObjectList, options *client.ListOptions) (*informer, error) {
	q := query{list: reflect.TypeOf(list), namespace: options.Namespace}
	if options.LabelSelector != nil {
		q.selector = options.LabelSelector.String()
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if found := s.byQuery[q]; found != nil {
		return found, nil
	}
	if q.selector == "" && q.namespace != "" && s.byQuery[query{list: q.list}] != nil {
		return s.byQuery[query{list: q.list}], nil // it has all namespaces
	}
	object, err := input.NewItem(list)
	if err != nil {
		return nil, err
	}
	empty, _ := reflect.TypeAssert[client.ObjectList](reflect.New(q.list.Elem()))
	i := s.newInformer(q, object, empty, func(ctx context.Context, err error) {
		if unavailable(err) {
			err = nil // the connection works
		}
		s.connection.result(ctx, object, err)
	})
	i.syncDeadline = time.Now().Add(firstListTimeout)
	s.run(i)
	return i, nil
}

// unavailable reports whether an error means that the user may not read a kind, or that the hub does not have its CRD.
func unavailable(err error) bool {
	return apierrors.IsForbidden(err) || apierrors.IsNotFound(err) || meta.IsNoMatchError(err)
}
