// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package protocol

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"
)

// Plan holds the settings of an upgrade other than its target, as JSON under PlanKey on a node group. Omitted fields take
// their defaults.
type Plan struct {
	// ExpectedVersion is the minimum kubelet version within the same minor version. If it is empty, any version is accepted.
	ExpectedVersion string `json:"expectedVersion,omitempty"`
	// Timeout bounds one attempt, from the refresh to its end. Defaults to 30m.
	Timeout Duration `json:"timeout,omitzero"`
	// MaxAttempts bounds refreshes of one machine for one target. Defaults to 3.
	MaxAttempts int `json:"maxAttempts,omitzero"`
	// Backoff is the delay after the first failed attempt; it doubles with each further one. Defaults to 1m.
	Backoff Duration `json:"backoff,omitzero"`
	// MaxConcurrentMachines bounds the workers of this node group that are upgraded at once. Defaults to 1. A control plane is
	// always one at a time.
	MaxConcurrentMachines int `json:"maxConcurrentMachines,omitzero"`
	// AllowSingleControlPlane lets a control plane of one machine be upgraded, which makes it unavailable meanwhile.
	AllowSingleControlPlane bool `json:"allowSingleControlPlane,omitzero"`
	// Drain enables draining each node before its refresh.
	Drain *Drain `json:"drain,omitempty"`
	// ByRevision refreshes machines to the revisions of the Goal instead of to the channel, except across minor versions. An agent
	// that does not know the field refuses the plan, rather than install what the channel offers.
	ByRevision bool `json:"byRevision,omitzero"`
	// Only limits the request to some machines, whose names are separated by commas. It is done when those are verified.
	Only string `json:"only,omitempty"`
	// Hub is the ID of the hub whose engine executes the plan. If it is empty, the agent executes it.
	Hub string `json:"hub,omitempty"`
}

// Includes reports whether the request applies to a machine of its node group.
func (p Plan) Includes(machine string) bool {
	return p.Only == "" || slices.Contains(strings.Split(p.Only, ","), machine)
}

// Drain configures how a node is drained.
type Drain struct {
	// Timeout bounds the drain of one node, apart from its refresh. Defaults to 10m.
	Timeout Duration `json:"timeout,omitzero"`
}

// Defaults of a Plan.
const (
	DefaultTimeout      = 30 * time.Minute
	DefaultMaxAttempts  = 3
	DefaultBackoff      = time.Minute
	DefaultDrainTimeout = 10 * time.Minute
)

// WithDefaults fills absent fields.
func (p Plan) WithDefaults() Plan {
	if p.Timeout <= 0 {
		p.Timeout = Duration(DefaultTimeout)
	}
	if p.MaxAttempts <= 0 {
		p.MaxAttempts = DefaultMaxAttempts
	}
	if p.Backoff <= 0 {
		p.Backoff = Duration(DefaultBackoff)
	}
	p.MaxConcurrentMachines = max(p.MaxConcurrentMachines, 1)
	if p.Drain != nil && p.Drain.Timeout <= 0 {
		p.Drain = &Drain{Timeout: Duration(DefaultDrainTimeout)}
	}
	return p
}

// ParsePlan parses a plan and applies the defaults. An empty string is valid. Unknown fields are rejected, so that a
// misspelled limit is not ignored (invariant "No implicit widening").
func ParsePlan(text string) (Plan, error) {
	var p Plan
	if err := parse(PlanKey, text, &p); err != nil {
		return Plan{}, err
	}
	return p.WithDefaults(), nil
}

// Format encodes the plan as an annotation value.
func (p Plan) Format() string { return format(p) }

// Attempt records the progress of a machine's upgrade, as JSON under AttemptKey. It is written before a refresh is sent,
// so that a crash in between is visible and never leads to a second refresh.
type Attempt struct {
	// Target is the target of the refresh.
	Target string `json:"target"`
	// Count is the number of attempts so far, this one included.
	Count int `json:"count"`
	// NotBegun counts consecutive requests that are known to have had no effect on the machine. They do not count as attempts.
	NotBegun int `json:"notBegun,omitzero"`
	// From is the kubelet version before the first attempt.
	From string `json:"from,omitempty"`
	// SentAt is when this attempt's refresh was about to be sent, or zero before that.
	SentAt time.Time `json:"sentAt,omitzero"`
	// LastError is the error of the last failed attempt, from k8sd if it reported one, in at most 512 bytes.
	LastError string `json:"lastError,omitempty"`
	// FailedAt is when the last attempt failed.
	FailedAt time.Time `json:"failedAt,omitzero"`
	// Quarantined means that all attempts have failed. Only a new target or plan allows another (invariant "Bounded attempts").
	Quarantined bool `json:"quarantined,omitzero"`
}

// maxLastError limits the length of an external message in an annotation.
const maxLastError = 512

// ParseAttempt parses an attempt. An empty string yields the zero value.
func ParseAttempt(text string) (Attempt, error) {
	var a Attempt
	err := parse(AttemptKey, text, &a)
	return a, err
}

// Format encodes the attempt as an annotation value.
func (a Attempt) Format() string {
	a.LastError = truncate(a.LastError)
	return format(a)
}

// truncate shortens an external message to maxLastError bytes.
func truncate(text string) string {
	const ellipsis = "..."
	if len(text) <= maxLastError {
		return text
	}
	return strings.ToValidUTF8(text[:maxLastError-len(ellipsis)], "") + ellipsis
}

// FormatStartBefore formats a time for StartBeforeKey, in UTC and whole seconds.
func FormatStartBefore(t time.Time) string { return t.UTC().Format(time.RFC3339) }

// ParseStartBefore reads a StartBeforeKey annotation.
func ParseStartBefore(text string) (time.Time, error) {
	t, err := time.Parse(time.RFC3339, text)
	if err != nil {
		return time.Time{}, fmt.Errorf("%s %q: must be an RFC 3339 time, for example 2026-12-01T02:00:00Z", StartBeforeKey, text)
	}
	return t, nil
}

// Duration is a time.Duration that is encoded as a JSON string ("30m0s").
type Duration time.Duration

// MarshalText formats the duration like time.Duration.String.
func (d Duration) MarshalText() ([]byte, error) { return []byte(time.Duration(d).String()), nil }

// UnmarshalText accepts the syntax of time.ParseDuration, and rejects negative durations.
func (d *Duration) UnmarshalText(text []byte) error {
	v, err := time.ParseDuration(string(text))
	if err != nil || v < 0 {
		return fmt.Errorf("duration %q: must be, for example, 90s, 30m or 1h30m", text)
	}
	*d = Duration(v)
	return nil
}

func parse(key, text string, into any) error {
	if text == "" {
		return nil
	}
	d := json.NewDecoder(strings.NewReader(text))
	d.DisallowUnknownFields()
	if err := d.Decode(into); err != nil {
		return fmt.Errorf("annotation %s %q: %w", key, text, err)
	}
	if d.More() {
		return fmt.Errorf("annotation %s %q: text after the JSON object", key, text)
	}
	return nil
}

func format(v any) string {
	text, err := json.Marshal(v)
	if err != nil { // only a year after 9999 can fail to encode
		return "{}"
	}
	return string(text)
}
