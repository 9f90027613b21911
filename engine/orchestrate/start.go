// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package orchestrate

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/engine/member"
)

// errOutdated means that the step, decided from the cache, is not valid for the live objects.
var errOutdated = errors.New("the step is no longer valid")

// Nodes reads the nodes of workload clusters.
type Nodes interface {
	// Cordoned reports whether a node accepts no new pods. An error means that this is not known.
	Cordoned(ctx context.Context, cluster types.NamespacedName, node string) (bool, error)
}

// revalidate decides again from live objects before a machine starts or a lock is released. The lock is always read live,
// so a cached node group can be older than its lock. Before a machine starts, its nodes are checked too.
func (r *Reconciler) revalidate(ctx context.Context, req Request, seen Step) (observedGroup, Step, error) {
	s, found, err := r.observe(ctx, r.Member.Live, req)
	if err != nil {
		return observedGroup{}, Step{}, err
	}
	step := Next(s.Observation, r.now())
	if !found || step.Action != seen.Action || step.Machine != seen.Machine || step.Holder.Key() != seen.Holder.Key() {
		err := fmt.Errorf("%s %s%s: %w", seen.Action, seen.Machine, seen.Holder.Name,
			errors.Join(errOutdated, member.ErrStale))
		return observedGroup{}, Step{}, err
	}
	for checked := map[string]bool{}; r.Nodes != nil && step.Action == Begin && !checked[step.Machine]; {
		checked[step.Machine] = true
		r.readCordons(ctx, &s, step.Machine)
		step = Next(s.Observation, r.now()) // if the node is cordoned, another worker may be next
	}
	if step.Action == Begin {
		s.NodeWithoutProxy, s.NodesErr = r.workerWithoutProxy(ctx, s)
		step = Next(s.Observation, r.now())
	}
	return s, step, nil
}

// proxyFinder is a Nodes that knows which nodes k8sd can be reached on.
type proxyFinder interface {
	NodesWithProxy(ctx context.Context, cluster types.NamespacedName) (map[string]bool, error)
}

// workerWithoutProxy returns the node of a worker that could not follow a control plane that has not started yet; empty if there is none.
func (r *Reconciler) workerWithoutProxy(ctx context.Context, s observedGroup) (string, error) {
	finder, can := r.Nodes.(proxyFinder)
	started := slices.ContainsFunc(s.Machines, s.atTarget)
	if !can || !s.Subject.Serial || started {
		return "", nil
	}
	machines, err := r.Member.Machines(ctx, r.Member.Cache, s.cluster.Key())
	if err != nil {
		return "", err
	}
	nodes, err := finder.NodesWithProxy(ctx, s.cluster.Key())
	for _, m := range machines {
		if err == nil && !m.ControlPlane && !m.Deleting && m.NodeName != "" && !nodes[m.NodeName] {
			return m.NodeName, nil
		}
	}
	return "", err
}

// readCordons checks whether the node of the next machine is cordoned. For a control plane it checks the nodes of all machines.
func (r *Reconciler) readCordons(ctx context.Context, s *observedGroup, next string) {
	for i, m := range s.Machines {
		if m.NodeName == "" || !s.Subject.Serial && m.Name != next {
			continue
		}
		is, err := r.Nodes.Cordoned(ctx, s.cluster.Key(), m.NodeName)
		if err != nil {
			s.NodesErr = fmt.Errorf("node %s: %w", m.NodeName, err)
			return
		}
		s.Machines[i].Cordoned = is
	}
}

// startMachine acquires the lock, annotates the machine and reports the upgrade on the node group. Each write is
// idempotent, so the next reconcile continues after a crash.
func (r *Reconciler) startMachine(ctx context.Context, s observedGroup, step Step) error {
	if s.Subject.Serial && r.Lock != nil {
		held, err := r.Lock.Acquire(ctx, s.cluster, s.machine(step.Machine))
		if err != nil {
			return err
		}
		if !held {
			return fmt.Errorf("another machine holds the lock: %w", member.ErrStale)
		}
	}
	if err := r.writeMachine(ctx, s, step); err != nil {
		return err
	}
	return r.writeOwner(ctx, s, step.OwnerPatch, step.Events)
}
