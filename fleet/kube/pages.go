// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"cmp"
	"context"
	"fmt"
	"reflect"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Each visits the items of a list, which it reads in pages. T is the type of the items.
func Each[T runtime.Object](ctx context.Context, c client.Reader, empty client.ObjectList, visit func(T) error, opts ...client.ListOption) error {
	const pageSize = 500
	for next := ""; ; {
		page := empty.DeepCopyObject().(client.ObjectList)
		if err := c.List(ctx, page, append(opts, client.Limit(pageSize), client.Continue(next))...); err != nil {
			kind := cmp.Or(empty.GetObjectKind().GroupVersionKind().Kind, reflect.TypeOf(empty).Elem().Name())
			return fmt.Errorf("listing %s objects: %w", strings.TrimSuffix(kind, "List"), err)
		}
		if err := meta.EachListItem(page, func(o runtime.Object) error { return visit(o.(T)) }); err != nil {
			return err
		}
		if next = page.GetContinue(); next == "" {
			return nil
		}
	}
}
