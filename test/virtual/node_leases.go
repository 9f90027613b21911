// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"context"
	"errors"
	"hash/fnv"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/engine/protocol"
)

// A node that is switched off stops renewing its Lease at once. Its Node stays Ready until kube-controller-manager has missed it for a
// grace period, which starts again with each new leader. The condition is then Unknown, not False.

// NodeGracePeriod is how long a node that is switched off stays Ready, if kube-controller-manager keeps its leader.
const NodeGracePeriod = 46 * time.Second

// SwitchOff stops the kubelet, k8sd and the etcd member of a node.
func (e *Env) SwitchOff(name string) {
	e.EditNode(name, func(n *Node) {
		if n.offSince.IsZero() {
			n.offSince = e.Clock.Now()
			n.noticedAt = n.offSince.Add(NodeGracePeriod)
			n.awaitLeader(e.leaderOutages[n.cluster.server+"/"+n.cluster.name])
		}
	})
}

// SwitchOn reverses SwitchOff.
func (e *Env) SwitchOn(name string) {
	e.EditNode(name, func(n *Node) {
		n.offSince = time.Time{}
		n.noticedAt = time.Time{}
	})
}

// awaitLeader starts the grace period again, if an outage of kube-controller-manager interrupts it.
func (n *Node) awaitLeader(o leaderOutage) {
	if o.from.Before(n.noticedAt) && o.until.After(n.offSince) {
		n.noticedAt = o.until.Add(NodeGracePeriod)
	}
}

func (n Node) isOff(t time.Time) bool { return !n.offSince.IsZero() && !t.Before(n.offSince) }

// isUnknown reports whether the Node shows that it is switched off.
func (n Node) isUnknown(t time.Time) bool { return n.isOff(t) && !t.Before(n.noticedAt) }

// shownAt returns the state that its Node reports.
func (n Node) shownAt(t time.Time, restart time.Duration) NodeState {
	if !n.isUnknown(t) {
		n.offSince = time.Time{}
	}
	return n.at(t, restart)
}

// lastRenewal returns when the kubelet of a node has renewed its Lease. Each has its own phase, and a new one after a refresh.
func (e *Env) lastRenewal(name string) time.Time {
	n, at := e.nodes[name], e.Clock.Now()
	if n.isOff(at) {
		at = n.offSince
	}
	phase := fnv.New32a()
	_, _ = phase.Write([]byte(name))
	started := time.Unix(int64(phase.Sum32()%1000), 0)
	for _, c := range n.changes {
		if !c.fails() && !at.Before(c.endsAt) {
			started = c.endsAt
		}
	}
	return at.Add(-(at.Sub(started) % e.NodeLeaseTime))
}

// LeaseRenewals returns the Node Leases to the engine.
func (d drainer) LeaseRenewals(_ context.Context, cluster types.NamespacedName, nodes []string) (map[string]protocol.NodeLease, error) {
	e, renewals := d.env, map[string]protocol.NodeLease{}
	for _, name := range nodes {
		switch at := e.nodes[name].cluster; {
		case e.hasFault(at, LeaseForbidden):
			return nil, apierrors.NewForbidden(coordinationv1.Resource("leases"), name, errors.New("the user cannot get it"))
		case e.hasFault(at, LeaseUnreadable):
			return nil, errors.New("connecting to cluster " + cluster.String() + ": i/o timeout")
		}
		renewals[name] = protocol.NodeLease{Renewal: e.lastRenewal(name).Format(time.RFC3339Nano), Duration: 4 * e.NodeLeaseTime}
	}
	return renewals, nil
}
