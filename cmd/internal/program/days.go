// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package program

import (
	"errors"
	"math"
	"strings"
	"time"
)

// This file reads durations that may have days, as Windlass prints them.

var errSyntax = errors.New("it is not a duration such as 90m, 36h, 14d or 2d12h")

// ParseDuration accepts what time.ParseDuration does, and a number of days before it. A day has 24 hours. The model.Duration of
// Prometheus would refuse 1.5h, which the flags of kubectl and of every other controller accept.
func ParseDuration(text string) (time.Duration, error) {
	count, rest, hasDays := strings.Cut(text, "d")
	if !hasDays {
		d, err := time.ParseDuration(text)
		if err != nil {
			return 0, errSyntax
		}
		return d, nil
	}
	hours, daysErr := time.ParseDuration(count + "h")
	remainder, restErr := time.ParseDuration("0s" + rest)
	if daysErr != nil || restErr != nil || strings.Trim(count, "0123456789.") != "" || hours > (math.MaxInt64-remainder)/24 {
		return 0, errSyntax
	}
	return 24*hours + remainder, nil
}

// DurationFlag is a duration for the packages flag and pflag.
type DurationFlag time.Duration

// NewDurationFlag sets a variable to its default, and returns it as a Flag.
func NewDurationFlag(variable *time.Duration, initial time.Duration) *DurationFlag {
	*variable = initial
	return (*DurationFlag)(variable)
}

// Set implements flag.Value.
func (f *DurationFlag) Set(text string) error {
	d, err := ParseDuration(text)
	*f = DurationFlag(d)
	return err
}

// String implements flag.Value. pflag omits a default of "0".
func (f *DurationFlag) String() string {
	if *f == 0 {
		return "0"
	}
	return time.Duration(*f).String()
}

// Type implements pflag.Value.
func (*DurationFlag) Type() string { return "duration" }
