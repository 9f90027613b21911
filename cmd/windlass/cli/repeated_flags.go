// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// repeatedFlags returns a warning for each flag that takes one value and was given several. Only its last one counts.
func repeatedFlags(c *cobra.Command, args []string) (warnings []string) {
	flags, values := pflag.NewFlagSet("", pflag.ContinueOnError), map[*pflag.Flag][]string{}
	flags.SetOutput(io.Discard)
	flags.AddFlagSet(c.Flags())
	_ = flags.ParseAll(args, func(f *pflag.Flag, value string) error { // The command has parsed them already.
		if !slices.Contains(values[f], value) {
			values[f] = append(values[f], value)
		}
		return nil
	})
	flags.VisitAll(func(f *pflag.Flag) {
		_, isList := f.Value.(pflag.SliceValue)
		if isList || f.Value.Type() == "stringToString" || len(values[f]) < 2 {
			return
		}
		warning := fmt.Sprintf("--%s takes one value, so only %q counts", f.Name, f.Value.String())
		if f.Name == "zone" && c.Flags().Lookup("window") != nil {
			warning += ". A calendar has one time zone; with --zone cluster, each cluster has its windows in its own"
		}
		warnings = append(warnings, warning)
	})
	return warnings
}
