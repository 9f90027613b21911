// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package fakeapi

import (
	"fmt"
	"reflect"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Index is a field that lists of a kind can select by.
type Index struct {
	Kind, Field string
	Values      client.IndexerFunc
}

// IndexOf returns an index with one value for each object.
func IndexOf[P client.Object](name string, value func(P) string) Index {
	return Index{reflect.TypeFor[P]().Elem().Name(), name, func(o client.Object) []string { return []string{value(o.(P))} }}
}

// EventFields are the fields of Events that Windlass selects by. A real API server has them built in.
var EventFields = []Index{
	IndexOf("involvedObject.uid", func(o *corev1.Event) string { return string(o.InvolvedObject.UID) }),
	IndexOf("reason", func(o *corev1.Event) string { return o.Reason }),
}

func (c *Client) index(kind, name string) client.IndexerFunc {
	switch name {
	case "metadata.name":
		return func(o client.Object) []string { return []string{o.GetName()} }
	case "metadata.namespace":
		return func(o client.Object) []string { return []string{o.GetNamespace()} }
	}
	for _, i := range c.Indexes {
		if i.Kind == kind && i.Field == name {
			return i.Values
		}
	}
	return nil
}

// selector is the namespace, label selector and field selector of a request.
type selector struct {
	options *client.ListOptions
	fields  []func(client.Object) bool
}

func (c *Client) selector(kind string, options *client.ListOptions) (selector, error) {
	s := selector{options: options}
	if options.FieldSelector == nil {
		return s, nil
	}
	for _, r := range options.FieldSelector.Requirements() {
		values := c.index(kind, r.Field)
		if values == nil || r.Operator == selection.NotEquals {
			return s, apierrors.NewBadRequest(fmt.Sprintf("field selector %q: %s needs an index %q and an exact match", options.FieldSelector, kind, r.Field))
		}
		s.fields = append(s.fields, func(o client.Object) bool { return slices.Contains(values(o), r.Value) })
	}
	return s, nil
}

func (s selector) matches(o client.Object) bool {
	return (s.options.Namespace == "" || o.GetNamespace() == s.options.Namespace) &&
		!slices.ContainsFunc(s.fields, func(matches func(client.Object) bool) bool { return !matches(o) }) &&
		(s.options.LabelSelector == nil || s.options.LabelSelector.Matches(labels.Set(o.GetLabels())))
}
