// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"context"
	"sync"

	"github.com/windlass-dev/windlass/fleet/kube"
)

// maxWaiting is the length of one queue. Further messages are dropped; their events are not.
const maxWaiting = 1000

// queues handles the messages of each key in order, with a goroutine for as long as there are any.
type queues[K comparable] struct {
	handle func(context.Context, K, message)

	mu      sync.Mutex
	waiting map[K][]message
	// added is closed and replaced when a message is added to any queue.
	added chan struct{}
	// spawn starts the goroutine of a key; nil while the queues are not running.
	spawn func(K)
}

func newQueues[K comparable](handle func(context.Context, K, message)) *queues[K] {
	return &queues[K]{handle: handle, waiting: map[K][]message{}, added: make(chan struct{})}
}

// add enqueues a message, and returns false if the queue is full.
func (q *queues[K]) add(key K, m message) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	before, active := q.waiting[key]
	if len(before) == maxWaiting {
		return false
	}
	if q.waiting[key] = append(before, m); !active && q.spawn != nil {
		q.spawn(key)
	}
	close(q.added)
	q.added = make(chan struct{})
	return true
}

// start handles messages until ctx ends, and returns a function that waits for that.
func (q *queues[K]) start(ctx context.Context) (wait func()) {
	var running sync.WaitGroup
	q.mu.Lock()
	defer q.mu.Unlock()
	q.spawn = func(key K) {
		running.Go(func() {
			for m, found := q.next(key); found && ctx.Err() == nil; m, found = q.next(key) {
				kube.NotificationsComponent.Guard(m.text, func() { q.handle(ctx, key, m) }) // The key may contain a token.
			}
		})
	}
	for key := range q.waiting {
		q.spawn(key)
	}
	return func() {
		q.mu.Lock()
		q.spawn = nil
		q.mu.Unlock()
		running.Wait()
	}
}

// peek lets the handler of a key see its next message. Without one, it returns a channel that is closed when there may be one.
func (q *queues[K]) peek(key K) (*message, <-chan struct{}) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if all := q.waiting[key]; len(all) > 0 {
		return &all[0], nil
	}
	return nil, q.added
}

func (q *queues[K]) next(key K) (message, bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	all := q.waiting[key]
	if len(all) == 0 {
		delete(q.waiting, key)
		return message{}, false
	}
	q.waiting[key] = all[1:]
	return all[0], true
}
