// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"sort"
	"time"
)

// history holds successive values, oldest first.
type history[T any] []change[T]

type change[T any] struct {
	at    time.Time
	value T
}

// set adds a value. It replaces one of the same instant.
func (h *history[T]) set(at time.Time, value T) {
	if n := len(*h); n > 0 && !at.After((*h)[n-1].at) {
		(*h)[n-1].value = value
		return
	}
	*h = append(*h, change[T]{at, value})
}

// at returns the value at an instant, or the first one if the instant is earlier.
func (h *history[T]) at(instant time.Time) T {
	later := sort.Search(len(*h), func(i int) bool { return (*h)[i].at.After(instant) })
	return (*h)[max(0, later-1)].value
}

func (h *history[T]) last() *T { return &(*h)[len(*h)-1].value }
