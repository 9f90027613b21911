// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package safety

import (
	"fmt"
	"maps"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/policy/text"
)

// A node that is switched off stays Ready for 46 seconds, and each new leader of kube-controller-manager starts that wait again. Its
// kubelet stops renewing its Lease at once, though. If two reads of that Lease differ, the node was alive after the first one. All
// times here are the engine's own: the time in a Lease is only compared with that of the previous read.

const (
	// defaultInterval is how often a kubelet renews its Lease by default.
	defaultInterval = 10 * time.Second
	// reportFailureAfter is when Leases that cannot be read are no longer a normal wait.
	reportFailureAfter = 30 * time.Second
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
	duration   time.Duration
}

// interval returns how often the kubelet renews the Lease. A shorter one than the default does not count, since reads take time too.
func (l lease) interval() time.Duration { return max(l.duration/4, defaultInterval) }

// With returns the samples after a read that started at a time. read has an entry for each node.
func (s Samples) With(read map[string]protocol.NodeLease, err error, at time.Time) Samples {
	next := Samples{leases: map[string]lease{}, triedAt: at, err: err}
	maps.Copy(next.leases, s.leases)
	if err != nil {
		next.failingSince = at
		if s.err != nil {
			next.failingSince = s.failingSince
		}
		return next
	}
	for node, current := range read {
		renewal := current.Renewal
		l, known := next.leases[node]
		switch {
		case !known, renewal == "" && l.renewal != "": // The deletion of a Lease is no sign of life.
			l = lease{renewal: renewal, firstRead: at}
		case renewal != l.renewal:
			l = lease{renewal: renewal, firstRead: at, aliveAfter: l.lastRead}
		}
		l.lastRead = at
		l.duration = current.Duration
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
		// A renewal counts for longer than the interval. Otherwise those of several peers might never count at the same time.
		validFor := l.interval() * 3 / 2
		reportAfter := l.interval() * 3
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
	case failsFor >= reportFailureAfter:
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
