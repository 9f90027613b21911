// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package dryrun

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/board"
	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/cmd/windlass/format"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/replay"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// Simulation simulates a policy for an inventory.
type Simulation struct {
	Common
	// Events is a file with events; it may be empty.
	Events string
	// Until is when the simulation stops at the latest: a date or a time; empty means one year later.
	Until string
	// Approve gives every approval as soon as it is needed.
	Approve bool
	// SVG is a file for a picture of the timeline; it may be empty.
	SVG string
	// Log also prints every change.
	Log bool
	// MustSucceed returns an error if the rollout does not succeed.
	MustSucceed bool

	// recording receives the recorded simulation for the dashboard. It may be nil.
	recording *replay.Replay
}

// UnsuccessfulError is returned if MustSucceed is set and the rollout does not succeed.
type UnsuccessfulError struct{ Phase, Message string }

// Error implements the error interface.
func (e *UnsuccessfulError) Error() string {
	return "--must-succeed: the rollout ends " + e.Phase + ": " + e.Message
}

// Run simulates the rollout and prints the summary. now is the default of From.
func (s Simulation) Run(out io.Writer, now time.Time) error {
	if len(s.Files) == 0 {
		return errors.New("--filename is required, for example -f policy.yaml -f inventory.yaml")
	}
	from, zone, err := s.parse(now)
	if err != nil {
		return err
	}
	until, err := format.Instant("--until", s.Until, zone, time.Time{})
	if err != nil {
		return err
	}
	if !until.IsZero() && !until.After(from) {
		return fmt.Errorf("--until %s is not after --from %s", until.Format(time.RFC3339), from.Format(time.RFC3339))
	}
	objects, err := s.read()
	if err != nil {
		return err
	}
	in := simulate.Input{From: from, Until: until, Approved: s.Approve, Brief: !s.Log}
	if forecast.HasSteps(objects, s.Policy) {
		return s.runSeries(out, objects, in, zone)
	}
	r, err := s.forecast(objects, objects, from)
	if err != nil {
		return err
	}
	if s.Events != "" {
		if in.Events, err = r.ReadEvents(s.Events); err != nil {
			return err
		}
	}
	if s.recording == nil {
		return s.report(out, r, r.Simulate(in, zone), zone)
	}
	return s.report(out, r, r.Replay(objects, in, zone, s.recording), zone)
}

// Serve calls Run, and then shows the simulation in the dashboard until the context ends. Port 0 means any free one.
func (s Simulation) Serve(ctx context.Context, out io.Writer, now time.Time, port int) error {
	_, zone, err := s.parse(now)
	switch {
	case err != nil:
		return err
	case s.MustSucceed:
		return errors.New("--board and --must-succeed are mutually exclusive")
	case cmp.Or(s.Output, "text") != "text":
		return fmt.Errorf("--board and --output %s are mutually exclusive", s.Output)
	}
	s.recording = &replay.Replay{}
	if err := s.Run(out, now); err != nil {
		return err
	}
	if _, err := fmt.Fprintln(out); err != nil {
		return err
	}
	return board.ServeSimulation(ctx, board.Options{Port: port, Out: out, Zone: zone}, s.recording)
}

func (s Simulation) report(out io.Writer, r *forecast.Rollout, t *forecast.Simulation, zone *time.Location) error {
	s.progress("")
	if s.SVG != "" {
		if err := writeSVG(s.SVG, r, t); err != nil {
			return err
		}
	}
	if s.Log {
		if err := printLog(out, "", t, zone); err != nil {
			return err
		}
	}
	o := r.Summary(t)
	if err := format.Print(out, s.Output, o, func(out io.Writer) error { return o.Text(out, zone) }); err != nil {
		return err
	}
	switch {
	case !s.MustSucceed || o.Phase == string(fleetv1.RolloutSucceeded):
		return nil
	case o.EndedAt.IsZero():
		return &UnsuccessfulError{"unfinished", cmp.Or(o.Stopped, o.Message)}
	}
	return &UnsuccessfulError{o.Phase, o.Message}
}

func printLog(out io.Writer, prefix string, t *forecast.Simulation, zone *time.Location) error {
	for _, e := range t.Log {
		line := e.Text
		if e.Cluster != "" {
			line = e.Cluster + " " + line
		}
		if _, err := fmt.Fprintf(out, "%s  %s\n", e.At.In(zone).Format("2006-01-02 15:04"), format.Line(prefix+line)); err != nil {
			return err
		}
	}
	return nil
}

func writeSVG(name string, r *forecast.Rollout, t *forecast.Simulation) error {
	file, err := os.Create(name)
	if err != nil {
		return fmt.Errorf("--svg: %w", err)
	}
	return errors.Join(r.Chart(t).SVG(file), file.Close())
}
