// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"maps"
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
	// reads are the objects and lists that its last run has read. A change of one of them runs a model again, and keeps the next
	// poll of a controller from being skipped.
	reads    map[key]bool
	queued   bool
	due      time.Time
	failures int
	// polls means that only its timer has queued it.
	polls bool
	// ranAt is its last run, and changedAt the last event or change of its reads.
	ranAt, changedAt time.Time
	// period is how often its last run has asked to be repeated, and deadline when it is due for another reason. Both can be zero.
	period   time.Duration
	deadline time.Time
	// stoppedPeriod is the period of the polls that Settings.SkipIdlePolls has stopped after its last run; zero if they continue.
	stoppedPeriod time.Duration
	// onlyPolls means that the RequeueAfter of its last run is no deadline.
	onlyPolls bool
}

type taskID struct {
	controller string
	object     key
}

// queue is the work queue of some controllers.
type queue struct {
	byID  map[taskID]*task
	ready []*task
	// timed are the tasks that have a due time, in the order of their creation.
	timed []*task
	// isIdle reports whether a poll is skipped. It is nil if none is.
	isIdle func(*task) bool
	// pollsAt reports whether the change of a key that a controller has read causes its poll at once. It is nil in an engine.
	pollsAt func(*task, key) bool
	// countRun is called before each run of a task that is no model.
	countRun func()
	// readers has the tasks that may have each key in their reads. After months, most tasks are those of finished objects.
	readers map[key]map[*task]bool
	created int
	// running is nil between two runs.
	running *task
}

func (q *queue) add(id taskID, run func() (reconcile.Result, error)) { q.enqueue(q.taskFor(id, run)) }

// addAt enqueues a task later.
func (q *queue) addAt(id taskID, at time.Time, run func() (reconcile.Result, error)) {
	t := q.taskFor(id, run)
	t.deadline = earlier(t.deadline, at)
	q.schedule(t, at)
}

func (q *queue) taskFor(id taskID, run func() (reconcile.Result, error)) *task {
	if q.byID == nil {
		q.byID = map[taskID]*task{}
		q.readers = map[key]map[*task]bool{}
	}
	if q.byID[id] == nil {
		q.created++
		q.byID[id] = &task{id: id, number: q.created, run: run, reads: map[key]bool{}}
	}
	return q.byID[id]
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

// noteChange enqueues the models that have read one of these keys. A controller needs a watch for that, and otherwise only polls again.
func (q *queue) noteChange(now time.Time, keys ...key) {
	var woken []*task
	for _, k := range keys {
		for t := range q.readers[k] {
			switch {
			case !t.reads[k] || q.byID[t.id] != t:
				delete(q.readers[k], t)
			case isModel(t.id.controller), q.pollsAt(t, k):
				woken = append(woken, t)
			default:
				t.changedAt = now
				q.resumePolls(t, now)
			}
		}
	}
	slices.SortFunc(woken, byNumber)
	for _, t := range woken {
		q.enqueue(t)
	}
}

// resumePolls schedules a task whose polls have stopped because it was idle.
func (q *queue) resumePolls(t *task, now time.Time) {
	if t.stoppedPeriod > 0 && !t.queued {
		q.schedule(t, now.Add(t.stoppedPeriod))
	}
}

func byNumber(a, b *task) int { return a.number - b.number }

// remove drops the tasks of some controllers.
func (q *queue) remove(of func(controller string) bool) {
	drop := func(t *task) bool { return of(t.id.controller) }
	maps.DeleteFunc(q.byID, func(_ taskID, t *task) bool { return drop(t) })
	q.timed = slices.DeleteFunc(q.timed, drop)
	q.ready = slices.DeleteFunc(q.ready, drop)
}

// work runs the first task that is ready and allowed. It returns nil if there is none.
func (q *queue) work(now func() time.Time, allowed func(controller string) bool) (*task, error) {
	start := now()
	q.enqueueDue(start)
	i := slices.IndexFunc(q.ready, func(t *task) bool { return allowed(t.id.controller) })
	if i < 0 {
		return nil, nil //nolint:nilnil // nothing to do
	}
	t := q.ready[i]
	q.ready = slices.Delete(q.ready, i, i+1)
	t.queued = false
	if t.polls && q.isIdle != nil && q.isIdle(t) {
		q.schedule(t, earlier(t.deadline, start.Add(t.period)))
		return t, nil
	}
	clear(t.reads)
	if !t.polls {
		t.changedAt = start
	}
	t.ranAt = start
	t.period, t.stoppedPeriod, t.onlyPolls = 0, 0, false
	if !isModel(t.id.controller) {
		q.countRun()
	}
	q.running = t
	result, err := t.run()
	q.running = nil
	q.requeue(t, now(), result.RequeueAfter, err)
	return t, err
}

func (q *queue) enqueueDue(now time.Time) {
	q.timed = slices.DeleteFunc(q.timed, func(t *task) bool {
		if t.due.After(now) {
			return false
		}
		t.due = time.Time{}
		polls := !t.queued
		q.enqueue(t)
		t.polls = polls
		return true
	})
}

// requeue schedules a task that has just run.
func (q *queue) requeue(t *task, now time.Time, wait time.Duration, err error) {
	if t.failures++; err != nil {
		wait = 250 * time.Millisecond << min(t.failures, 8)
		t.period, t.onlyPolls = 0, false
	} else {
		t.failures = 0
	}
	t.deadline = time.Time{}
	if wait > 0 {
		q.schedule(t, now.Add(wait))
		if !t.onlyPolls {
			t.deadline = now.Add(wait)
		}
	}
	if t.period > 0 {
		q.schedule(t, now.Add(t.period))
	}
}

// schedule sets the timer of a task. As in a real work queue, an earlier one stays.
func (q *queue) schedule(t *task, at time.Time) {
	if q.byID[t.id] != t { // A test has stopped the hub during the run.
		return
	}
	t.due = earlier(t.due, at)
	if i, found := slices.BinarySearchFunc(q.timed, t, byNumber); !found {
		q.timed = slices.Insert(q.timed, i, t)
	}
}

// next is when the next task is due; zero if none is.
func (q *queue) next() (at time.Time) {
	for _, t := range q.timed {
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
