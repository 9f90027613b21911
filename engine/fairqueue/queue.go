// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package fairqueue is the work queue of controllers that serve many management clusters, in the hub and in the engine.
package fairqueue

import (
	"sync"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/util/workqueue"
)

// Queue gives each management cluster a share of the workers, so that one with many clusters, or many that are unreachable, delay no
// other. A request above the share waits until another one of the same management cluster is done.
type Queue[R comparable] struct {
	workqueue.TypedRateLimitingInterface[R]

	memberOf func(R) string
	admit    func(own, all int) bool

	mu      sync.Mutex
	busy    int
	members map[string]*memberQueue[R]
	// called are requests that have waited, and for which a worker is reserved.
	called sets.Set[R]
}

// memberQueue holds the requests for one management cluster.
type memberQueue[R comparable] struct {
	// busy workers, with those that are reserved.
	busy int
	// waiting requests, each once: first those that have waited longest.
	waiting []R
	known   sets.Set[R]
}

// New wraps a queue. memberOf returns the management cluster of a request. admit reports whether one that has some workers already gets
// another, given its own and all busy workers.
func New[R comparable](queue workqueue.TypedRateLimitingInterface[R], memberOf func(R) string, admit func(own, all int) bool) *Queue[R] {
	return &Queue[R]{TypedRateLimitingInterface: queue, memberOf: memberOf, admit: admit, members: map[string]*memberQueue[R]{}, called: sets.New[R]()}
}

// Get returns the next request whose management cluster is below its share of the workers.
func (q *Queue[R]) Get() (R, bool) {
	for {
		req, shutdown := q.TypedRateLimitingInterface.Get()
		if shutdown || q.begin(req) {
			return req, shutdown
		}
		q.TypedRateLimitingInterface.Done(req)
	}
}

// Done marks a request as worked on, and calls the next ones of its management cluster.
func (q *Queue[R]) Done(req R) {
	q.TypedRateLimitingInterface.Done(req)
	for _, next := range q.end(q.memberOf(req)) {
		q.Add(next)
	}
}

// begin takes a worker for a request; false: it has to wait.
func (q *Queue[R]) begin(req R) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.called.Has(req) {
		q.called.Delete(req)
		return true
	}
	m := q.members[q.memberOf(req)]
	if m == nil {
		m = &memberQueue[R]{known: sets.New[R]()}
		q.members[q.memberOf(req)] = m
	}
	if q.take(m) {
		return true
	}
	if !m.known.Has(req) {
		m.known.Insert(req)
		m.waiting = append(m.waiting, req)
	}
	return false
}

// take reserves a worker for a management cluster, if it may have another one.
func (q *Queue[R]) take(m *memberQueue[R]) bool {
	if m.busy > 0 && !q.admit(m.busy, q.busy) {
		return false
	}
	m.busy++
	q.busy++
	return true
}

// end frees a worker. It returns the requests that have waited and may begin now.
func (q *Queue[R]) end(name string) []R {
	q.mu.Lock()
	defer q.mu.Unlock()
	m := q.members[name]
	m.busy--
	q.busy--
	var next []R
	for len(m.waiting) > 0 && q.take(m) {
		next = append(next, m.waiting[0])
		m.known.Delete(m.waiting[0])
		q.called.Insert(m.waiting[0])
		m.waiting = m.waiting[1:]
	}
	if m.busy == 0 {
		delete(q.members, name)
	}
	return next
}
