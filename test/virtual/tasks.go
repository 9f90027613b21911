// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// task is one request of one controller.
type task struct {
	id  taskID
	run func() (reconcile.Result, error)
	// number is the order of its creation.
	number int
	// reads are the objects and lists that its last run has read. A change of one of them runs it again.
	reads    map[key]bool
	queued   bool
	due      time.Time
	failures int
	// polls means that only its timer has queued it. triggeredAt is when it last ran for another reason.
	polls       bool
	triggeredAt time.Time
}

type taskID struct {
	controller string
	object     key
}

// queue is the work queue of some controllers.
type queue struct {
	all   []*task
	byID  map[taskID]*task
	ready []*task
	// readers has the tasks that may have each key in their reads. After months, most tasks are those of finished objects.
	readers map[key]map[*task]bool
	created int
	// running is nil between two runs.
	running *task
}

func (q *queue) add(id taskID, run func() (reconcile.Result, error)) {
	t := q.byID[id]
	if t == nil {
		if q.byID == nil {
			q.byID = map[taskID]*task{}
			q.readers = map[key]map[*task]bool{}
		}
		q.created++
		t = &task{id: id, number: q.created, run: run, reads: map[key]bool{}}
		q.byID[id], q.all = t, append(q.all, t)
	}
	q.enqueue(t)
}

func (q *queue) enqueue(t *task) {
	t.polls = false
	if !t.queued {
		t.queued, q.ready = true, append(q.ready, t)
	}
}

func (q *queue) read(k key) {
	if q.running == nil {
		return
	}
	q.running.reads[k] = true
	if q.readers[k] == nil {
		q.readers[k] = map[*task]bool{}
	}
	q.readers[k][q.running] = true
}

// wake enqueues the tasks that have read one of these keys.
func (q *queue) wake(keys ...key) {
	var woken []*task
	for _, k := range keys {
		for t := range q.readers[k] {
			if t.reads[k] && q.byID[t.id] == t {
				woken = append(woken, t)
			} else {
				delete(q.readers[k], t)
			}
		}
	}
	slices.SortFunc(woken, func(a, b *task) int { return a.number - b.number })
	for _, t := range woken {
		q.enqueue(t)
	}
}

// remove drops the tasks of some controllers.
func (q *queue) remove(of func(controller string) bool) {
	drop := func(t *task) bool { return of(t.id.controller) }
	for _, t := range q.all {
		if drop(t) {
			delete(q.byID, t.id)
		}
	}
	q.all, q.ready = slices.DeleteFunc(q.all, drop), slices.DeleteFunc(q.ready, drop)
}

// work runs the first task that is ready and allowed. It returns nil if there is none.
func (q *queue) work(now func() time.Time, allowed func(controller string) bool) (*task, error) {
	start := now()
	for _, t := range q.all {
		if !t.due.IsZero() && !t.due.After(start) {
			t.due = time.Time{}
			polls := !t.queued
			q.enqueue(t)
			t.polls = polls
		}
	}
	i := slices.IndexFunc(q.ready, func(t *task) bool { return allowed(t.id.controller) })
	if i < 0 {
		return nil, nil //nolint:nilnil // nothing to do
	}
	t := q.ready[i]
	q.ready, q.running, t.queued = slices.Delete(q.ready, i, i+1), t, false
	clear(t.reads)
	if !t.polls {
		t.triggeredAt = start
	}
	result, err := t.run()
	q.running = nil
	if t.failures++; err != nil {
		result.RequeueAfter = 250 * time.Millisecond << min(t.failures, 8)
	} else {
		t.failures = 0
	}
	if result.RequeueAfter > 0 {
		t.due = earlier(t.due, now().Add(result.RequeueAfter))
	}
	return t, err
}

// next is when the next task is due; zero if none is.
func (q *queue) next() (at time.Time) {
	for _, t := range q.all {
		at = earlier(at, t.due)
	}
	return at
}

// earlier returns the earlier of two times that are not zero.
func earlier(a, b time.Time) time.Time {
	if a.IsZero() || !b.IsZero() && b.Before(a) {
		return b
	}
	return a
}
