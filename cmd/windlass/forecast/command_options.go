// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"fmt"
	"io"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/fleet/model"
)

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
