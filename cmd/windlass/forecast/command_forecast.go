// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// request describes one forecast.
type request struct {
	// objects are the input. fromFiles are those for which a note is printed if they have no effect.
	objects, fromFiles *model.Snapshot
	in                 simulate.Input
	zone               *time.Location
	// events is a file, and recording receives the simulation. Both are optional.
	events    string
	recording *Replay
	// repositories, if set, adds the commits to a plan.
	repositories ReadRepository
	// stored is the policy that the files would replace, or nil. edits receives what that changes.
	stored *fleetv1.RolloutPolicy
	edits  io.Writer
}

// forecast simulates all rollouts of the policy.
func (c CommonOptions) forecast(r request) (o SeriesSummary, err error) {
	c.progress("Planning")
	defer c.progress("")
	s, err := NewSeries(r.objects, c.Policy, c.HubNamespace, r.in.From)
	if err != nil {
		return o, err
	}
	defer func() { c.note("", s.Notes(r.fromFiles)) }()
	s.HubFlags = c.HubFlags
	s.Zone = r.zone
	s.Progress = func(done, total int) { c.progress(fmt.Sprintf("Simulating: %d of %d clusters", done, total)) }
	if r.stored != nil {
		c.progress("")
		_, _ = io.WriteString(r.edits, describeEdit(s, r.stored))
	}
	if r.events != "" {
		if r.in.Events, err = s.ReadEvents(r.events); err != nil {
			return o, err
		}
	}
	if r.recording != nil {
		o, err = s.Replay(r.in, r.zone, r.recording)
	} else {
		o, err = s.Simulate(r.in, r.zone)
	}
	if err != nil {
		o.Findings = s.refusals()
		return o, err
	}
	var committed map[string]findings.Committed
	if r.repositories != nil {
		committed, err = s.addCommits(&o, r.repositories)
	}
	if err == nil {
		s.addFindings(&o, committed)
	}
	return o, err
}

// printForecast prints the result. For a policy with one version, programs get that of its first release, which lists any other rollouts.
func (c CommonOptions) printForecast(out io.Writer, r request, o SeriesSummary) error {
	if hasSteps(r.objects, c.Policy) {
		return term.Print(out, c.Output, o, func(out io.Writer) error { return o.Text(out, r.zone) })
	}
	first := slices.IndexFunc(o.Steps, func(s StepSummary) bool { return s.RollbackOf == "" })
	step, others := o.Steps[first], slices.Concat(o.Steps[:first], o.Steps[first+1:])
	asText := func(out io.Writer) error { return step.Text(out, r.zone) }
	if len(others) > 0 {
		asText = func(out io.Writer) error { return o.Text(out, r.zone) }
	}
	if step.Plan != nil {
		step.Plan.Others = others
		step.Plan.Verdict = o.Verdict
		return term.Print(out, c.Output, step.Plan, asText)
	}
	step.Simulation.Others = others
	step.Simulation.Verdict = o.Verdict
	return term.Print(out, c.Output, step.Simulation, asText)
}
