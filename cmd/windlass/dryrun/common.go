// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package dryrun

import (
	"fmt"
	"io"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/files"
	"github.com/windlass-dev/windlass/cmd/windlass/format"
)

// Common are the options that plan and simulate share.
type Common struct {
	// Files and folders with the policy and the inventory; "-" means Stdin.
	Files []string
	Stdin io.Reader
	// Warnings receives a note for each deprecated field. It may be nil.
	Warnings io.Writer
	// Policy by name; empty: the only one.
	Policy string
	// From is when the rollout starts: a date or a time; empty means now.
	From string
	// Zone is the time zone of the dates in options and in the output.
	Zone string
	// Output is text, json or yaml; empty: text.
	Output string
	// HubNamespace is the namespace whose Freezes apply to all namespaces.
	HubNamespace string
}

// parse checks the options, and returns when the rollout starts and the time zone.
func (c Common) parse(now time.Time) (from time.Time, zone *time.Location, err error) {
	if err := format.Check(c.Output, "text"); err != nil {
		return from, nil, err
	}
	zone, err = time.LoadLocation(c.Zone)
	if err != nil || c.Zone == "" || c.Zone == "Local" {
		return from, nil, fmt.Errorf("--zone %q is not a time zone; use a region such as Europe/Berlin, or UTC", c.Zone)
	}
	from, err = format.Instant("--from", c.From, zone, now.UTC().Truncate(time.Second))
	return from, zone, err
}

// warn prints the notes on deprecated fields.
func (c Common) warn(objects *files.Objects) {
	note := func(kind, name string, notes []string) {
		for _, text := range notes {
			if c.Warnings != nil {
				_, _ = fmt.Fprintf(c.Warnings, "Warning: %s %s: %s\n", kind, name, text)
			}
		}
	}
	for _, p := range objects.Policies {
		note("RolloutPolicy", p.Name, p.Spec.Deprecations())
	}
	for _, mc := range objects.Members {
		note("ManagementCluster", mc.Name, mc.Spec.Deprecations())
	}
}
