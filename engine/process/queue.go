// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package process

import (
	"sync"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/util/workqueue"
)

// This file is the work queue of controllers that serve many management clusters, in the hub and in the engine.

// Queue gives each management cluster a share of the workers, so that one with many clusters, or many that are unreachable, delay no
// other. A request above the share waits until another one of the same management cluster is done.
type Queue[R comparable] struct {
	workqueue.TypedRateLimitingInterface[R]

	memberOf func(R) string
	admit    func(own, all int) bool

	mu      sync.Mutex
	busy    int
	members map[string]*memberQueue[R]
	// admitted and running map a request to the management cluster that it is counted for. An admitted request has waited, and
	// has a worker reserved.
	admitted, running map[R]string
	// waiting has the requests that are in the list of any management cluster.
	waiting sets.Set[R]
}

// memberQueue holds the requests for one management cluster.
type memberQueue[R comparable] struct {
	// busy is the number of running and reserved workers.
	busy int
	// waiting holds each waiting request once, oldest first.
	waiting []R
}

// NewQueue wraps a queue. memberOf returns the management cluster of a request. admit reports whether one that has some workers already gets
// another, given its own and all busy workers. The result of memberOf may change while a request waits or runs.
func NewQueue[R comparable](queue workqueue.TypedRateLimitingInterface[R], memberOf func(R) string, admit func(own, all int) bool) *Queue[R] {
	return &Queue[R]{
		TypedRateLimitingInterface: queue, memberOf: memberOf, admit: admit, members: map[string]*memberQueue[R]{},
		waiting: sets.New[R](), admitted: map[R]string{}, running: map[R]string{},
	}
}

// Get returns the next request whose management cluster is below its share of the workers.
func (q *Queue[R]) Get() (R, bool) {
	for {
		req, shutdown := q.TypedRateLimitingInterface.Get()
		if shutdown || q.tryStart(req, q.memberOf(req)) {
			return req, shutdown
		}
		q.TypedRateLimitingInterface.Done(req)
	}
}

// Done marks a request as processed, and requeues the waiting requests of its management cluster that can now run.
func (q *Queue[R]) Done(req R) {
	admitted := q.releaseWorker(req) // before another worker can get the same request
	q.TypedRateLimitingInterface.Done(req)
	for _, next := range admitted {
		q.Add(next)
	}
}

// tryStart assigns a worker to a request. It returns false if the request has to wait.
func (q *Queue[R]) tryStart(req R, name string) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	if reserved, is := q.admitted[req]; is {
		delete(q.admitted, req)
		q.running[req] = reserved
		return true
	}
	m := q.members[name]
	if m == nil {
		m = &memberQueue[R]{}
		q.members[name] = m
	}
	if q.reserveWorker(m) {
		q.running[req] = name
		return true
	}
	if !q.waiting.Has(req) {
		q.waiting.Insert(req)
		m.waiting = append(m.waiting, req)
	}
	return false
}

// reserveWorker reserves a worker for a management cluster, if it may have another one.
func (q *Queue[R]) reserveWorker(m *memberQueue[R]) bool {
	if m.busy > 0 && !q.admit(m.busy, q.busy) {
		return false
	}
	m.busy++
	q.busy++
	return true
}

// releaseWorker frees the worker of a request, and returns the waiting requests that can start now.
func (q *Queue[R]) releaseWorker(req R) []R {
	q.mu.Lock()
	defer q.mu.Unlock()
	name := q.running[req]
	delete(q.running, req)
	m := q.members[name]
	m.busy--
	q.busy--
	var next []R
	for len(m.waiting) > 0 && q.reserveWorker(m) {
		next = append(next, m.waiting[0])
		q.waiting.Delete(m.waiting[0])
		q.admitted[m.waiting[0]] = name
		m.waiting = m.waiting[1:]
	}
	if m.busy == 0 {
		delete(q.members, name)
	}
	return next
}
