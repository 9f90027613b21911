// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package period

import (
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/windlass-dev/windlass/cmd/internal/days"
	"github.com/windlass-dev/windlass/cmd/windlass/format"
)

// DefaultObjective applies unless a user sets another.
const DefaultObjective = "14d"

// Request has the flags or URL parameters of a report.
type Request struct{ Since, Objective, Policy, Selector, GroupBy string }

// Options is a valid Request at one time.
type Options struct {
	from, now       time.Time
	objective       time.Duration
	policy, groupBy string
	selector        labels.Selector
}

// Parse validates a request. Each error starts with the name of a flag, without its dashes.
func (r Request) Parse(now time.Time) (Options, error) {
	o := Options{now: now.UTC().Truncate(time.Second), policy: r.Policy, groupBy: r.GroupBy}
	length, err := days.Parse(r.Since)
	o.from = o.now.Add(-length)
	if err != nil {
		o.from, err = format.Instant("since", r.Since, time.UTC, o.now)
	}
	if err != nil || !o.from.Before(o.now) {
		return o, fmt.Errorf("since %q must be a duration or a past date, for example 30d or %s", r.Since, now.AddDate(0, -1, 0).Format(time.DateOnly))
	}
	if o.objective, err = days.Parse(r.Objective); err != nil || o.objective < time.Second {
		return o, fmt.Errorf("objective %q must be a positive duration, for example 14d or 36h", r.Objective)
	}
	if o.selector, err = labels.Parse(r.Selector); err != nil {
		return o, fmt.Errorf("selector %q must be a label selector, for example region=eu,tier!=test", r.Selector)
	}
	if r.GroupBy != "" && len(validation.IsQualifiedName(r.GroupBy)) > 0 {
		return o, fmt.Errorf("group-by %q must be the key of a label, for example region", r.GroupBy)
	}
	return o, nil
}
