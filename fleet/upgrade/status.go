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
	"github.com/windlass-dev/windlass/fleet/objects"
	"github.com/windlass-dev/windlass/fleet/report"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// progressDelay is how long the progress of a cluster is collected for one write, while that of so many others waits, too. So a
// canary is shown closely, and a large wave does not keep the API server busy (docs/architecture.md).
func progressDelay(others int) time.Duration {
	return min(time.Duration(1+others)*3*time.Second, time.Minute)
}

// uncached is what this process knows of a ClusterUpgrade, and its cache does not.
type uncached struct {
	uid types.UID
	// written is the resourceVersion of our last write, until the cache has it.
	written string
	// status is not written yet; nil: there is none. since is when it began to wait.
	status *fleetv1.ClusterUpgradeStatus
	since  time.Time
	// stop is nil unless the cluster has just been stopped.
	stop *writtenStop
	// acknowledged is the node group whose upgrade request the API server has accepted, until that request is observed.
	acknowledged string
}

// memory keeps that between two reconciles.
type memory struct {
	mu  sync.Mutex
	all map[types.NamespacedName]*uncached
}

func (m *memory) take(key types.NamespacedName) *uncached {
	m.mu.Lock()
	defer m.mu.Unlock()
	u := m.all[key]
	delete(m.all, key)
	return cmp.Or(u, &uncached{})
}

func (m *memory) keep(key types.NamespacedName, u *uncached) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.all == nil {
		m.all = map[types.NamespacedName]*uncached{}
	}
	if u.written != "" || u.status != nil || u.stop != nil || u.acknowledged != "" {
		m.all[key] = u
	}
}

func (m *memory) count() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return len(m.all)
}

// catchUp forgets what the cache knows now, and reports whether it has our last write.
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

// delay remembers a status that tells only progress, and returns how long its write may wait; 0: not at all.
func (u *uncached) delay(stored, next fleetv1.ClusterUpgradeStatus, others int, now time.Time) time.Duration {
	if !report.OnlyProgress(stored, next) || equality.Semantic.DeepEqual(stored, next) {
		return 0
	}
	u.since = cmp.Or(u.since, now)
	wait := max(0, progressDelay(others)-now.Sub(u.since))
	if wait > 0 { // else its step is taken only if it can be written
		u.status = &next
	}
	return wait
}

// writeStatus writes the status if it has changed.
func (r *Reconciler) writeStatus(ctx context.Context, cu *fleetv1.ClusterUpgrade, status fleetv1.ClusterUpgradeStatus, known *uncached) error {
	wrote, err := objects.WriteStatus(ctx, r.Hub, cu, &cu.Status, status, client.MergeFromWithOptimisticLock{})
	if err == nil {
		*known = uncached{uid: cu.UID, acknowledged: known.acknowledged}
	}
	if wrote {
		known.written = cu.ResourceVersion
		r.RateLimit.Wrote(cu.UID)
	}
	return err
}

// firstStatusAt spreads the first statuses of a large plan over time, in the order of the plan: all at once they would keep the API server
// from the rest of the plan and from other rollouts. Zero: at once. No rollout waits for a cluster that is not eligible, so that one
// would get its status after the end.
func firstStatusAt(cu *fleetv1.ClusterUpgrade) time.Time {
	const atOnce, perSecond, planning = 100, 50, 30 * time.Second
	if cu.Status.Phase != "" || cu.Spec.Intent != fleetv1.IntentWait || cu.Spec.Position < atOnce || cu.Spec.Ineligible != nil {
		return time.Time{}
	}
	return cu.CreationTimestamp.Add(planning + time.Duration(cu.Spec.Position)*time.Second/perSecond)
}

// canWait reports whether only details of the status change, so that the step may be decided again a moment later. A new
// attempt must be written at once: nothing else records it.
func canWait(cu *fleetv1.ClusterUpgrade, l report.Input, now time.Time) bool {
	step := l.Step
	atOnce := !step.Recheck.IsZero() && !step.Recheck.After(now)
	return step.Action == cluster.None && fleetv1.UpgradePhase(step.Phase) == cu.Status.Phase && !atOnce &&
		step.Stopped == cu.Status.Stopped && maxAttempts(l.Owners) <= cu.Status.Attempts
}

// maxAttempts is the highest number of attempts of any machine.
func maxAttempts(owners []cluster.Owner) int32 {
	most := 0
	for _, o := range owners {
		for _, m := range o.Machines {
			most = max(most, m.Attempts)
		}
	}
	return int32(most)
}
