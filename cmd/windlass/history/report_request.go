// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"fmt"
	"regexp"
	"time"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/windlass-dev/windlass/cmd/internal/program"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/policy"
)

// DefaultObjective applies unless a user sets another.
const DefaultObjective = "14d"

// Request has the flags or URL parameters of a report.
type Request struct{ Since, Until, Period, Objective, Policy, Selector, GroupBy string }

// Options is a valid Request at one time.
type Options struct {
	from, to, now time.Time
	// zone is that of all times in the result.
	zone            *time.Location
	objective       time.Duration
	policy, groupBy string
	selector        labels.Selector
}

// Parse validates a request, whose days are in the zone of now. Each error starts with the name of a flag, without its dashes.
func (r Request) Parse(now time.Time) (Options, error) {
	o := Options{now: now.Truncate(time.Second), policy: r.Policy, groupBy: r.GroupBy}
	err := r.parsePeriod(&o)
	if err != nil {
		return o, err
	}
	if o.objective, err = program.ParseDuration(r.Objective); err != nil || o.objective < time.Second {
		return o, fmt.Errorf("objective %q must be a positive duration, for example 14d or 36h", r.Objective)
	}
	if err := r.parseSelector(&o); err != nil {
		return o, err
	}
	if r.GroupBy != "" && len(validation.IsQualifiedName(r.GroupBy)) > 0 {
		return o, fmt.Errorf("group-by %q must be the key of a label, for example region", r.GroupBy)
	}
	return o, nil
}

func (r Request) parseSelector(o *Options) (err error) {
	if o.selector, err = labels.Parse(r.Selector); err != nil {
		return fmt.Errorf("selector %q must be a label selector, for example region=eu,tier!=test", r.Selector)
	}
	return nil
}

var quarter = regexp.MustCompile(`^(\d{4})-?[Qq]([1-4])$`)

// parsePeriod sets the start and the end. A period that is not over ends now.
func (r Request) parsePeriod(o *Options) (err error) {
	if r.Period != "" {
		return r.parseMonths(o)
	}
	if o.to, err = term.Instant("until", r.Until, o.now.Location(), o.now); err != nil {
		return err
	}
	o.to = policy.Earlier(o.to, o.now)
	length, err := program.ParseDuration(r.Since)
	if o.from = o.to.Add(-length); err != nil {
		o.from, err = term.Instant("since", r.Since, o.now.Location(), o.now)
	}
	if err != nil || !o.from.Before(o.now) {
		return fmt.Errorf("since %q must be a duration or a past date, for example 30d or %s", r.Since, o.now.AddDate(0, -1, 0).Format(time.DateOnly))
	}
	if !o.from.Before(o.to) {
		return fmt.Errorf("until %q must be after the start of the period, for example %s", r.Until, o.from.AddDate(0, 1, 0).Format(time.DateOnly))
	}
	return nil
}

func (r Request) parseMonths(o *Options) (err error) {
	first, months := r.Period, 1
	if q := quarter.FindStringSubmatch(r.Period); q != nil {
		first, months = fmt.Sprintf("%s-%d", q[1], 3*(q[2][0]-'1')+1), 3
	}
	if o.from, err = time.ParseInLocation("2006-1", first, o.now.Location()); err != nil || !o.from.Before(o.now) {
		return fmt.Errorf("period %q must be a month or a quarter that has started, for example %d-12 or %[2]d-Q4", r.Period, o.now.Year()-1)
	}
	o.to = policy.Earlier(o.from.AddDate(0, months, 0), o.now)
	return nil
}

// isPast reports whether the period has ended before now.
func (o Options) isPast() bool { return o.to.Before(o.now) }
