// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package orchestrate

import (
	"context"
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// errOutdated means that the step, decided from the cache, is not valid for the live objects.
var errOutdated = errors.New("the step is no longer valid")

// Nodes connects to the API servers of workload clusters.
type Nodes interface {
	// NodesWithProxy returns the nodes on which k8sd can be reached.
	NodesWithProxy(ctx context.Context, cluster types.NamespacedName) (map[string]bool, error)
	// OpenUpgrade returns the Upgrade of k8sd that waits for Nodes, or the zero value.
	OpenUpgrade(ctx context.Context, cluster types.NamespacedName) (protocol.K8sdUpgrade, error)
	// CompleteUpgrade makes k8sd count further Nodes. It returns a conflict if the Upgrade has changed since it was read.
	CompleteUpgrade(ctx context.Context, cluster types.NamespacedName, u protocol.K8sdUpgrade, nodes []string) error
}

// decide returns the next step, after the further reads that it needs, with the observation that it is based on.
func (r *Reconciler) decide(ctx context.Context, req Request, s observedGroup) (observedGroup, Step, error) {
	step := Next(s.Observation, r.now())
	switch {
	case step.Action == Begin, step.Action == Unlock:
		return r.revalidate(ctx, req, step)
	case step.Finishes && s.manual && !s.claimed && r.Nodes != nil:
		err := finishK8sdUpgrade(ctx, r.Nodes, &s, r.Hub == "")
		return s, Next(s.Observation, r.now()), err
	}
	return s, step, nil
}

// revalidate decides again from live objects before a machine starts or a lock is released. The lock is always read live,
// so a cached node group can be older than its lock. Before a control plane starts, the nodes of its workers are checked too.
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
	if step.Action == Begin {
		s.NodeWithoutProxy, s.NodesErr = r.workerWithoutProxy(ctx, s)
		step = Next(s.Observation, r.now())
	}
	return s, step, nil
}

// workerWithoutProxy returns the node of a worker that could not follow a control plane that has not started yet; empty if there is none.
func (r *Reconciler) workerWithoutProxy(ctx context.Context, s observedGroup) (string, error) {
	if r.Nodes == nil || !s.startsControlPlane() {
		return "", nil
	}
	nodes, err := r.Nodes.NodesWithProxy(ctx, s.cluster.Key())
	for _, m := range s.ClusterMachines {
		if err == nil && !m.ControlPlane && !m.Deleting && m.NodeName != "" && !nodes[m.NodeName] {
			return m.NodeName, nil
		}
	}
	return "", err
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
	return r.writeGroup(ctx, s, step.OwnerPatch, step.Events)
}
