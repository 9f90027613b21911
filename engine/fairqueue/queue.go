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
	// These maps have the management cluster for which a request is counted. Called requests have waited, and have a worker reserved.
	called, running map[R]string
	// waiting has the requests that are in the list of any management cluster.
	waiting sets.Set[R]
}

// memberQueue holds the requests for one management cluster.
type memberQueue[R comparable] struct {
	// busy workers, with those that are reserved.
	busy int
	// waiting requests, each once: first those that have waited longest.
	waiting []R
}

// New wraps a queue. memberOf returns the management cluster of a request. admit reports whether one that has some workers already gets
// another, given its own and all busy workers. The result of memberOf may change while a request waits or runs.
func New[R comparable](queue workqueue.TypedRateLimitingInterface[R], memberOf func(R) string, admit func(own, all int) bool) *Queue[R] {
	return &Queue[R]{
		TypedRateLimitingInterface: queue, memberOf: memberOf, admit: admit, members: map[string]*memberQueue[R]{},
		waiting: sets.New[R](), called: map[R]string{}, running: map[R]string{},
	}
}

// Get returns the next request whose management cluster is below its share of the workers.
func (q *Queue[R]) Get() (R, bool) {
	for {
		req, shutdown := q.TypedRateLimitingInterface.Get()
		if shutdown || q.begin(req, q.memberOf(req)) {
			return req, shutdown
		}
		q.TypedRateLimitingInterface.Done(req)
	}
}

// Done marks a request as worked on, and calls the next ones of its management cluster.
func (q *Queue[R]) Done(req R) {
	called := q.end(req) // before another worker can get the same request
	q.TypedRateLimitingInterface.Done(req)
	for _, next := range called {
		q.Add(next)
	}
}

// begin takes a worker for a request; false: it has to wait.
func (q *Queue[R]) begin(req R, name string) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	if reserved, is := q.called[req]; is {
		delete(q.called, req)
		q.running[req] = reserved
		return true
	}
	m := q.members[name]
	if m == nil {
		m = &memberQueue[R]{}
		q.members[name] = m
	}
	if q.take(m) {
		q.running[req] = name
		return true
	}
	if !q.waiting.Has(req) {
		q.waiting.Insert(req)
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
func (q *Queue[R]) end(req R) []R {
	q.mu.Lock()
	defer q.mu.Unlock()
	name := q.running[req]
	delete(q.running, req)
	m := q.members[name]
	m.busy--
	q.busy--
	var next []R
	for len(m.waiting) > 0 && q.take(m) {
		next = append(next, m.waiting[0])
		q.waiting.Delete(m.waiting[0])
		q.called[m.waiting[0]] = name
		m.waiting = m.waiting[1:]
	}
	if m.busy == 0 {
		delete(q.members, name)
	}
	return next
}
