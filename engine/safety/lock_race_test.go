// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package safety_test

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"sync"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/safety"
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
func (s *section) pass(ctx context.Context, l safety.Lock, m capi.Machine) error {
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

func (s *section) tryPass(ctx context.Context, l safety.Lock, m capi.Machine) (bool, error) {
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

func (s *section) leave(ctx context.Context, l safety.Lock, m capi.Machine) error {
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
	b := fakeapi.NewBuilder()
	for i := range machines {
		o := fakeapi.Object(kinds.Machine, numbered(i).Name)
		o.SetLabels(map[string]string{capi.ClusterNameLabel: "eu"})
		b = b.WithObjects(o)
	}
	c := b.Build()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	s := &section{turns: make(chan struct{}, 4*machines)}
	replicas := [2]safety.Lock{replica(c), replica(interceptor.NewClient(c, interceptor.Funcs{}))}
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

func replica(c client.WithWatch) safety.Lock {
	return safety.Lock{Member: member.Member{
		Live: c, Writer: c, Kinds: kinds, Clock: clocktesting.NewFakePassiveClock(now),
	}}
}

func numbered(i int) capi.Machine {
	name := fmt.Sprintf("m%03d", i)
	return capi.Machine{Namespace: "shop", Name: name, UID: types.UID("uid-" + name)}
}
