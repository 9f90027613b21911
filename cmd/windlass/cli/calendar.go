// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/windlass-dev/windlass/cmd/windlass/draft"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/policy/text"
)

func calendarCommand(o *options) *cobra.Command {
	var zone, from, until string
	convert := &cobra.Command{
		Use: "import <file.ics>", Short: "Convert an iCalendar file to the exclusions of a MaintenanceCalendar",
		Long: "import prints the events of an iCalendar file, or of standard input with -, as spec.exclusions of a MaintenanceCalendar.\n" +
			"Nothing is created. It names every event that it cannot convert, and then exits with code 2.",
		Example: "  windlass calendar import holidays.ics\n  windlass calendar import releases.ics --zone Europe/Berlin --until 2028-01-01",
		RunE: func(c *cobra.Command, args []string) error {
			if len(args) != 1 {
				return fmt.Errorf("specify one file: %s", c.UseLine())
			}
			scope, err := holidayScope(zone, from, until, o.Now())
			if err != nil {
				return err
			}
			data, err := (&input.ManifestReader{Stdin: c.InOrStdin()}).Bytes(args[0])
			if err != nil {
				return fmt.Errorf("%s: %w", args[0], err)
			}
			result, err := draft.ImportCalendar(data, scope)
			if err != nil {
				return fmt.Errorf("%s: %w", args[0], err)
			}
			warn(c.ErrOrStderr(), append(result.Notes, result.Failed...))
			if err := term.Print(c.OutOrStdout(), "yaml", result, nil); err != nil || len(result.Failed) == 0 {
				return err
			}
			return &findingError{text.Count(len(result.Failed), "event") + " could not be converted"}
		},
	}
	flags := convert.Flags()
	flags.StringVar(&zone, "zone", "", "The spec.timeZone of the calendar. Required for events that repeat at a time of day, or have no time zone")
	flags.StringVar(&from, "from", "", "Skip events that end before this date. Default: now")
	flags.StringVar(&until, "until", "", "Skip events that start on or after this date")
	command := &cobra.Command{Use: "calendar", Short: "Import holidays into a MaintenanceCalendar"}
	command.AddCommand(convert)
	return command
}

func holidayScope(zone, from, until string, now time.Time) (scope draft.ImportScope, err error) {
	location, err := time.LoadLocation(zone)
	if err != nil || zone == "Local" {
		return scope, fmt.Errorf("--zone %q is not a time zone; use a region such as Europe/Berlin, or UTC", zone)
	}
	if zone != "" {
		scope.Zone = location
	}
	var untilErr error
	scope.From, err = term.Instant("--from", from, location, now)
	scope.Until, untilErr = term.Instant("--until", until, location, time.Time{})
	return scope, errors.Join(err, untilErr)
}
