// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"context"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

// Source keeps a copy of the hub's objects, updated by watch events.
type Source struct {
	// HubNamespace has the hub's Lease. If it is set before Start, the Lease is read every few seconds.
	HubNamespace string

	leader    atomic.Pointer[hubstate.Leader]
	hub       client.WithWatch
	namespace string
	// Next waits for these informers.
	informers []*informer
	// changed contains a value if an object has changed.
	changed    chan struct{}
	connection *connection
	running    sync.WaitGroup

	// mu guards byQuery, and calls of run, which starts an informer.
	mu      sync.Mutex
	byQuery map[query]*informer
	run     func(*informer)
}

// NewSource follows the objects of a namespace; an empty one means all.
func NewSource(hub client.WithWatch, namespace string) *Source {
	s := &Source{hub: hub, namespace: namespace, changed: make(chan struct{}, 1), byQuery: map[query]*informer{}}
	s.connection = &connection{broken: map[client.Object]bool{}, states: make(chan WatchState, 1)}
	s.follow(&fleetv1.ManagementCluster{}, &fleetv1.ManagementClusterList{})
	s.follow(&fleetv1.WorkloadCluster{}, &fleetv1.WorkloadClusterList{})
	s.follow(&fleetv1.RolloutPolicy{}, &fleetv1.RolloutPolicyList{})
	s.follow(&fleetv1.Rollout{}, &fleetv1.RolloutList{})
	s.follow(&fleetv1.ClusterUpgrade{}, &fleetv1.ClusterUpgradeList{})
	return s
}

// Start starts the informers. They end with the context; Wait waits for them.
func (s *Source) Start(ctx context.Context) {
	if s.HubNamespace != "" {
		s.running.Go(func() { s.followLeader(ctx) })
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.run = func(i *informer) {
		s.running.Go(func() { i.RunWithContext(ctx) })
		s.running.Go(func() { // an empty list causes no events, but is a change, too
			select {
			case <-ctx.Done():
			case <-i.HasSyncedChecker().Done():
				s.markChanged()
			}
		})
	}
	for _, i := range s.informers {
		s.run(i)
	}
}

// leaderInterval is the time between two reads of the Lease, and the timeout of each.
const leaderInterval = 5 * time.Second

// followLeader polls the Lease. Unlike a watch, this also detects an unresponsive API server.
func (s *Source) followLeader(ctx context.Context) {
	kind := &coordinationv1.Lease{}
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		request, cancel := context.WithTimeout(ctx, leaderInterval)
		defer cancel()
		leader, err := hubstate.ReadLeader(request, s.hub, s.HubNamespace)
		if s.connection.result(ctx, kind, err); err == nil {
			s.leader.Store(leader)
			s.markChanged()
		}
	}, leaderInterval)
}

// Wait waits until the informers have ended.
func (s *Source) Wait() {
	s.mu.Lock()
	s.run = func(*informer) {}
	s.mu.Unlock()
	s.running.Wait()
}

// Next waits for a change, and returns false if the context is canceled. It waits for all informers to sync, so that no
// report is incomplete.
func (s *Source) Next(ctx context.Context, show func(WatchState)) bool {
	for {
		select {
		case <-ctx.Done():
			return false
		case now := <-s.connection.states:
			show(now)
		case <-s.changed:
			if s.synced() && s.debounce(ctx) {
				return true
			}
		}
	}
}

func (s *Source) synced() bool {
	behind := func(i *informer) bool { return !i.HasSynced() }
	return !slices.ContainsFunc(s.informers, behind) && (s.HubNamespace == "" || s.leader.Load() != nil)
}

// debounce briefly waits for more events, so that one report covers them all. It returns false if the context is canceled.
func (s *Source) debounce(ctx context.Context) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(debounceInterval):
	}
	select {
	case <-s.changed:
	default:
	}
	return true
}

// markChanged marks that an object has changed.
func (s *Source) markChanged() {
	select {
	case s.changed <- struct{}{}:
	default:
	}
}

// Snapshot returns the newest known objects. A kind that has not arrived yet is in its Unread, and causes a change later.
func (s *Source) Snapshot(ctx context.Context) *hubstate.State {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	state, _ := hubstate.Read(ctx, s, hubstate.Scope{Namespace: s.namespace, HubNamespace: s.HubNamespace, With: hubstate.Rollouts})
	state.Leader = s.leader.Load()
	return state
}

// follow adds an informer for a kind that every report needs.
func (s *Source) follow(object client.Object, empty client.ObjectList) {
	q := query{list: reflect.TypeOf(empty), namespace: s.namespace}
	s.informers = append(s.informers, s.newInformer(q, object, empty, func(ctx context.Context, err error) { s.connection.result(ctx, object, err) }))
}
