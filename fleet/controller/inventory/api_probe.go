// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

// Often only the management cluster has a route to its workload clusters. The default check would then stop every upgrade, as it should
// during an outage. To tell the two apart, the inventory probes the API of each cluster until it has succeeded once, and reports the
// condition APIReached.

import (
	"context"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/check"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/member"
)

// apiProbes has the probe of each cluster that the hub may read.
type apiProbes struct {
	mu       sync.Mutex
	clusters map[mcreconcile.Request]*apiProbe
}

// apiProbe is used only by the reconciles of one cluster, which never overlap.
type apiProbe struct {
	cluster types.UID
	// registration is the generation of the ManagementCluster. A new one may have a proxy, so the probes start again.
	registration int64

	pending  <-chan nodeResult
	next     time.Time
	interval time.Duration
	// condition has no type until there is a result.
	condition metav1.Condition
}

// of returns the probe of a cluster, and whether it is new.
func (a *apiProbes) of(req mcreconcile.Request, cluster types.UID, registration int64) (probe *apiProbe, isNew bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if p := a.clusters[req]; p != nil && p.cluster == cluster && p.registration == registration {
		return p, false
	}
	a.clusters[req] = &apiProbe{cluster: cluster, registration: registration}
	return a.clusters[req], true
}

func (a *apiProbes) forget(req mcreconcile.Request) {
	a.mu.Lock()
	defer a.mu.Unlock()
	delete(a.clusters, req)
}

// probeAPI returns the condition APIReached unless the stored one still applies, and when to call it again; 0 for never.
func (r *Reconciler) probeAPI(
	ctx context.Context, req mcreconcile.Request, m member.Member, mc *fleetv1.ManagementCluster, w *workload.ClusterState,
) ([]metav1.Condition, time.Duration) {
	// A cluster that its management cluster cannot reach either, such as a new one, shows nothing about the hub's route.
	isUp := w.Present && w.Cluster.Health().Good()
	if !isUp || !w.WorkloadAccess || r.Workloads == nil {
		r.probes.forget(req)
		return nil, 0
	}
	p, isNew := r.probes.of(req, w.Cluster.UID, mc.Generation)
	switch {
	case p.condition.Status == metav1.ConditionTrue:
	case isNew && meta.IsStatusConditionTrue(r.stored(ctx, mc, w.Cluster).Conditions, fleetv1.APIReachedCondition),
		model.WasReachedBeforeRestore(mc, newWorkloadCluster(mc, w.Cluster).Name):
		p.record(nil, r.Clock.Now())
	}
	wait := p.poll(r.Clock.Now(), func() <-chan nodeResult {
		return r.startRead(ctx, req, m, func(ctx context.Context, c *check.Cluster) nodeResult {
			return nodeResult{err: c.List(ctx, &corev1.NodeList{}, client.Limit(1))}
		})
	})
	if p.condition.Type == "" {
		return nil, wait
	}
	return []metav1.Condition{p.condition}, wait
}

// poll starts a probe if one is due, and records its result once there is one. It returns when to call it again; 0 for never.
func (p *apiProbe) poll(now time.Time, start func() <-chan nodeResult) time.Duration {
	switch {
	case p.condition.Status == metav1.ConditionTrue:
		return 0
	case p.pending != nil:
	case now.Before(p.next):
		return p.next.Sub(now)
	default:
		if p.pending = start(); p.pending == nil {
			return nodeReadBusy
		}
	}
	select {
	case result := <-p.pending:
		p.pending = nil
		p.record(result.err, now)
		return p.interval
	default:
		return nodeReadPoll
	}
}

func (p *apiProbe) record(err error, now time.Time) {
	if err == nil {
		p.condition = metav1.Condition{Type: fleetv1.APIReachedCondition, Status: metav1.ConditionTrue, Reason: fleetv1.ReachableReason}
		p.interval = 0
		return
	}
	// One lost request must not turn the default check off.
	if isRepeated := p.interval > 0; isRepeated {
		p.condition = metav1.Condition{
			Type: fleetv1.APIReachedCondition, Status: metav1.ConditionFalse, Reason: fleetv1.UnreachableReason,
			Message: check.UnknownResult(err).Message,
		}
	}
	p.interval = min(max(4*p.interval, shortestInterval), longestInterval)
	p.next = now.Add(p.interval)
}
