// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package lists has the searches that package slices lacks.
package lists

import "slices"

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
