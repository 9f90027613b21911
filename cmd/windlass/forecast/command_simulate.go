// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"errors"
	"fmt"
	"io"
	"os"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/policy/simulate"
	"github.com/windlass-dev/windlass/policy/text"
)

// SimulateCommand simulates a policy for an inventory.
type SimulateCommand struct {
	CommonOptions
	// Events is a file with events; it may be empty.
	Events string
	// Until is when the simulation stops at the latest: a date or a time; empty means one year later.
	Until string
	// Approve gives every approval as soon as it is needed.
	Approve bool
	// ReviewTime is how long each proposal awaits its merge.
	ReviewTime time.Duration
	// SVG is a file for a picture of the timeline; it may be empty.
	SVG string
	// Log also prints every change.
	Log bool
	// MustSucceed returns an error if the rollout does not succeed.
	MustSucceed bool

	// recording receives the recorded simulation for the dashboard. It may be nil.
	recording *Replay
}

// UnsuccessfulError is returned if MustSucceed is set and the rollout does not succeed.
type UnsuccessfulError struct{ Phase, Message string }

// Error implements the error interface.
func (e *UnsuccessfulError) Error() string {
	return "--must-succeed: the rollout ends " + e.Phase + ": " + e.Message
}

// Run simulates the rollout and prints the summary. now is the default of From.
func (s SimulateCommand) Run(out io.Writer, now time.Time) error {
	if len(s.Files) == 0 {
		return errors.New("--filename is required, for example -f policy.yaml -f inventory.yaml")
	}
	if s.ReviewTime < 0 {
		return fmt.Errorf("--review-time %s is negative; use a duration such as 4h, or 0 for immediate merges", s.ReviewTime)
	}
	from, zone, err := s.parse(now)
	if err != nil {
		return err
	}
	until, err := term.Instant("--until", s.Until, zone, time.Time{})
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
	in := simulate.Input{From: from, Until: until, Approved: s.Approve, ReviewTime: s.ReviewTime, Brief: true, FullLog: s.Log}
	r := request{objects: objects, fromFiles: objects, in: in, zone: zone, events: s.Events, recording: s.recording}
	o, err := s.forecast(r)
	if err != nil {
		return err
	}
	return s.report(out, r, o)
}

// Record calls Run, and returns the simulation for the dashboard, with the time zone in which to show it.
func (s SimulateCommand) Record(out io.Writer, now time.Time) (*Replay, *time.Location, error) {
	_, zone, err := s.parse(now)
	switch {
	case err != nil:
		return nil, nil, err
	case s.MustSucceed:
		return nil, nil, errors.New("--board and --must-succeed are mutually exclusive")
	case !s.printsText():
		return nil, nil, fmt.Errorf("--board and --output %s are mutually exclusive", s.Output)
	}
	s.recording = &Replay{}
	if err := s.Run(out, now); err != nil {
		return nil, nil, err
	}
	_, err = fmt.Fprintln(out)
	return s.recording, zone, err
}

func (s SimulateCommand) report(out io.Writer, r request, o SeriesSummary) error {
	if s.SVG != "" {
		if err := os.WriteFile(s.SVG, o.SVG(r.zone), 0o666); err != nil { //nolint:gosec // The umask applies, as to any other output.
			return fmt.Errorf("--svg: %w", err)
		}
	}
	for i := 0; s.Log && i < len(o.Steps); i++ {
		step, prefix := o.Steps[i], ""
		if len(o.Steps) > 1 || hasSteps(r.objects, s.Policy) {
			prefix = fmt.Sprintf("%s %s: ", step.Name, step.Version)
		}
		if err := printLog(out, prefix, step.Result, r.zone); err != nil {
			return err
		}
	}
	if err := s.printForecast(out, r, o); err != nil {
		return err
	}
	if s.printsText() {
		_, _ = io.WriteString(out, findingsText([]SeriesSummary{o}, s.HubFlags))
	}
	if phase, message := o.Failure(); s.MustSucceed && phase != "" {
		return &UnsuccessfulError{phase, message}
	}
	return nil
}

func printLog(out io.Writer, prefix string, t *Simulation, zone *time.Location) error {
	for _, e := range t.Log {
		line := e.Text
		if e.Cluster != "" {
			line = e.Cluster + " " + line
		}
		if _, err := fmt.Fprintf(out, "%s  %s\n", text.Time(e.At.In(zone)), term.Line(prefix+line)); err != nil {
			return err
		}
	}
	return nil
}
