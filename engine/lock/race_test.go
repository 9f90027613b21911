// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package lock_test

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes/scheme"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/lock"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// section is the critical section. It counts the machines inside.
type section struct {
	mu           sync.Mutex
	inside, most int
	// turns wakes some of the waiting machines after another one has left.
	turns chan struct{}
}

func (s *section) enter() {
	s.mu.Lock()
	s.inside++
	s.most = max(s.most, s.inside)
	s.mu.Unlock()
	runtime.Gosched()
	s.mu.Lock()
	s.inside--
	s.mu.Unlock()
}

// pass enters and leaves the section once as a machine. It retries after each conflict.
func (s *section) pass(ctx context.Context, l lock.Lock, m capi.Machine) error {
	for {
		select {
		case <-s.turns:
		case <-ctx.Done():
			return ctx.Err()
		}
		held, err := s.tryPass(ctx, l, m)
		if err != nil || held {
			return err
		}
	}
}

func (s *section) tryPass(ctx context.Context, l lock.Lock, m capi.Machine) (bool, error) {
	for {
		held, err := l.Acquire(ctx, cluster, m)
		switch {
		case errors.Is(err, member.ErrStale):
			continue
		case err != nil || !held:
			return false, err
		}
		s.enter()
		return true, s.leave(ctx, l, m)
	}
}

func (s *section) leave(ctx context.Context, l lock.Lock, m capi.Machine) error {
	defer s.wake(2)
	for {
		if err := l.Release(ctx, cluster, holderOf(m)); !errors.Is(err, member.ErrStale) {
			return err
		}
	}
}

// wake wakes some of the waiting machines.
func (s *section) wake(some int) {
	for range some {
		s.turns <- struct{}{}
	}
}

func TestLockIsExclusiveAcrossReplicasAndMachines(t *testing.T) {
	const machines = 200
	b := fake.NewClientBuilder().WithScheme(scheme.Scheme)
	for i := range machines {
		o := fakeapi.Object(kinds.Machine, numbered(i).Name)
		o.SetLabels(map[string]string{capi.ClusterNameLabel: "eu"})
		b = b.WithObjects(o)
	}
	c := withUIDs(b.Build())
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	s := &section{turns: make(chan struct{}, 4*machines)}
	replicas := [2]lock.Lock{replica(c), replica(interceptor.NewClient(c, interceptor.Funcs{}))}
	s.wake(20)
	var all sync.WaitGroup
	for i := range machines {
		all.Go(func() {
			if err := s.pass(ctx, replicas[i%2], numbered(i)); err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
	same(t, "inside at once, at most", 1, s.most)
	same(t, "the lock at the end", map[string]string(nil), (&fixture{t: t, client: c}).data())
}

// withUIDs makes the fake client set a UID on each object and check it in writes, like an API server. The fake's
// resourceVersions start again with each new object, so they cannot distinguish a lock from an earlier one.
func withUIDs(c client.WithWatch) client.WithWatch {
	var mu sync.Mutex
	made := 0
	check := func(ctx context.Context, o client.Object, uid types.UID) error {
		stored := &corev1.ConfigMap{}
		if err := c.Get(ctx, client.ObjectKeyFromObject(o), stored); err != nil {
			return err
		}
		if stored.UID != uid {
			return apierrors.NewConflict(schema.GroupResource{Resource: "configmaps"}, o.GetName(), errors.New("another UID"))
		}
		return nil
	}
	return interceptor.NewClient(c, interceptor.Funcs{
		Create: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
			mu.Lock()
			defer mu.Unlock()
			made++
			o.SetUID(types.UID(fmt.Sprint(made)))
			return c.Create(ctx, o, opts...)
		},
		Delete: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.DeleteOption) error {
			mu.Lock()
			defer mu.Unlock()
			options := client.DeleteOptions{}
			options.ApplyOptions(opts)
			if err := check(ctx, o, *options.Preconditions.UID); err != nil {
				return err
			}
			return c.Delete(ctx, o, opts...)
		},
	})
}

func replica(c client.WithWatch) lock.Lock {
	return lock.Lock{Member: member.Member{
		Live: c, Writer: c, Kinds: kinds, Clock: clocktesting.NewFakePassiveClock(now),
	}}
}

func numbered(i int) capi.Machine {
	name := fmt.Sprintf("m%03d", i)
	return capi.Machine{Meta: capi.Meta{Namespace: "shop", Name: name, UID: types.UID("uid-" + name)}}
}
