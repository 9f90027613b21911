// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// debounceInterval is how long events are collected before the screen is redrawn.
const debounceInterval = 100 * time.Millisecond

// WatchOptions configures the scope and output of Watch. Out is required.
type WatchOptions struct {
	// HubFlags select the hub in printed commands. It may be empty.
	HubFlags string
	// Namespace and Policy limit the watch. An empty value selects all.
	Namespace, Policy string
	// HubNamespace is Source.HubNamespace.
	HubNamespace string
	// Out receives the output. Text from objects is escaped.
	Out io.Writer
	// Terminal means that Out is a terminal, on which progress bars can be drawn.
	Terminal bool
	// UntilDone ends the watch when every rollout that is watched has ended, and prints the report then.
	UntilDone bool
	// Release lets UntilDone wait until the clusters run that version with its current values, or a later patch. It may be empty.
	Release string
	// Now returns the current time. It defaults to time.Now.
	Now func() time.Time
}

// EndedError reports that a watch ended with rollouts that did not succeed.
type EndedError struct {
	// Rollouts describes each rollout with its phase and reason.
	Rollouts []string
}

// Error lists the rollouts and their reasons.
func (e *EndedError) Error() string { return "did not succeed: " + strings.Join(e.Rollouts, "; ") }

// screen shows reports.
type screen interface {
	// line shows a change.
	line(Change) error
	// draw shows the latest report, if the screen supports redrawing.
	draw(Report)
	// close ends the drawing; nothing is written after it.
	close()
}

// Watch shows the hub's progress until the context is canceled or, with UntilDone, the rollouts finish. It fails
// immediately if the hub cannot be read or the policy does not exist (*UnknownPolicyError). With UntilDone it
// returns an *EndedError if a rollout did not succeed, and an *ExemptError if only deferred clusters lack Release. It
// reports a lost connection and reconnects.
func Watch(ctx context.Context, hub client.WithWatch, o WatchOptions) error {
	if o.Now == nil {
		o.Now = time.Now
	}
	if err := checkReadable(ctx, hub, o); err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	s := NewSource(hub, o.Namespace)
	s.HubNamespace = o.HubNamespace
	s.Start(ctx)
	defer s.Wait()
	defer cancel()
	last, err := follow(ctx, s, o)
	ended := errors.As(err, new(*EndedError)) || errors.As(err, new(*ExemptError))
	hasReport := o.UntilDone && !last.Time.IsZero() // After a timeout, it shows what the watch has waited for.
	if !ended && (err != nil || !hasReport) {
		return err
	}
	last.HubFlags = o.HubFlags
	if err := last.Text(term.Escaped{Writer: o.Out}, false); err != nil {
		return err
	}
	return err
}

// checkReadable reads everything once, so that a wrong name or a missing permission is an error at once.
func checkReadable(ctx context.Context, hub client.Reader, o WatchOptions) error {
	s, err := hubstate.Read(ctx, hub, hubstate.Scope{Namespace: o.Namespace, With: hubstate.Rollouts})
	if err != nil {
		return err
	}
	_, err = ReportOf(s, o.Policy, o.Now())
	if o.Release != "" {
		return cmp.Or(err, s.Err(model.KindCatalog), checkRelease(s, o))
	}
	return err
}

// follow shows reports until the context ends or, with UntilDone, the rollouts end. It returns the last report, also with an
// *EndedError.
func follow(ctx context.Context, s *Source, o WatchOptions) (Report, error) {
	var view screen = linePrinter{out: term.Escaped{Writer: o.Out}}
	if o.Terminal {
		view = newBars(o.Out)
	}
	defer view.close()
	var last Report
	// If writing fails, the next report fails, too.
	show := func(now WatchState) { _ = view.line(now.change(o.Now())) }
	for s.Next(ctx, show) {
		state := s.Snapshot(ctx)
		r, err := ReportOf(state, o.Policy, o.Now())
		if err != nil {
			return last, fmt.Errorf("the policy was deleted: %w", err)
		}
		for _, c := range Changes(last, r) {
			if err := view.line(c); err != nil {
				return last, err
			}
		}
		view.draw(r)
		last = r
		switch {
		case !o.UntilDone:
		case o.Release != "":
			if over, err := releaseResult(state, r, o); over {
				return r, err
			}
		case done(r) && !slices.ContainsFunc(r.Policies, func(p Policy) bool { return awaitsRollout(r, p) }):
			r.addFindings(pendingReleases(state, o))
			return r, endError(r)
		}
	}
	return last, nil
}

// done reports whether the hub has seen every policy as it is now, and the current rollouts have ended or are Halted
// with no cluster in progress or being retried.
func done(r Report) bool {
	for _, p := range r.Policies {
		halted := slices.ContainsFunc(p.Steps, func(s fleetv1.PolicyStep) bool { return s.Phase == fleetv1.RolloutHalted })
		if !p.Settled || p.Rollout == "" && (len(p.Steps) == 0 || p.Why != nil) || p.HasPendingStep() && !halted {
			return false
		}
	}
	for _, ro := range r.Rollouts {
		retrying := ro.Why != nil && ro.Why.Reason == policy.ReasonRetrying && ro.Why.Until != fleetv1.UntilAct
		if ro.Current && (!ro.IsOver() || ro.Upgrades.Active+ro.Upgrades.Proposed > 0 || retrying) {
			return false
		}
	}
	return len(r.Rollouts) > 0
}

// awaitsRollout reports whether a minor upgrade has not finished with its current rollout. While one of its patch policies is missing,
// its remaining clusters are unknown.
func awaitsRollout(r Report, p Policy) bool {
	hasStopped := slices.ContainsFunc(r.Rollouts, func(ro Rollout) bool {
		isFailure := ro.Phase != string(fleetv1.RolloutSucceeded) && ro.Phase != string(fleetv1.RolloutSuperseded)
		return ro.Namespace == p.Namespace && ro.Name == p.Rollout && isFailure
	})
	isInvalid := len(p.PatchedBy) > 0 && p.Why != nil && p.Why.Reason == policy.ReasonInvalid
	isUnfinished := p.Continues || isInvalid
	return isUnfinished && !hasStopped
}

// endError returns an error unless every current rollout succeeded.
func endError(r Report) error {
	var others []string
	for _, ro := range r.Rollouts {
		if !ro.Current || ro.Phase == string(fleetv1.RolloutSucceeded) {
			continue
		}
		line := "rollout " + ro.Name + " " + policy.Phrase(ro.Phase)
		if ro.Why != nil && ro.Why.Message != "" {
			line += ": " + text.WithTimes(ro.Why.Message, r.Time.UTC())
		} else {
			line += reasonSuffix(ro.Phase, ro.Why, r.Time.UTC())
		}
		others = append(others, term.Line(line))
	}
	if others == nil {
		return nil
	}
	return &EndedError{Rollouts: others}
}
