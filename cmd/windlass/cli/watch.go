// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/windlass-dev/windlass/cmd/internal/program"
	"github.com/windlass-dev/windlass/cmd/windlass/show"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/policy/text"
)

// watchCommand follows rollouts while they run.
func watchCommand(o *options) *cobra.Command {
	var untilDone, plain bool
	var hubNamespace, release string
	var timeout time.Duration
	command := &cobra.Command{
		Use:   "watch [policy]",
		Short: "Follow a rollout while it runs",
		Long: "watch shows progress bars on a terminal, and elsewhere a line when a cluster, a wave or a rollout changes its\n" +
			"state. It ends with Ctrl-C or after --timeout. With --until-done it ends when the rollouts end, prints the\n" +
			"report, and exits with code 2 if one did not succeed, or with code 1 if it is interrupted or times out.\n" +
			"A release that waits for minAge or for staging has no rollout yet: name it with --release. That waits\n" +
			"until the clusters run it, and exits with code 3 if only deferred ones remain.",
		Example: "  windlass watch production\n  windlass watch production --until-done | tee rollout.log",
		Args:    onePolicy, ValidArgsFunction: o.completePolicies,
		RunE: func(c *cobra.Command, args []string) error {
			if release != "" {
				var err error
				if release, err = term.ParseVersion("--release", release); err != nil {
					return err
				}
			}
			ctx, cancel, err := withTimeout(c.Context(), timeout)
			if err != nil {
				return err
			}
			defer cancel()
			hub, namespace, err := o.hub()
			if err != nil {
				return err
			}
			out, bars := terminal(c.OutOrStdout())
			waits := untilDone || release != ""
			err = show.Watch(ctx, hub, show.WatchOptions{
				Namespace: namespace, Policy: strings.Join(args, ""), Out: out, UntilDone: waits, Release: release,
				Terminal: bars && !plain, Now: o.Now, HubNamespace: hubNamespace, HubFlags: hubFlags(c),
			})
			if waits && errors.Is(cmp.Or(err, ctx.Err()), context.Canceled) { // A pipeline must not continue as if the release were installed.
				return unfinishedWatch(c.Context(), timeout)
			}
			return withAdvice(err)
		},
	}
	command.Flags().BoolVar(&untilDone, "until-done", false, "Exit when every watched rollout has ended or is Halted")
	command.Flags().BoolVar(&plain, "plain", false, "Print only the changes, even on a terminal")
	command.Flags().StringVar(&release, "release", "", "Exit when the clusters run this version with its current node images, or a later patch")
	command.Flags().Var(program.NewDurationFlag(&timeout, 0), "timeout", "End after this time, for example 4h. Default: never")
	hubNamespaceFlag(command.Flags(), &hubNamespace)
	return command
}

func withTimeout(parent context.Context, timeout time.Duration) (context.Context, context.CancelFunc, error) {
	if timeout < 0 {
		return nil, nil, fmt.Errorf("--timeout %s must be positive, for example 4h", text.Setting(timeout))
	}
	ctx, cancel := context.WithCancel(parent)
	if timeout > 0 {
		time.AfterFunc(timeout, cancel)
	}
	return ctx, cancel, nil
}

func unfinishedWatch(parent context.Context, timeout time.Duration) error {
	if parent.Err() != nil {
		return errors.New("interrupted before the rollouts had ended; they continue")
	}
	return fmt.Errorf("the rollouts have not ended within --timeout %s; they continue", text.Setting(timeout))
}
