// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"cmp"
	"slices"
	"time"
)

// This file has the searches that package slices lacks.

// First returns the first item that matches, or the zero value.
func First[T any](list []T, matches func(T) bool) (found T) {
	if i := slices.IndexFunc(list, matches); i >= 0 {
		return list[i]
	}
	return found
}

// Last returns the last item that matches.
func Last[T any](list []T, matches func(T) bool) (last T, found bool) {
	for _, item := range slices.Backward(list) {
		if matches(item) {
			return item, true
		}
	}
	return last, false
}

// Filter returns a new list of the items that match.
func Filter[T any](list []T, matches func(T) bool) (kept []T) {
	for _, item := range list {
		if matches(item) {
			kept = append(kept, item)
		}
	}
	return kept
}

// Greatest returns the item that follows all others, or the zero value.
func Greatest[T any](list []T, follows func(a, b T) bool) (greatest T) {
	for i, item := range list {
		if i == 0 || follows(item, greatest) {
			greatest = item
		}
	}
	return greatest
}

// Every reports whether all items match.
func Every[T any](list []T, matches func(T) bool) bool {
	return !slices.ContainsFunc(list, func(item T) bool { return !matches(item) })
}

// Distinct returns the different items in ascending order.
func Distinct[T cmp.Ordered](list []T) []T { return slices.Compact(slices.Sorted(slices.Values(list))) }

// NextAfter returns the earliest time that is after now, or zero.
func NextAfter(now time.Time, times ...time.Time) (next time.Time) {
	for _, at := range times {
		isEarliest := next.IsZero() || at.Before(next)
		if at.After(now) && isEarliest {
			next = at
		}
	}
	return next
}
