// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"strings"

	"github.com/spf13/cobra"

	"github.com/windlass-dev/windlass/cmd/windlass/live"
)

// watchCommand follows rollouts while they run.
func watchCommand(o *options) *cobra.Command {
	var untilDone, plain bool
	var hubNamespace, release string
	command := &cobra.Command{
		Use:   "watch [policy]",
		Short: "Follow a rollout while it runs",
		Long: "watch shows progress bars on a terminal, and elsewhere the changes: time, cluster or wave, phase, reason.\n" +
			"It ends with Ctrl-C. With --until-done it ends when the rollouts end, prints the report, and exits with\n" +
			"code 2 if one did not succeed. A release that waits for minAge or for staging has no rollout yet: name it with --release.",
		Example: "  windlass watch production\n  windlass watch production --until-done | tee rollout.log",
		Args:    onePolicy, ValidArgsFunction: o.completePolicies,
		RunE: func(c *cobra.Command, args []string) error {
			hub, namespace, err := o.hub()
			if err != nil {
				return err
			}
			out, bars := terminal(c.OutOrStdout())
			return withAdvice(live.Watch(c.Context(), hub, live.Options{
				Namespace: namespace, Policy: strings.Join(args, ""), Out: out, UntilDone: untilDone || release != "", Release: release,
				Terminal: bars && !plain, Now: o.Now, HubNamespace: hubNamespace, HubFlags: hubFlags(c),
			}))
		},
	}
	command.Flags().BoolVar(&untilDone, "until-done", false, "Exit when every watched rollout has ended or is Halted")
	command.Flags().BoolVar(&plain, "plain", false, "Print only the changes, even on a terminal")
	command.Flags().StringVar(&release, "release", "", "Like --until-done, for this version with its current node images, or a later patch")
	hubNamespaceFlag(command.Flags(), &hubNamespace)
	return command
}
