// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package fakeapi

import (
	"cmp"
	"reflect"
	"strconv"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Storage maintains the metadata that an API server owns. Its methods validate nothing, and take ownership of their arguments.
type Storage struct {
	Objects Store
	Clock   clock.PassiveClock
	// Revision is the latest resourceVersion. Several servers can share it.
	Revision *int
	// Creating is called before a new object is stored, and returns a unique UID for it.
	Creating func(client.Object) types.UID
	// Changed is called after each change; before or after is nil when an object is created or removed.
	Changed func(before, after client.Object)
}

func (s *Storage) get(o client.Object) client.Object {
	return s.Objects[KindOf(o)].Get(client.ObjectKeyFromObject(o))
}

func (s *Storage) now() metav1.Time { return metav1.NewTime(s.Clock.Now().Truncate(time.Second)) }

// Put stores an object with the next resourceVersion; nil removes it.
func (s *Storage) Put(kind string, name client.ObjectKey, o client.Object) {
	before := s.Objects[kind].Get(name)
	if *s.Revision++; o != nil {
		o.SetResourceVersion(strconv.Itoa(*s.Revision))
	}
	s.Objects.Set(kind, name, o)
	s.Changed(before, o)
}

// Create stores a new object. Unlike a real API server, it keeps a UID or creationTimestamp that a test has chosen.
func (s *Storage) Create(o client.Object) {
	o.SetGeneration(1)
	if created := o.GetCreationTimestamp(); created.IsZero() {
		o.SetCreationTimestamp(s.now())
	}
	o.SetUID(cmp.Or(o.GetUID(), s.Creating(o)))
	s.Put(KindOf(o), client.ObjectKeyFromObject(o), o)
}

// Update stores an object if it has changed. It removes a deleted object that has no finalizers.
func (s *Storage) Update(before, after client.Object) {
	switch {
	case after.GetDeletionTimestamp() != nil && len(after.GetFinalizers()) == 0:
		after = nil
	case reflect.DeepEqual(before, after):
		return
	case !sameSpec(before, after):
		after.SetGeneration(before.GetGeneration() + 1)
	}
	s.Put(KindOf(before), client.ObjectKeyFromObject(before), after)
}

// Delete removes a stored object, or sets its deletionTimestamp if it has finalizers.
func (s *Storage) Delete(o client.Object) {
	if o.GetDeletionTimestamp() == nil {
		next := clone(o)
		next.SetDeletionTimestamp(new(s.now()))
		next.SetGeneration(o.GetGeneration() + 1)
		s.Update(o, next)
	}
}

func sameSpec(a, b client.Object) bool {
	if u, is := a.(*unstructured.Unstructured); is {
		return reflect.DeepEqual(u.Object["spec"], b.(*unstructured.Unstructured).Object["spec"])
	}
	value := fieldOf(a, "Spec")
	return !value.IsValid() || reflect.DeepEqual(value.Addr().Interface(), fieldOf(b, "Spec").Addr().Interface())
}
