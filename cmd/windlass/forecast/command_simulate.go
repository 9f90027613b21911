// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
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
	return s.report(out, o, zone)
}

// Record calls Run, and returns the simulation for the dashboard, with the time zone in which to show it.
func (s SimulateCommand) Record(out io.Writer, now time.Time) (*Replay, *time.Location, error) {
	switch {
	case s.MustSucceed:
		return nil, nil, errors.New("--board and --must-succeed are mutually exclusive")
	case !s.printsText():
		return nil, nil, fmt.Errorf("--board and --output %s are mutually exclusive", s.Output)
	}
	s.recording = &Replay{}
	if err := s.Run(out, now); err != nil {
		return nil, nil, err
	}
	_, err := fmt.Fprintln(out)
	return s.recording, s.recording.series.zone, err
}

func (s SimulateCommand) report(out io.Writer, o SeriesSummary, zone *time.Location) error {
	if s.SVG != "" {
		if err := os.WriteFile(s.SVG, o.SVG(zone), 0o666); err != nil { //nolint:gosec // The umask applies, as to any other output.
			return fmt.Errorf("--svg: %w", err)
		}
	}
	if s.Log {
		_, _ = io.WriteString(out, o.log(zone))
	}
	if err := s.printForecast(out, o, zone); err != nil {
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

// log returns a line for each change of each rollout.
func (o SeriesSummary) log(zone *time.Location) string {
	p := &printer{zone: zone}
	for _, step := range o.Steps {
		prefix := ""
		if len(o.Steps) > 1 || !o.oneVersion {
			prefix = step.Name + " " + step.Version + ": "
		}
		for _, e := range step.Result.Log {
			p.line("%s  %s", p.formatTime(e.At), term.Line(prefix+strings.TrimSpace(e.Cluster+" "+logText(e.Text, zone))))
		}
	}
	return p.b.String()
}

// logText formats the times of an entry, and omits the end of a wait if the entry has named that time before.
func logText(entry string, zone *time.Location) string {
	for word := range strings.FieldsSeq(entry) {
		if at, err := time.Parse(time.RFC3339, strings.TrimRight(word, ":;,)")); err == nil {
			entry = strings.TrimSuffix(entry, " (until "+text.Time(at.In(zone))+")")
		}
	}
	return text.WithTimes(entry, time.Time{}.In(zone)) // Seen from then, each time needs its day and its year.
}
