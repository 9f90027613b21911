// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"context"
	"fmt"
	"reflect"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Bulk writes continue after an error, and return all errors together.

// object is a pointer to a type of the fleet API.
type object[T any] interface {
	*T
	client.Object
}

// scheme provides the list type of each kind.
var scheme = runtime.NewScheme()

func init() { utilruntime.Must(fleetv1.AddToScheme(scheme)) }

// List returns the objects of a kind, such as List[fleetv1.Rollout].
func List[T any, P object[T]](ctx context.Context, c client.Reader, opts ...client.ListOption) ([]P, error) {
	kind := reflect.TypeFor[T]().Name()
	empty, err := scheme.New(fleetv1.GroupVersion.WithKind(kind + "List"))
	if err != nil {
		return nil, err
	}
	list := empty.(client.ObjectList)
	if err := c.List(ctx, list, opts...); err != nil {
		return nil, fmt.Errorf("listing %s objects: %w", kind, err)
	}
	all := make([]P, 0, meta.LenList(list))
	err = meta.EachListItem(list, func(o runtime.Object) error {
		all = append(all, o.(P))
		return nil
	})
	return all, err
}

// Requests returns a reconcile request for each object of a kind that take accepts, for use in map functions. An empty
// namespace means all namespaces.
func Requests[T any, P object[T]](ctx context.Context, c client.Reader, namespace string, take func(P) bool) []reconcile.Request {
	all, err := Shared[T, P](ctx, c, namespace)
	if err != nil {
		return nil // Reading from the cache fails only during shutdown.
	}
	var requests []reconcile.Request
	for _, o := range all {
		if take(o) {
			requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(o)})
		}
	}
	return requests
}

// Index adds a field index for a kind. Objects whose value is empty are not indexed.
func Index[T any, P object[T]](ctx context.Context, i client.FieldIndexer, field string, text func(P) string) error {
	err := i.IndexField(ctx, P(new(T)), field, func(o client.Object) []string {
		if p, is := o.(P); is && text(p) != "" {
			return []string{text(p)}
		}
		return nil
	})
	if err != nil {
		return fmt.Errorf("indexing %s objects by %s: %w", reflect.TypeFor[T]().Name(), field, err)
	}
	return nil
}

// WriteStatus replaces the status of an object, unless it is the same already. It reports whether it wrote.
func WriteStatus[T, S any, P object[T]](
	ctx context.Context, c client.Client, o P, status *S, next S, opts ...client.MergeFromOption,
) (wrote bool, err error) {
	if reflect.DeepEqual(status, &next) || equality.Semantic.DeepEqual(*status, next) { // The first is the fast path of each idle poll.
		return false, nil
	}
	base := o.DeepCopyObject().(P)
	*status = next
	if err := c.Status().Patch(ctx, o, client.MergeFromWithOptions(base, opts...)); err != nil {
		return false, fmt.Errorf("writing the status of %s %s: %w", reflect.TypeFor[T]().Name(), o.GetName(), err)
	}
	return true, nil
}

// maxParallelWrites is how many objects are written at a time.
const maxParallelWrites = 8

// Create creates objects, and ignores those that already exist.
func Create[T any, P object[T]](ctx context.Context, c client.Writer, all ...P) error {
	return writeAll("creating", all, func(o P) error { return client.IgnoreAlreadyExists(c.Create(ctx, o)) })
}

// Delete deletes objects with a UID precondition, so that a recreated object of the same name is kept.
func Delete[T any, P object[T]](ctx context.Context, c client.Writer, all ...P) error {
	return writeAll("deleting", all, func(o P) error {
		return client.IgnoreNotFound(c.Delete(ctx, o, client.Preconditions{UID: new(o.GetUID())}))
	})
}

// writeAll writes objects concurrently, continues after an error, and returns all errors together.
func writeAll[T any, P object[T]](verb string, all []P, write func(P) error) error {
	errs := make([]error, len(all))
	var group errgroup.Group
	group.SetLimit(maxParallelWrites)
	for i, o := range all {
		group.Go(func() error {
			if err := write(o); err != nil {
				errs[i] = fmt.Errorf("%s %s %s: %w", verb, reflect.TypeFor[T]().Name(), o.GetName(), err)
			}
			return nil
		})
	}
	_ = group.Wait() // The errors are collected in errs.
	return Join(errs...)
}

// IsDenied reports whether RBAC, an admission policy or a webhook has rejected a write, which then has no effect.
func IsDenied(err error) bool {
	return apierrors.IsForbidden(err) || apierrors.IsInvalid(err) || apierrors.IsBadRequest(err)
}
