// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package fakeapi

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"sync"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// standalone is the server of a unit test. It adds locking, watches and checks of the scheme to a Client.
type standalone struct {
	Client

	mu       sync.Mutex
	revision int
	watchers []func(before, after client.Object)
}

// load stores an initial object.
func (s *standalone) load(o client.Object) error {
	if s.Storage.get(o) != nil {
		return apierrors.NewAlreadyExists(s.resourceOf(o), o.GetName())
	}
	if o.GetResourceVersion() == "" {
		o.SetResourceVersion("1")
	}
	revision, parseErr := strconv.Atoi(o.GetResourceVersion())
	stored, err := merged(o, nil)
	if err := errors.Join(parseErr, err, s.checkKind(o)); err != nil {
		return fmt.Errorf("loading %s %s: %w", KindOf(o), o.GetName(), err)
	}
	s.revision = max(s.revision, revision)
	s.Storage.Objects.Set(KindOf(o), client.ObjectKeyFromObject(o), stored)
	return nil
}

func (s *standalone) newUID(o client.Object) types.UID {
	return types.UID(fmt.Sprintf("%s-%s-%d", KindOf(o), o.GetName(), s.revision))
}

// checkKind rejects a type that is not in the scheme, and a group or version other than that of the stored objects of the kind.
func (s *standalone) checkKind(o runtime.Object) error {
	kind, err := s.GroupVersionKindFor(o)
	others := s.Storage.Objects[itemKind(o)]
	if err != nil || len(others) == 0 {
		return err
	}
	served, err := s.GroupVersionKindFor(others[0])
	if err == nil && served.GroupVersion() != kind.GroupVersion() {
		return &meta.NoKindMatchError{GroupKind: kind.GroupKind(), SearchedVersions: []string{kind.Version}}
	}
	return err
}

// Read implements Hooks.
func (s *standalone) Read(q Query) (Sorted, int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.checkKind(q.Into); err != nil {
		return nil, 0, err
	}
	return s.Storage.Objects[q.Kind], s.revision, nil
}

// Write implements Hooks.
func (s *standalone) Write(r Request, do func(client.Object) error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.checkKind(r.Object); err != nil {
		return err
	}
	return do(r.Object)
}

// Admit implements Hooks.
func (*standalone) Admit(_ context.Context, _, _ client.Object) error { return nil }

// Watch sends the changes that follow the call, whatever the resourceVersion is. A write panics if 100 events are unread.
func (s *standalone) Watch(_ context.Context, list client.ObjectList, opts ...client.ListOption) (watch.Interface, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	kind, w := itemKind(list), watch.NewRaceFreeFake()
	selected, err := s.selector(kind, (&client.ListOptions{}).ApplyOptions(opts))
	if err := cmp.Or(err, s.checkKind(list)); err != nil {
		return nil, err
	}
	matches := func(o client.Object) bool { return o != nil && KindOf(o) == kind && selected.matches(o) }
	s.watchers = append(s.watchers, func(before, after client.Object) {
		switch previous, current := matches(before), matches(after); {
		case previous && current:
			w.Modify(clone(after))
		case current:
			w.Add(clone(after))
		case previous:
			w.Delete(clone(before))
		}
	})
	return w, nil
}

func (s *standalone) notify(before, after client.Object) {
	for _, send := range s.watchers {
		send(before, after)
	}
}
