// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"cmp"
	"container/heap"
	"time"
)

// queue holds future actions by time, and for the same time in the order in which they were added.
type queue struct {
	items []item
	count int
}

type item struct {
	at    time.Time
	order int
	run   func()
}

// schedule adds an action.
func (q *queue) schedule(at time.Time, run func()) {
	q.count++
	q.items = append(q.items, item{at, q.count, run})
	heap.Fix(q, len(q.items)-1) // heap.Push would allocate.
}

// next returns the time of the next action. It returns false if there is none.
func (q *queue) next() (time.Time, bool) {
	if len(q.items) == 0 {
		return time.Time{}, false
	}
	return q.items[0].at, true
}

// run runs all actions that are due.
func (q *queue) run(now time.Time) {
	for len(q.items) > 0 && !q.items[0].at.After(now) {
		due := q.items[0]
		heap.Pop(q)
		due.run()
	}
}

// Len, Less, Swap, Push and Pop implement heap.Interface.
func (q *queue) Len() int { return len(q.items) }

func (q *queue) Less(i, j int) bool {
	return cmp.Or(q.items[i].at.Compare(q.items[j].at), q.items[i].order-q.items[j].order) < 0
}

func (q *queue) Swap(i, j int) { q.items[i], q.items[j] = q.items[j], q.items[i] }

func (q *queue) Push(x any) {
	due, _ := x.(item)
	q.items = append(q.items, due)
}

// Pop returns nil, because returning the item would allocate a copy of it.
func (q *queue) Pop() any {
	q.items[len(q.items)-1] = item{}
	q.items = q.items[:len(q.items)-1]
	return nil
}
