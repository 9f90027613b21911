// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package dryrun

import (
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/files"
	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/cmd/windlass/format"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/replay"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// series simulates a policy with several versions, and records the simulation unless recording is nil.
func (c Common) series(objects *files.Objects, in simulate.Input, events string, zone *time.Location, recording *replay.Replay) (o forecast.SeriesSummary, err error) {
	c.progress("Simulating")
	defer c.progress("")
	s, err := forecast.NewSeries(objects, c.Policy, c.HubNamespace, in.From)
	if err == nil && events != "" {
		in.Events, err = s.ReadEvents(events)
	}
	if err != nil {
		return o, err
	}
	s.HubFlags = c.HubFlags
	for _, catalog := range objects.Catalogs {
		if catalog.Spec.Source != "" && len(catalog.Status.Versions) == 0 && events == "" {
			c.warn("VersionCatalog "+catalog.Name+": ", []string{"its source is not read here; use the catalog of the hub, or list releases in spec.versions"})
		}
	}
	if recording == nil {
		return s.Simulate(in, zone)
	}
	return s.Replay(in, zone, recording)
}

func (c Common) printSeries(out io.Writer, o forecast.SeriesSummary, zone *time.Location) error {
	return format.Print(out, c.Output, o, func(out io.Writer) error { return o.Text(out, zone) })
}

func (s Simulation) runSeries(out io.Writer, objects *files.Objects, in simulate.Input, zone *time.Location) error {
	if s.SVG != "" {
		return errors.New("--svg draws one rollout, and the policy has several versions; omit it")
	}
	o, err := s.series(objects, in, s.Events, zone, s.recording)
	for i := 0; err == nil && s.Log && i < len(o.Steps); i++ {
		err = printLog(out, fmt.Sprintf("%s %s: ", o.Steps[i].Policy, o.Steps[i].Version), o.Steps[i].Result, zone)
	}
	if err == nil {
		err = s.printSeries(out, o, zone)
	}
	if step, found := o.Unsuccessful(); err == nil && found && s.MustSucceed {
		return &UnsuccessfulError{step.Phase, step.Version + ": " + step.Message}
	}
	return err
}
