// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"cmp"
	"context"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/policy/text"
)

// Watch describes a watch of one kind for a controller. The host sets it up.
type Watch[R comparable] struct {
	// GVK is the kind to watch.
	GVK schema.GroupVersionKind
	// Requests returns the requests to enqueue when an object is created, changed or deleted.
	Requests func(ctx context.Context, o *unstructured.Unstructured) []R
	// Matters reports whether a change is relevant. If it is nil, every change is.
	Matters func(before, after *unstructured.Unstructured) bool
}

// NotIdle reports whether a changed machine has an upgrade, or had one before the change. Most machines of a fleet have none.
func NotIdle(before, after *unstructured.Unstructured) bool {
	return !protocol.IsIdle(before.GetAnnotations()) || !protocol.IsIdle(after.GetAnnotations())
}

// Event is a Kubernetes event to record for an object.
type Event struct {
	// Type is corev1.EventTypeNormal or corev1.EventTypeWarning.
	Type string
	// Reason is one of the protocol's reasons. Note is the human-readable message.
	Reason, Note string
	// Action and Machine make events with the same reason different: the API merges events that differ only in the
	// note. The default action is "InPlaceUpgrade"; Machine is optional.
	Action  string
	Machine string
}

// Normal returns an event of type Normal.
func Normal(reason, note string) Event {
	return Event{Type: corev1.EventTypeNormal, Reason: reason, Note: note}
}

// Warning returns an event of type Warning.
func Warning(reason, note string) Event {
	return Event{Type: corev1.EventTypeWarning, Reason: reason, Note: note}
}

const (
	// defaultAction is the action of events that have none.
	defaultAction = "InPlaceUpgrade"
	// maxNote is the API server's limit for the length of a note.
	maxNote = 1024
)

// Record records events about an object, if Events is set.
func (m Member) Record(gvk schema.GroupVersionKind, about capi.Meta, happened ...Event) {
	if m.Events == nil {
		return
	}
	o := capi.Named(gvk, about.Namespace, about.Name)
	o.SetUID(about.UID)
	o.SetResourceVersion(about.ResourceVersion)
	for _, e := range happened {
		action := cmp.Or(e.Action, defaultAction)
		m.Events.Eventf(o, m.related(about.Namespace, e.Machine), e.Type, e.Reason, action, "%s", text.Truncate(e.Note, maxNote-1, "..."))
	}
}

// related returns the machine that a node group's event is about, or nil.
func (m Member) related(namespace, machine string) runtime.Object {
	if machine == "" {
		return nil
	}
	return capi.Named(m.Kinds.Machine, namespace, machine)
}
