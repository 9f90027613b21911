// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/fleet/remote/git"
)

// Sweep is a job that deletes the branches of proposals that no upgrade needs.
type Sweep struct {
	Repository types.NamespacedName
	// ID identifies the state of the hub for which it runs. It becomes Specs of the result.
	ID string
	// Prefixes limit which branches are listed.
	Prefixes []string
	// Obsolete is called with their names immediately before the deletions, and returns those to delete.
	Obsolete func(context.Context, []string) ([]string, error)
}

// Swept returns the result of the last sweep of a repository. Its Problem is why a branch may be left.
func (q *Queue) Swept(repository types.NamespacedName) State {
	q.mu.Lock()
	defer q.mu.Unlock()
	if a := q.sweeps[repository]; a != nil {
		return a.State
	}
	return State{}
}

// AddSweep queues a sweep, unless the repository already has one.
func (q *Queue) AddSweep(ctx context.Context, sweep Sweep) { q.start(ctx, q.enqueueSweep(sweep)) }

func (q *Queue) enqueueSweep(sweep Sweep) *repository {
	q.mu.Lock()
	defer q.mu.Unlock()
	if a := q.sweeps[sweep.Repository]; a != nil && a.Busy {
		return nil
	}
	q.initialize()
	a := &attempt{Busy: true}
	q.sweeps[sweep.Repository] = a
	job := Job{After: q.Clock.Now().Add(-time.Minute)}
	return q.append(sweep.Repository, queuedJob{Job: job, attempt: a, sweep: &sweep})
}

func (r *repository) sweep(ctx context.Context, job queuedJob, s *State) {
	for races := 1; ; races++ {
		r.refresh(ctx, job)
		s.Reading = Reading{At: r.queue.Clock.Now(), Problem: r.fetched.Problem, ReadOnly: r.fetched.ReadOnly, Specs: job.sweep.ID}
		if s.Problem.Reason != "" {
			return
		}
		err := r.deleteObsolete(ctx, job.sweep)
		if err == nil {
			return
		}
		if err = r.noteLimit(err); !errors.Is(err, git.ErrMoved) || races == maxRaces {
			s.Problem = r.failed(err).Problem
			return
		}
	}
}

func (r *repository) deleteObsolete(ctx context.Context, sweep *Sweep) error {
	tips := map[string]string{}
	for _, prefix := range sweep.Prefixes {
		maps.Copy(tips, r.branch.Tips(prefix))
	}
	names, err := sweep.Obsolete(ctx, slices.Sorted(maps.Keys(tips)))
	for _, name := range names {
		r.fetched = Reading{} // The head may be from before a merge, and must not be read together with the deletion.
		ctx, cancel := context.WithTimeout(ctx, timeout)
		failure := r.branch.Delete(ctx, name, tips[name])
		if cancel(); failure == nil {
			continue
		}
		if err = fmt.Errorf("deleting branch %s: %w", name, failure); !isRefusal(failure) {
			break
		}
	}
	return err
}
