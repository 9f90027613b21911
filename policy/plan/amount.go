// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"fmt"
	"strconv"
	"strings"
)

// Amount is a number of clusters, or a percentage of the planned clusters of a wave.
type Amount struct {
	// Value is a count, or a percentage from 0 to 100.
	Value int
	// Percent is true if Value is a percentage.
	Percent bool
	// Least is the lowest result of AtLeastOne in a wave that has twice as many clusters.
	Least int
}

// ParseAmount parses a count such as "2" or a percentage such as "25%".
func ParseAmount(text string) (Amount, error) {
	digits, percent := strings.CutSuffix(text, "%")
	value, err := strconv.Atoi(digits)
	if err != nil || strings.ContainsAny(digits, "+-") || percent && value > 100 {
		return Amount{}, fmt.Errorf("%q is neither a count such as 2 nor a percentage from 0%% to 100%%", text)
	}
	return Amount{Value: value, Percent: percent}, nil
}

// String returns the amount in the format that ParseAmount accepts.
func (a Amount) String() string {
	if a.Percent {
		return strconv.Itoa(a.Value) + "%"
	}
	return strconv.Itoa(a.Value)
}

// Of resolves the amount against the number of planned clusters in a wave. A percentage is rounded down.
func (a Amount) Of(planned int) int {
	if !a.Percent {
		return a.Value
	}
	return planned/100*a.Value + planned%100*a.Value/100
}

// AtLeastOne returns the amount as a number of clusters that is at least 1, so that a concurrency limit never blocks a wave. Least never
// starts more than half of a wave at once.
func (a Amount) AtLeastOne(planned int) int {
	return max(1, min(a.Least, planned/2), a.Of(planned))
}

// inRange reports whether the amount is a non-negative count, or a percentage between least and 100.
func (a Amount) inRange(least int) bool {
	if !a.Percent {
		return a.Value >= 0
	}
	return a.Value >= least && a.Value <= 100
}
