// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package fakeapi

import (
	"context"
	"errors"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
)

// Client serves requests from a Storage, without serializing the objects that it reads.
type Client struct {
	Storage *Storage
	Hooks   Hooks
	Types   *runtime.Scheme
	Mapper  meta.RESTMapper
	// Indexes are the fields that a list can select by, in addition to metadata.name and metadata.namespace.
	Indexes []Index
	// StatusKinds are the unstructured kinds that have a status subresource. Each typed kind with a status has one.
	StatusKinds []string
	// TrackSpecOnly saves time: updates and patches that leave the spec unchanged do not update managedFields.
	TrackSpecOnly bool
}

// Hooks surround the requests of a Client. They are responsible for locking.
type Hooks interface {
	// Read returns all objects of the query's kind, from the Storage or from a cache, and the latest resourceVersion.
	Read(q Query) (Sorted, int, error)
	// Write calls do with the request's object or a copy of it: at once, later or never. do stores the response in its argument.
	Write(r Request, do func(client.Object) error) error
	// Admit can reject the change of an existing object. after is nil for a deletion.
	Admit(ctx context.Context, before, after client.Object) error
}

// Query is a get, which has a Name, or a list, which has Options.
type Query struct {
	Into    runtime.Object
	Kind    string
	Name    client.ObjectKey
	Options *client.ListOptions
}

// Request is a write.
type Request struct {
	// Verb is creates, updates, patches or deletes.
	Verb   string
	Object client.Object
	Patch  []byte
	DryRun bool
}

// Scheme implements client.Client.
func (c *Client) Scheme() *runtime.Scheme { return c.Types }

// RESTMapper implements client.Client.
func (c *Client) RESTMapper() meta.RESTMapper { return c.Mapper }

// GroupVersionKindFor implements client.Client.
func (c *Client) GroupVersionKindFor(o runtime.Object) (schema.GroupVersionKind, error) {
	return apiutil.GVKForObject(o, c.Types)
}

// IsObjectNamespaced implements client.Client.
func (c *Client) IsObjectNamespaced(o runtime.Object) (bool, error) {
	return apiutil.IsObjectNamespaced(o, c.Types, c.Mapper)
}

// resourceOf names a resource in errors. The group is empty for a type that is not in the scheme.
func (c *Client) resourceOf(o client.Object) schema.GroupResource {
	kind, _ := c.GroupVersionKindFor(o)
	plural, _ := meta.UnsafeGuessKindToResource(kind.GroupVersion().WithKind(KindOf(o)))
	return plural.GroupResource()
}

func (c *Client) conflict(o client.Object, why string) error {
	return apierrors.NewConflict(c.resourceOf(o), o.GetName(), errors.New(why))
}

func invalid(o client.Object, why *field.Error) error {
	return apierrors.NewInvalid(schema.GroupKind{Kind: KindOf(o)}, o.GetName(), field.ErrorList{why})
}
