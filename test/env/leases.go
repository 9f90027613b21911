// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"encoding/json"
	"hash/fnv"
	"net/http"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// The proxies of workload clusters compute the Lease of a node when it is read. Renewing hundreds of them would keep an API server busy.

// LeasePath is the URL pattern of the Lease of the node {node}.
const LeasePath = "/apis/coordination.k8s.io/v1/namespaces/" + corev1.NamespaceNodeLease + "/leases/{node}"

// ServeLease responds with the Lease of the node in a request.
func ServeLease(w http.ResponseWriter, r *http.Request, renewed time.Time) {
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(coordinationv1.Lease{ // The client may have disconnected.
		APIVersion: coordinationv1.SchemeGroupVersion.String(), Kind: "Lease",
		Namespace: corev1.NamespaceNodeLease, Name: r.PathValue("node"),
		Spec: coordinationv1.LeaseSpec{RenewTime: &metav1.MicroTime{Time: renewed}},
	})
}

// RenewLeasesEvery sets how often kubelets renew their Leases, which is ten seconds for real ones. By default, each read shows a renewal.
func (w *World) RenewLeasesEvery(period time.Duration) {
	w.table.mu.Lock()
	defer w.table.mu.Unlock()
	w.table.leasePeriod = period
}

// lastRenewal returns the zero time for a node that is down. A kubelet renews its Lease when it starts, and then periodically.
func (t *nodeTable) lastRenewal(name string, now time.Time) time.Time {
	t.mu.Lock()
	defer t.mu.Unlock()
	n := t.nodes[name]
	switch {
	case n == nil || n.kubelet == nil:
		return time.Time{}
	case t.leasePeriod == 0:
		return now
	}
	started := n.restartedAt
	if started.IsZero() { // The nodes of a cluster have not started together.
		phase := fnv.New32a()
		_, _ = phase.Write([]byte(name))
		started = time.UnixMilli(int64(phase.Sum32()))
	}
	return now.Add(-(now.Sub(started) % t.leasePeriod))
}

func (t *nodeTable) noteRestart(name string, now time.Time) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if n := t.nodes[name]; n != nil {
		n.restartedAt = now
	}
}
