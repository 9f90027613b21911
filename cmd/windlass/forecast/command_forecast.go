// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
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
	s.progress = func(done, total int) { c.progress(fmt.Sprintf("Simulating: %d of %d clusters", done, total)) }
	if r.stored != nil {
		c.progress("")
		_, _ = io.WriteString(r.edits, describeEdit(s, r.stored))
	}
	if r.events != "" {
		if r.in.Events, err = s.ReadEvents(r.events, r.zone); err != nil {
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
		if committed, err = s.addCommits(&o, r.repositories); err != nil {
			return o, err
		}
	}
	s.addFindings(&o, committed, c.HubFlags)
	return o, nil
}

// printForecast prints the result. For a policy with one version, programs get that of its first release, which lists any other rollouts.
func (c CommonOptions) printForecast(out io.Writer, o SeriesSummary, zone *time.Location) error {
	if c.printsText() || !o.oneVersion {
		return term.Print(out, c.Output, o, func(out io.Writer) error {
			_, err := io.WriteString(out, o.Text(zone))
			return err
		})
	}
	first := slices.IndexFunc(o.Steps, func(s StepSummary) bool { return s.RollbackOf == "" })
	step := o.Steps[first]
	step.overview().Others = slices.Concat(o.Steps[:first], o.Steps[first+1:])
	step.overview().Verdict = o.Verdict
	if step.Plan != nil {
		return term.Print(out, c.Output, step.Plan, nil)
	}
	return term.Print(out, c.Output, step.Simulation, nil)
}

// CommonOptions holds the options that plan and simulate share.
type CommonOptions struct {
	// Files are the files and directories with the policy and the inventory; "-" means Stdin.
	Files []string
	Stdin io.Reader
	// Warnings receives notes on deprecated fields and on input that has no effect. It may be nil.
	Warnings io.Writer
	// Progress, if set, receives the current step, and an empty text before anything is printed.
	Progress func(step string)
	// Policy is the name of the policy. It may be empty if there is only one.
	Policy string
	// From is when the rollout starts: a date or a time; empty means now.
	From string
	// Zone is the time zone of the dates in options and in the output.
	Zone string
	// Output is text (the default), json or yaml.
	Output string
	// HubNamespace is the namespace whose Freezes apply to all namespaces.
	HubNamespace string
	// HubFlags select the hub in printed commands. They may be empty.
	HubFlags string
}

// parse checks the options, and returns when the rollout starts and the time zone.
func (c CommonOptions) parse(now time.Time) (from time.Time, zone *time.Location, err error) {
	if err := term.CheckOutput(c.Output, "text"); err != nil {
		return from, nil, err
	}
	zone, err = time.LoadLocation(c.Zone)
	if err != nil || c.Zone == "" || c.Zone == "Local" {
		return from, nil, fmt.Errorf("--zone %q is not a time zone; use a region such as Europe/Berlin, or UTC", c.Zone)
	}
	from, err = term.Instant("--from", c.From, zone, now.UTC().Truncate(time.Second))
	return from, zone, err
}

func (c CommonOptions) progress(step string) {
	if c.Progress != nil {
		c.Progress(step)
	}
}

// read reads the files, and prints notes on skipped input and deprecated fields.
func (c CommonOptions) read() (*model.Snapshot, error) {
	c.progress("Reading files")
	objects, err := input.Read(c.Stdin, c.Files...)
	c.note("", objects.Notes)
	if err != nil {
		return nil, err
	}
	for _, p := range objects.Policies {
		c.note("RolloutPolicy "+p.Name+": ", p.Spec.Deprecations())
	}
	for _, mc := range objects.ManagementClusters {
		c.note("ManagementCluster "+mc.Name+": ", mc.Spec.Deprecations())
	}
	return objects, nil
}

func (c CommonOptions) note(prefix string, notes []string) {
	c.progress("")
	for _, note := range notes {
		if c.Warnings != nil {
			_, _ = fmt.Fprintf(c.Warnings, "Note: %s%s\n", prefix, term.Line(note))
		}
	}
}

func (c CommonOptions) printsText() bool { return cmp.Or(c.Output, "text") == "text" }
