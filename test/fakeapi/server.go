// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package fakeapi is the in-memory API server of unit tests and of test/virtual. Client serves requests from a Storage. For unit
// tests, New simulates a management cluster, Hub the hub, and NewBuilder any other cluster.
//
// It does not use controller-runtime's fake client, which serializes objects on every request and is too slow for the property test.
//
// It implements preconditions, finalizers, generations, dry runs, the status subresource, server-side apply, field indexes and watches.
// test/integration/api/fakeapi_test.go compares its responses with those of a real API server; add a row there when you extend it.
//
// It has no schema validation, defaulting, garbage collection, pagination or strategic merge patches, and a watch does not replay
// earlier changes. Updates are recorded in managedFields only for unstructured objects, after their first apply. An unstructured kind
// has a status subresource only with WithStatusSubresource, or for the processes of Windlass in test/virtual.
package fakeapi

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/windlass-dev/windlass/engine/member"
)

// Start is the initial time of every fake clock.
var Start = time.Date(2026, 9, 1, 12, 0, 0, 0, time.UTC)

// Server is a fake API server of a management cluster, with the clock and the event recorder of the controller under test.
type Server struct {
	// Client is used by the test to simulate other clients. Controller is used by the controller under test.
	Client, Controller client.WithWatch
	Clock              *clocktesting.FakeClock
	Events             *events.FakeRecorder
	// AtWrite is called before and after each write by the controller. If it returns an error, the write returns that error.
	AtWrite func() error
	// Accepted is called after each write of the controller that was accepted, with the object before and after it.
	Accepted func(before, after client.Object)
	// Writes records the write requests that the controller has sent.
	Writes []Write

	t testing.TB
}

// Write is a write request by the controller. Only Object is set unless it is a patch.
type Write struct {
	// Object is "<kind>/<name>".
	Object   string
	Type     types.PatchType
	Manager  string
	Metadata map[string]any
}

// New returns a server with these objects.
func New(t testing.TB, objects ...client.Object) *Server {
	t.Helper()
	scheme := runtime.NewScheme()
	if err := errors.Join(corev1.AddToScheme(scheme), eventsv1.AddToScheme(scheme)); err != nil {
		t.Fatal(err)
	}
	s := &Server{
		t: t, Clock: clocktesting.NewFakeClock(Start), Events: events.NewFakeRecorder(10_000),
		AtWrite: func() error { return nil }, Accepted: func(_, _ client.Object) {},
	}
	s.Client = NewBuilder().WithScheme(scheme).WithClock(s.Clock).WithObjects(objects...).Build()
	s.Controller = interceptor.NewClient(s.Client, interceptor.Funcs{Create: s.create, Patch: s.patch, Delete: s.delete})
	return s
}

// Member returns the engine's clients for this server.
func (s *Server) Member() member.Member {
	return member.Member{
		Cache: s.Controller, Live: s.Controller, Writer: s.Controller, Events: s.Events, Kinds: Kinds, Clock: s.Clock,
	}
}

func (s *Server) create(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
	return s.write(ctx, o, Write{}, func() (client.Object, error) { return o, c.Create(ctx, o, opts...) })
}

func (s *Server) delete(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.DeleteOption) error {
	return s.write(ctx, o, Write{}, func() (client.Object, error) { return nil, c.Delete(ctx, o, opts...) })
}

func (s *Server) patch(
	ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption,
) error {
	body, err := p.Data(o)
	if err != nil {
		return err
	}
	var merge struct{ Metadata map[string]any }
	if p.Type() != types.JSONPatchType {
		if err := json.Unmarshal(body, &merge); err != nil {
			return err
		}
	}
	options := client.PatchOptions{}
	options.ApplyOptions(opts)
	w := Write{Type: p.Type(), Manager: options.FieldManager, Metadata: merge.Metadata}
	return s.write(ctx, o, w, func() (client.Object, error) { return o, c.Patch(ctx, o, p, opts...) })
}

func (s *Server) write(ctx context.Context, o client.Object, w Write, do func() (client.Object, error)) error {
	if err := s.AtWrite(); err != nil {
		return err
	}
	var before client.Object
	stored := o.DeepCopyObject().(client.Object)
	if s.Client.Get(ctx, client.ObjectKeyFromObject(o), stored) == nil {
		before = stored
	}
	w.Object = o.GetObjectKind().GroupVersionKind().Kind + "/" + o.GetName()
	s.Writes = append(s.Writes, w)
	after, err := do()
	if err != nil {
		return err
	}
	s.Accepted(before, after)
	return s.AtWrite()
}

// Get reads an object.
func (s *Server) Get(kind schema.GroupVersionKind, name string) *unstructured.Unstructured {
	s.t.Helper()
	o := Object(kind, name)
	if err := s.Client.Get(context.Background(), client.ObjectKeyFromObject(o), o); err != nil {
		s.t.Fatal(err)
	}
	return o
}

// Change edits an object like another client.
func (s *Server) Change(kind schema.GroupVersionKind, name string, change func(o *unstructured.Unstructured)) {
	s.t.Helper()
	o := s.Get(kind, name)
	change(o)
	if err := s.Client.Update(context.Background(), o); err != nil {
		s.t.Fatal(err)
	}
}

// Annotate sets and removes annotations like another client.
func (s *Server) Annotate(kind schema.GroupVersionKind, name string, set map[string]string, remove ...string) {
	s.t.Helper()
	s.Change(kind, name, func(o *unstructured.Unstructured) {
		all := map[string]string{}
		maps.Copy(all, o.GetAnnotations())
		maps.Copy(all, set)
		for _, key := range remove {
			delete(all, key)
		}
		o.SetAnnotations(all)
	})
}

// SetKubelet sets the kubelet version in a Machine's status.
func (s *Server) SetKubelet(machine, version string) {
	s.t.Helper()
	s.Change(Kinds.Machine, machine, func(o *unstructured.Unstructured) {
		_ = unstructured.SetNestedField(o.Object, version, "status", "nodeInfo", "kubeletVersion")
	})
}

// NewEvents returns the events since the last call.
func (s *Server) NewEvents() []string {
	var all []string
	for len(s.Events.Events) > 0 {
		all = append(all, <-s.Events.Events)
	}
	return all
}
