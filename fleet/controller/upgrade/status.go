// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"cmp"
	"context"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/resourceversion"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// progressDelay returns how long progress is batched into one status write, given the number of other clusters
// with pending writes. A canary is thus reported promptly, and a large wave does not overload the API server
// (docs/development/architecture.md).
func progressDelay(others int) time.Duration {
	return min(time.Duration(1+others)*3*time.Second, time.Minute)
}

// uncached holds the state of a ClusterUpgrade that is not in the cache yet.
type uncached struct {
	uid types.UID
	// written is the resourceVersion of our last write, until the cache has it.
	written string
	// status is the pending status, or nil. since is when its write was first delayed.
	status *fleetv1.ClusterUpgradeStatus
	since  time.Time
	// stop is nil unless the cluster has just been stopped.
	stop     *writtenStop
	failures failures
}

// uncachedStore keeps the uncached state of each ClusterUpgrade between reconciles.
type uncachedStore struct {
	mu  sync.Mutex
	all map[types.NamespacedName]*uncached
}

func (m *uncachedStore) take(key types.NamespacedName) *uncached {
	m.mu.Lock()
	defer m.mu.Unlock()
	u := m.all[key]
	delete(m.all, key)
	return cmp.Or(u, &uncached{})
}

func (m *uncachedStore) keep(key types.NamespacedName, u *uncached) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.all == nil {
		m.all = map[types.NamespacedName]*uncached{}
	}
	if u.written != "" || u.status != nil || u.stop != nil || u.failures.count > 0 {
		m.all[key] = u
	}
}

func (m *uncachedStore) count() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return len(m.all)
}

// catchUp drops the state that the cache has made obsolete, and reports whether the cache has our last write.
func (u *uncached) catchUp(cached *fleetv1.ClusterUpgrade) bool {
	if u.uid != cached.UID {
		*u = uncached{uid: cached.UID}
	}
	if order, err := resourceversion.CompareResourceVersion(cached.ResourceVersion, u.written); err == nil && order < 0 {
		return false
	}
	u.written = ""
	return true
}

// newest returns an upgrade with the status that decisions are based on.
func (u *uncached) newest(stored *fleetv1.ClusterUpgrade) *fleetv1.ClusterUpgrade {
	cu := *stored
	if u.status != nil {
		cu.Status = *u.status
	}
	return &cu
}

// delay stores a status that reports only progress, and returns how long its write may wait. Zero means that it is
// due.
func (u *uncached) delay(stored, next fleetv1.ClusterUpgradeStatus, others int, now time.Time) time.Duration {
	if !outcome.OnlyProgress(stored, next) || equality.Semantic.DeepEqual(stored, next) {
		return 0
	}
	u.since = cmp.Or(u.since, now)
	wait := max(0, progressDelay(others)-now.Sub(u.since))
	if wait > 0 { // A due status is not stored, because its step runs only if the write succeeds.
		u.status = &next
	}
	return wait
}

// statusWriter writes the status of one ClusterUpgrade, and updates what is known about it beyond the cache.
type statusWriter struct {
	hub   client.Client
	limit *kube.WriteLimiter[types.UID]
	known *uncached
}

func (r *Reconciler) statusWriter(known *uncached) statusWriter {
	return statusWriter{r.Hub, r.RateLimit, known}
}

// write writes the status if it has changed.
func (w statusWriter) write(ctx context.Context, cu *fleetv1.ClusterUpgrade, status fleetv1.ClusterUpgradeStatus) error {
	known, before := w.known, cu.Status
	wrote, err := kube.WriteStatus(ctx, w.hub, cu, &cu.Status, status, client.MergeFromWithOptimisticLock{})
	if err == nil {
		*known = uncached{uid: cu.UID, failures: known.failures}
	}
	if wrote {
		known.written = cu.ResourceVersion
		w.limit.Wrote(cu.UID)
		logStatusChange(ctx, &before, &cu.Status)
	}
	return err
}

// firstStatusAt spreads the first status writes of a large plan over time, in plan order, so that they do not
// delay the rest of the plan or other rollouts. Zero means immediately. Ineligible clusters are exempt: no rollout
// waits for them, so they would get their status after it has ended.
func firstStatusAt(cu *fleetv1.ClusterUpgrade) time.Time {
	const atOnce, perSecond, planning = 100, 50, 30 * time.Second
	if cu.Status.Phase != "" || cu.Spec.Intent != fleetv1.IntentWait || cu.Spec.Position < atOnce || cu.Spec.Ineligible != nil {
		return time.Time{}
	}
	return cu.CreationTimestamp.Add(planning + time.Duration(cu.Spec.Position)*time.Second/perSecond)
}

// canWait reports whether only details of the status change, so that the step may be decided again a moment later. A new
// attempt must be written at once: nothing else records it.
func canWait(cu *fleetv1.ClusterUpgrade, l outcome.Input, now time.Time) bool {
	step := l.Step
	atOnce := !step.Recheck.IsZero() && !step.Recheck.After(now)
	return step.Action == cluster.None && fleetv1.UpgradePhase(step.Phase) == cu.Status.Phase && !atOnce &&
		step.Stopped == cu.Status.Stopped && maxAttempts(l.Groups) <= cu.Status.Attempts
}

// maxAttempts is the highest number of attempts of any machine.
func maxAttempts(groups []cluster.NodeGroup) int32 {
	most := 0
	for _, o := range groups {
		for _, m := range o.Machines {
			most = max(most, m.Attempts)
		}
	}
	return int32(most)
}

// recordWrite remembers the response to the write of a step, until the next status is stored. before and after are the statuses around
// that step. A write without a response stays in the state Sent. Repeating it is safe: both requests have the same resourceVersion,
// so at most one succeeds.
func (u *uncached) recordWrite(step cluster.Step, before, after fleetv1.ClusterUpgradeStatus, refused bool, err error, now time.Time) {
	switch {
	case refused, err != nil && step.Action == cluster.SetPermission && step.Rewrites: // its repetition is counted instead
		u.status = new(outcome.Refused(before, after))
	case err == nil && step.Action == cluster.GrantOwner:
		stored.WriteRecord(&after, stored.WriteAcknowledge, now)
		u.status = &after
	}
}
