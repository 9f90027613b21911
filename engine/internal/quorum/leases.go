// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package quorum

import (
	"fmt"
	"maps"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/policy/text"
)

// A node that is switched off stays Ready for 46 seconds, and each new leader of kube-controller-manager starts that wait again. Its
// kubelet stops renewing its Lease at once, though. If two reads of that Lease differ, the node was alive after the first one. All
// times here are the engine's own: the time in a Lease is only compared with that of the previous read.

const (
	// validFor is how long a renewal counts, from the read before it. A kubelet renews its Lease every ten seconds.
	validFor = 15 * time.Second
	// reportAfter is when a Lease that does not change, or cannot be read, is no longer a normal wait.
	reportAfter = 30 * time.Second
	// conditionsCatchUp is how long reads must fail until the conditions decide alone. By then they show a node whose death caused that.
	conditionsCatchUp = 3 * time.Minute
	// keepFor is how long the samples of a cluster are kept after its last read.
	keepFor = 5 * time.Minute
)

// Samples is what the reads of the Node Leases of one control plane have shown. The zero value confirms no node.
type Samples struct {
	leases map[string]lease
	// triedAt is the time of the last read, and err its error. failingSince is the first of the reads that have failed in a row.
	triedAt, failingSince time.Time
	err                   error
}

type lease struct {
	// renewal is the value of spec.renewTime, which was read first at firstRead, and last at lastRead.
	renewal             string
	firstRead, lastRead time.Time
	// aliveAfter is the last read of its previous value, if there was one.
	aliveAfter time.Time
}

// With returns the samples after a read that started at a time. renewals has a value for each node, which is empty without a Lease.
func (s Samples) With(renewals map[string]string, err error, at time.Time) Samples {
	next := Samples{leases: map[string]lease{}, triedAt: at, err: err}
	maps.Copy(next.leases, s.leases)
	if err != nil {
		next.failingSince = at
		if s.err != nil {
			next.failingSince = s.failingSince
		}
		return next
	}
	for node, renewal := range renewals {
		l, known := next.leases[node]
		switch {
		case !known, renewal == "" && l.renewal != "": // The deletion of a Lease is no sign of life.
			l = lease{renewal: renewal, firstRead: at}
		case renewal != l.renewal:
			l = lease{renewal: renewal, firstRead: at, aliveAfter: l.lastRead}
		}
		l.lastRead = at
		next.leases[node] = l
	}
	return next
}

// WithRestart returns the samples once a node is told to refresh. Its earlier renewals then no longer show that it is alive.
func (s Samples) WithRestart(node string) Samples {
	if l, known := s.leases[node]; known {
		l.aliveAfter = time.Time{}
		s.leases = maps.Clone(s.leases)
		s.leases[node] = l
	}
	return s
}

// Check requires a recent renewal by each peer. If the Leases may not be read, or cannot for long, it requires nothing.
func (s Samples) Check(peers []capi.Machine, now time.Time) (w Wait) {
	if s.err != nil {
		return s.checkFailure()
	}
	for _, peer := range peers {
		l := s.leases[peer.NodeName]
		switch {
		case now.Sub(l.aliveAfter) <= validFor:
		case l.lastRead.Sub(l.firstRead) >= reportAfter:
			return Wait{Unhealthy, fmt.Sprintf("node %s of machine %s has not renewed its Lease for more than %s; it may be switched off",
				peer.NodeName, peer.Name, text.Duration(reportAfter))}
		case w.Reason == "":
			w = Wait{Unconfirmed, fmt.Sprintf("node %s of machine %s has yet to renew its Lease", peer.NodeName, peer.Name)}
		}
	}
	return w
}

func (s Samples) checkFailure() Wait {
	message := "the Leases of the control plane nodes cannot be read: " + s.err.Error()
	switch failsFor := s.triedAt.Sub(s.failingSince); {
	case apierrors.IsForbidden(s.err), failsFor >= conditionsCatchUp:
		return Wait{}
	case failsFor >= reportAfter:
		return Wait{Unreadable, message}
	}
	return Wait{Unconfirmed, message}
}

// Heartbeats keeps the Samples of the clusters of one management cluster, only in memory: after a restart, each node has to renew its
// Lease once more. The zero value is ready for use, also by several goroutines.
type Heartbeats struct {
	mu        sync.Mutex
	byCluster map[types.NamespacedName]Samples
}

// Of returns the samples of a cluster.
func (h *Heartbeats) Of(cluster types.NamespacedName) Samples {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.byCluster[cluster]
}

// Update replaces the samples of a cluster with the result of a function, and returns that.
func (h *Heartbeats) Update(cluster types.NamespacedName, now time.Time, update func(Samples) Samples) Samples {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.byCluster == nil {
		h.byCluster = map[types.NamespacedName]Samples{}
	}
	maps.DeleteFunc(h.byCluster, func(_ types.NamespacedName, s Samples) bool { return now.Sub(s.triedAt) > keepFor })
	h.byCluster[cluster] = update(h.byCluster[cluster])
	return h.byCluster[cluster]
}
