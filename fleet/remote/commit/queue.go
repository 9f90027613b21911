// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"context"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/git"
	"github.com/windlass-dev/windlass/policy"
)

// keepCopyFor is how long an unused copy of a branch stays in memory.
const keepCopyFor = 15 * time.Minute

// Queue runs the jobs of each repository one after another, and keeps their results.
type Queue struct {
	// Hub reads from the cache, and Secrets without it.
	Hub, Secrets client.Reader
	Clock        clock.PassiveClock
	Open         func(url, branch string) git.Branch
	// Go runs a function in the background, with a context that ends with the controller. If it is nil, Add runs the job itself.
	Go func(func(context.Context))
	// Done is called after each job in the background.
	Done func(*fleetv1.ClusterUpgrade)
	// Report is called after each job with the problem of the whole repository, which may be zero. It may be nil.
	Report func(context.Context, *fleetv1.ClusterRepository, policy.Waiting)

	mu           sync.Mutex
	attempts     map[types.NamespacedName]*attempt
	sweeps       map[types.NamespacedName]*attempt
	repositories map[types.NamespacedName]*repository
}

// Job is a read or a push for one upgrade.
type Job struct {
	// Upgrade must not be modified afterward.
	Upgrade *fleetv1.ClusterUpgrade
	// Specs identifies the state of the cluster with which the result can be compared.
	Specs string
	// Branch is set for a proposal. A push then goes there.
	Branch string
	// After lets the job use any fetch that has started after it. If it is zero, that fetch must start after the job was added.
	After time.Time
	// Confirm makes the job a push. It is called immediately before each attempt, and returns no edits if the push is no longer allowed.
	Confirm func(context.Context, Reading) (edits []Edit, message string)
	// Reverts means that the push reverts the commit of the upgrade.
	Reverts bool
}

// attempt is an upgrade until it is retried.
type attempt struct {
	uid     types.UID
	retries int32
	State
}

type queuedJob struct {
	Job
	attempt *attempt
	// fetches is how many fetches had started when it was added. It may share any later one.
	fetches int64
	// sweep is set instead of Upgrade.
	sweep *Sweep
}

// State returns the results for an upgrade. A push that an earlier process has stored and not confirmed is in doubt.
func (q *Queue) State(cu *fleetv1.ClusterUpgrade) State {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.attemptOf(cu).State
}

func (q *Queue) attemptOf(cu *fleetv1.ClusterUpgrade) *attempt {
	key := client.ObjectKeyFromObject(cu)
	if a := q.attempts[key]; a != nil && a.uid == cu.UID && a.retries == cu.Status.Retries && !a.endedWithRevert(cu) {
		return a
	}
	q.initialize()
	a := &attempt{uid: cu.UID, retries: cu.Status.Retries}
	if c := cu.Status.Commit; c != nil && c.Hash == "" && (c.Proposal == nil || c.Proposal.Hash == "") {
		a.DoubtUntil = q.Clock.Now().Add(doubtPeriod)
	}
	q.attempts[key] = a
	return a
}

func (q *Queue) initialize() {
	if q.attempts == nil {
		q.attempts = map[types.NamespacedName]*attempt{}
		q.sweeps = map[types.NamespacedName]*attempt{}
		q.repositories = map[types.NamespacedName]*repository{}
	}
}

// Forget drops the results for an upgrade that has ended or was deleted.
func (q *Queue) Forget(upgrade types.NamespacedName) {
	q.mu.Lock()
	defer q.mu.Unlock()
	delete(q.attempts, upgrade)
}

// Add queues a job, unless the upgrade already has one. Only a push can follow a read.
func (q *Queue) Add(ctx context.Context, job Job) { q.start(ctx, q.enqueue(job)) }

// start drains a repository, which may be nil.
func (q *Queue) start(ctx context.Context, r *repository) {
	switch {
	case r == nil:
	case q.Go == nil:
		q.drain(ctx, r)
	default:
		q.Go(func(ctx context.Context) { q.drain(ctx, r) })
	}
}

// enqueue returns the repository if the caller must drain it.
func (q *Queue) enqueue(job Job) *repository {
	q.mu.Lock()
	defer q.mu.Unlock()
	a, key := q.attemptOf(job.Upgrade), types.NamespacedName{Namespace: job.Upgrade.Namespace, Name: job.Upgrade.Spec.Repository.Name}
	if a.Pushing || a.Busy && job.Confirm == nil {
		return nil
	}
	a.Busy, a.Pushing = true, job.Confirm != nil
	return q.append(key, queuedJob{Job: job, attempt: a})
}

// append returns the repository if it had no job. The caller holds the lock.
func (q *Queue) append(key types.NamespacedName, job queuedJob) *repository {
	r := q.repositories[key]
	if r == nil {
		r = &repository{queue: q, key: key}
		q.repositories[key] = r
	}
	job.fetches = r.fetches.Load()
	if r.jobs = append(r.jobs, job); len(r.jobs) > 1 {
		return nil
	}
	return r
}

// drain runs jobs until none is left. The running job stays first in the list.
func (q *Queue) drain(ctx context.Context, r *repository) {
	for more := true; more; {
		q.mu.Lock()
		job, state := r.jobs[0], r.jobs[0].attempt.State
		q.mu.Unlock()
		if r.run(ctx, job, &state); q.Report != nil && r.object != nil {
			q.Report(ctx, r.object, r.problem(state))
		}
		if more = q.finish(r, state); q.Go != nil && job.sweep == nil {
			q.Done(job.Upgrade)
		}
	}
}

func (q *Queue) finish(r *repository, state State) (more bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	state.Pushing = r.jobs[0].Confirm == nil && r.jobs[0].attempt.Pushing
	state.Busy = state.Pushing
	r.jobs[0].attempt.State = state
	r.jobs[0], r.jobs = queuedJob{}, r.jobs[1:]
	if r.expiry != nil {
		r.expiry.Reset(keepCopyFor)
	} else if q.Go != nil {
		r.expiry = time.AfterFunc(keepCopyFor, func() { q.dropIfIdle(r) })
	}
	return len(r.jobs) > 0
}

func (q *Queue) dropIfIdle(r *repository) {
	q.mu.Lock()
	defer q.mu.Unlock()
	switch {
	case len(r.jobs) > 0, q.repositories[r.key] != r:
	case r.isLimited(): // A new copy would not know of the wait.
		r.expiry.Reset(keepCopyFor)
	default:
		delete(q.repositories, r.key)
	}
}
