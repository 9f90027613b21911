// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine

import (
	"context"
	"errors"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/engine/safety"
)

// Minutes or days may pass between the selection of a control plane machine and its attempt: a backoff, a drain, or a closed window.
// And nothing selects a Machine that a user has annotated. So each attempt takes the lock itself, and checks the other members.

const (
	// leaseInterval is the time between two reads while a renewal is expected, and peerInterval that during any other wait.
	leaseInterval = time.Second
	peerInterval  = 5 * time.Second
)

// leaseReader is a Drainer that can read when nodes have last renewed their Leases.
type leaseReader interface {
	LeaseRenewals(ctx context.Context, cluster types.NamespacedName, nodes []string) (map[string]protocol.NodeLease, error)
}

// peerState describes the other members of a control plane. It is zero for a worker, and while no attempt is due.
type peerState struct {
	cluster capi.Cluster
	peers   []capi.Machine
	// byMachines is what the Machines show.
	byMachines safety.Wait
	// orchestrated means that the control plane has a supported kind, whose orchestrator releases the lock and removes skip-remediation.
	orchestrated bool
	// unprotected means that the Machine lacks skip-remediation.
	unprotected bool

	// mustRead means that the lock and the Leases have yet to be read in this reconcile. samples is nil if the Leases may not be read.
	mustRead bool
	byLock   safety.Wait
	samples  *safety.Samples
}

func (p peerState) wait(now time.Time) safety.Wait {
	switch {
	case p.byMachines.Reason != "":
		return p.byMachines
	case p.byLock.Reason != "":
		return p.byLock
	case p.samples != nil:
		return p.samples.Check(p.peers, now)
	}
	return safety.Wait{}
}

// await returns a step unless the control plane can do without the machine now.
func (p peerState) await(now time.Time) (Step, bool) {
	if p.byMachines.Reason == "" && p.mustRead {
		return Step{Action: ReadPeers}, true
	}
	switch p.wait(now).Reason { //nolint:exhaustive // the others take longer
	case "":
		return Step{}, false
	case safety.Unconfirmed:
		return waitUntil(PeersUnconfirmed, now.Add(leaseInterval)), true
	}
	return waitUntil(PeersUnavailable, now.Add(peerInterval)), true
}

// peerCheck has the reads and writes of a Reconciler that concern the other members.
type peerCheck struct{ *Reconciler }

// observe updates what the Machines show, given all of the cluster. It keeps the results of read.
func (r peerCheck) observe(
	ctx context.Context, from client.Reader, m capi.Machine, c capi.Cluster, machines []capi.Machine, p peerState,
) (peerState, error) {
	if !m.ControlPlane {
		return p, nil
	}
	var replicas *int32
	gvk, name := r.groupOf(m, c)
	if name != "" {
		group := capi.Object(gvk)
		err := from.Get(ctx, types.NamespacedName{Namespace: m.Namespace, Name: name}, group, client.UnsafeDisableDeepCopy)
		if client.IgnoreNotFound(err) != nil {
			return p, fmt.Errorf("reading the control plane %s of machine %s: %w", name, m.Key(), err)
		}
		p.orchestrated = err == nil
		replicas = capi.ParseControlPlane(group).Replicas
	}
	_, protected := m.Annotations[capi.SkipRemediationAnnotation]
	p.unprotected = !protected
	p.cluster = c
	p.peers = safety.Peers(m, machines)
	p.byMachines = safety.CheckQuorum(m, p.peers, replicas)
	return p, nil
}

// read reads the lock, and then the Leases of all members. That of the machine itself saves the next one a wait.
func (r peerCheck) read(ctx context.Context, m capi.Machine, o Observation) peerState {
	p := o.peers
	p.mustRead = false
	if p.byLock = r.checkLock(ctx, m, p); p.byLock.Reason != "" {
		return p
	}
	reader, can := r.Drainer.(leaseReader)
	if !can || r.Heartbeats == nil || len(p.peers) == 0 || !r.mayReadLeases(o) {
		return p
	}
	nodes := []string{m.NodeName}
	for _, peer := range p.peers {
		nodes = append(nodes, peer.NodeName)
	}
	started := r.now()
	renewals, err := reader.LeaseRenewals(ctx, clusterOf(m), nodes)
	logFailure(ctx, "the Leases of the control plane nodes are unknown", err)
	p.samples = new(r.Heartbeats.Update(clusterOf(m), started, func(s safety.Samples) safety.Samples { return s.With(renewals, err, started) }))
	return p
}

// mayReadLeases is true whenever the engine connects to the workload cluster anyway.
func (r peerCheck) mayReadLeases(o Observation) bool {
	_, delegates := r.Refresher.(providerRefresher)
	hasAccess := r.MayReadWorkloads != nil && r.MayReadWorkloads()
	return !delegates || o.Plan.Drain != nil || hasAccess
}

func (r peerCheck) checkLock(ctx context.Context, m capi.Machine, p peerState) safety.Wait {
	if r.Lock == nil || !p.orchestrated {
		return safety.Wait{}
	}
	holder, err := r.Lock.Holder(ctx, p.cluster)
	switch {
	case errors.Is(err, safety.ErrMalformedLock): // Acquire repairs it.
	case err != nil:
		return safety.Wait{Reason: safety.Locked, Message: err.Error()}
	case holder != nil && !holder.Gone && holder.Key() != m.Key():
		return safety.Wait{Reason: safety.Locked, Message: fmt.Sprintf("machine %s holds the lock of the control plane. If no upgrade "+
			"is requested for it, delete the ConfigMap %s", holder.Name, protocol.LockName(m.Cluster))}
	}
	return safety.Wait{}
}

// takeTurn keeps the other machines of a control plane from starting, until the returned function is called. By then the record of the
// attempt does that. With the providers there is no lock, so the turn is also taken within this process.
func (r peerCheck) takeTurn(ctx context.Context, m capi.Machine, p peerState) (end func(), err error) {
	if !m.ControlPlane {
		return func() {}, nil
	}
	errNoTurn := fmt.Errorf("refreshing machine %s: another control plane machine is starting: %w", m.Key(), member.ErrStale)
	if r.Lock != nil && p.orchestrated {
		if held, err := r.Lock.Acquire(ctx, p.cluster, m); err != nil {
			return nil, err
		} else if !held {
			return nil, errNoTurn
		}
	}
	if _, taken := r.turns.LoadOrStore(clusterOf(m), true); taken {
		return nil, errNoTurn
	}
	return func() { r.turns.Delete(clusterOf(m)) }, nil
}

// noteRestart makes the next machine wait for a renewal from after this refresh.
func (r peerCheck) noteRestart(m capi.Machine, p peerState) {
	if p.samples != nil {
		r.Heartbeats.Update(clusterOf(m), r.now(), func(s safety.Samples) safety.Samples { return s.WithRestart(m.NodeName) })
	}
}
