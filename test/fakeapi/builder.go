// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package fakeapi

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/utils/clock"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

// Builder configures an API server for a unit test.
type Builder struct {
	client  Client
	clock   clock.PassiveClock
	objects []client.Object
	funcs   interceptor.Funcs
}

// NewBuilder returns a builder of a server for the built-in kinds and unstructured objects, whose time is Start.
func NewBuilder() *Builder {
	return &Builder{
		client: Client{Types: clientgoscheme.Scheme, Mapper: meta.NewDefaultRESTMapper(nil), Indexes: slices.Clone(EventFields)},
		clock:  clocktesting.NewFakeClock(Start),
	}
}

// WithScheme sets the typed kinds.
func (b *Builder) WithScheme(s *runtime.Scheme) *Builder {
	b.client.Types = s
	return b
}

// WithRESTMapper sets the client's RESTMapper.
func (b *Builder) WithRESTMapper(m meta.RESTMapper) *Builder {
	b.client.Mapper = m
	return b
}

// WithClock sets the clock for creation and deletion timestamps.
func (b *Builder) WithClock(c clock.PassiveClock) *Builder {
	b.clock = c
	return b
}

// WithObjects adds objects with their metadata and status. Build sets the resourceVersion of those that have none.
func (b *Builder) WithObjects(objects ...client.Object) *Builder {
	b.objects = append(b.objects, objects...)
	return b
}

// WithStatusSubresource gives an unstructured kind a status subresource.
func (b *Builder) WithStatusSubresource(kind *unstructured.Unstructured) *Builder {
	b.client.StatusKinds = append(b.client.StatusKinds, kind.GetKind())
	return b
}

// WithIndex adds a field index.
func (b *Builder) WithIndex(kind client.Object, name string, values client.IndexerFunc) *Builder {
	b.client.Indexes = append(b.client.Indexes, Index{KindOf(kind), name, values})
	return b
}

// WithInterceptorFuncs intercepts requests.
func (b *Builder) WithInterceptorFuncs(funcs interceptor.Funcs) *Builder {
	b.funcs = funcs
	return b
}

// Build returns a client of a new server, which is safe for concurrent use. It panics if an object cannot be stored.
func (b *Builder) Build() client.WithWatch {
	s := &standalone{Client: b.client}
	s.Hooks = s
	s.Storage = &Storage{Objects: Store{}, Clock: b.clock, Revision: &s.revision, Creating: s.newUID, Changed: s.notify}
	for _, o := range b.objects {
		utilruntime.Must(s.load(o))
	}
	return interceptor.NewClient(s, b.funcs)
}
