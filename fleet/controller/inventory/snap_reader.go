// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"context"
	"fmt"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/log"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/outbound"
	"github.com/windlass-dev/windlass/fleet/cluster/evidence"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/check"
	"github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/policy"
)

const (
	// maxNodeReads is how many workload clusters are read at a time, and nodeReadTimeout how long each may take.
	maxNodeReads    = 8
	nodeReadTimeout = 10 * time.Second
	// nodeReadPoll is how often a cluster checks for the result of its read, and nodeReadBusy how long it waits if there are too many.
	nodeReadPoll = 2 * time.Second
	nodeReadBusy = 30 * time.Second

	// The interval between reads is the shortest after a change, because k8sd annotates a Node shortly after it has joined. It then
	// grows, but only up to unsettledInterval while the cluster is unreachable, has an open Upgrade, or may lack k8sd's controllers.
	shortestInterval  = time.Minute
	unsettledInterval = 5 * time.Minute
	longestInterval   = time.Hour
)

// Workloads configures the connections to workload clusters.
type Workloads struct {
	// Outbound restricts their kubeconfigs and addresses.
	Outbound outbound.Rules
	// Connect replaces the connection in a simulation. The cluster is then read during the reconcile.
	Connect func(managementCluster string, cluster types.NamespacedName) (*check.Cluster, error)
}

// snapReader reads the Nodes and Upgrades of workload clusters in the background, so that an unreachable one delays no reconcile.
type snapReader struct {
	slots chan struct{}

	mu       sync.Mutex
	clusters map[mcreconcile.Request]*clusterSnaps
}

// clusterSnaps is used only by the reconciles of one cluster, which never overlap.
type clusterSnaps struct {
	snapHistory

	uid types.UID
	// pending receives the result of the read in progress. outdated means that the cluster has changed since that started.
	pending  <-chan nodeResult
	outdated bool

	lastRead, nextRead time.Time
	interval           time.Duration
}

type nodeResult struct {
	state evidence.SnapState
	err   error
}

func newSnapReader() *snapReader {
	return &snapReader{slots: make(chan struct{}, maxNodeReads), clusters: map[mcreconcile.Request]*clusterSnaps{}}
}

func (s *snapReader) cluster(req mcreconcile.Request, uid types.UID) *clusterSnaps {
	s.mu.Lock()
	defer s.mu.Unlock()
	if c := s.clusters[req]; c == nil || c.uid != uid {
		s.clusters[req] = &clusterSnaps{uid: uid}
	}
	return s.clusters[req]
}

func (s *snapReader) forget(req mcreconcile.Request) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.clusters, req)
}

// start runs a read in the background. It returns nil if too many are in progress.
func (s *snapReader) start(read func() nodeResult) <-chan nodeResult {
	select {
	case s.slots <- struct{}{}:
	default:
		return nil
	}
	pending := make(chan nodeResult, 1)
	go func() {
		var result nodeResult
		defer func() {
			if cause := recover(); cause != nil {
				result.err = fmt.Errorf("panic: %v", cause)
			}
			<-s.slots
			pending <- result
		}()
		result = read()
	}()
	return pending
}

// readSnaps returns the history of a cluster's snaps, and when to call it again; 0 for never.
func (r *Reconciler) readSnaps(ctx context.Context, req mcreconcile.Request, m member.Member, w *workload.ClusterState) (*snapHistory, time.Duration) {
	if !isCanonical(w) {
		r.snaps.forget(req)
		return &snapHistory{}, 0
	}
	c := r.snaps.cluster(req, w.Cluster.UID)
	if c.observeMachines(w, r.Clock.Now()) {
		c.changed()
	}
	if !w.WorkloadAccess || r.Workloads == nil {
		return &c.snapHistory, 0
	}
	withLease := c.undo.machine != ""
	wait, err := c.poll(w, r.Clock.Now(), func() <-chan nodeResult {
		return r.startRead(ctx, req, m, func(ctx context.Context, cluster *check.Cluster) nodeResult {
			state, err := evidence.ReadSnap(ctx, cluster)
			if err == nil && withLease {
				state.Lease = evidence.ReadK8sdLease(ctx, cluster)
			}
			return nodeResult{state, err}
		})
	})
	if err != nil {
		log.FromContext(ctx).V(1).Info("Cannot read the snap revisions of Nodes", "error", err)
	}
	return &c.snapHistory, wait
}

// changed brings the next read forward. During an upgrade, the records of the engine show the progress instead.
func (c *clusterSnaps) changed() {
	c.outdated = true
	if !c.claimed && !c.lastRead.IsZero() {
		c.interval = 0
		c.nextRead = policy.Earlier(c.nextRead, c.lastRead.Add(shortestInterval))
	}
}

// poll starts a read if one is due, and applies its result once there is one. It returns when to call it again, and the error of the read.
func (c *clusterSnaps) poll(w *workload.ClusterState, now time.Time, start func() <-chan nodeResult) (time.Duration, error) {
	if c.pending == nil {
		if now.Before(c.nextRead) {
			return c.nextRead.Sub(now), nil
		}
		c.outdated = false
		if c.pending = start(); c.pending == nil {
			return nodeReadBusy, nil
		}
	}
	select {
	case result := <-c.pending:
		c.pending = nil
		if result.err == nil && !c.outdated {
			c.observeNodes(w, result.state, now)
			c.undo.observeWorkload(result.state, now)
		}
		c.interval = min(max(4*c.interval, shortestInterval), longestInterval)
		if result.err != nil || c.openUpgrade != "" || c.suspected {
			c.interval = min(c.interval, unsettledInterval)
		}
		c.lastRead = now
		c.nextRead = now.Add(c.interval)
		return c.interval, result.err
	default:
		return nodeReadPoll, nil
	}
}

// startRead connects to a workload cluster for one call, in the background. It returns nil if too many are in progress.
func (r *Reconciler) startRead(
	ctx context.Context, req mcreconcile.Request, m member.Member, call func(context.Context, *check.Cluster) nodeResult,
) <-chan nodeResult {
	read := func() nodeResult {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), nodeReadTimeout)
		defer cancel()
		c, err := r.connect(ctx, req, m)
		if err != nil {
			return nodeResult{err: err}
		}
		defer c.Close()
		return call(ctx, c)
	}
	if r.Workloads.Connect == nil {
		return r.snaps.start(read)
	}
	done := make(chan nodeResult, 1)
	done <- read()
	return done
}

func (r *Reconciler) connect(ctx context.Context, req mcreconcile.Request, m member.Member) (*check.Cluster, error) {
	if r.Workloads.Connect != nil {
		return r.Workloads.Connect(member.Key(req.ClusterName).Name, req.NamespacedName)
	}
	cfg, err := check.Kubeconfig(ctx, m.Cluster.GetAPIReader(), req.NamespacedName, r.Workloads.Outbound.ForWorkloadsOf(m.Cluster.GetConfig()))
	if err != nil {
		return nil, err
	}
	return check.Connect(cfg)
}
