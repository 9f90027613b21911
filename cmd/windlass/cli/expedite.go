// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/windlass-dev/windlass/cmd/internal/program"
	"github.com/windlass-dev/windlass/cmd/windlass/act"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

func expediteCommand(o *options) *cobra.Command {
	const reason, defaultDuration = "CVE-2026-1234", 48 * time.Hour
	var r act.ExpediteRequest
	var ends expiryFlags
	command := &cobra.Command{
		Use: "expedite <version>…", Short: "Take an urgent patch through the fleet now",
		Long: "expedite waives minAge and shortens the soaks for some patch releases, until it expires. An older patch rollout\n" +
			"finishes its clusters in progress, and is then superseded. Staging, canaries, waves, checks, limits, approvals,\n" +
			"Freezes and deferrals still apply. It prints when the clusters will have the fix, and which will not.\n" +
			"Also name the release of the next minor version that has the fix: a minor upgrade waits for it, and pauses without one.\n" +
			"The hub first reads the sources of its catalogs, also with --dry-run=server. This requires the ClusterRole\n" +
			"windlass-emergency.",
		Example: "  windlass expedite v1.35.9 v1.36.5 --dry-run=server --reason preview\n" +
			"  windlass expedite v1.35.9 v1.36.5 --soak 1h --bypass calendar --reason " + reason + " --reference INC4711",
		Args: func(c *cobra.Command, args []string) error {
			if len(args) == 0 {
				return fmt.Errorf("specify a release for each minor version, such as v1.36.5: %s", usage(c))
			}
			return nil
		},
	}
	flags := command.Flags()
	ends.flags(flags, "When it expires, at most 72h from now. Default: after 48h")
	flags.Var(program.NewDurationFlag(&r.Soak, 30*time.Minute), "soak", "Longest soak of the canaries and of each wave")
	flags.StringSliceVar(&r.Bypass, "bypass", nil, "With calendar, also upgrade outside maintenance windows")
	flags.StringSliceVar(&r.Policies, "policy", nil, "Only in this policy; can be repeated. Default: all")
	hubNamespaceFlag(flags, &r.HubNamespace)
	return withActionFlags(o, command, reason, func(ctx context.Context, p *act.Commands, args []string) error {
		until, err := ends.from(p.Now)
		if err != nil {
			return err
		}
		if r.Versions, err = term.ParseVersions("the release", args...); err != nil {
			return err
		}
		r.Until = cmp.Or(until, p.Now.Add(defaultDuration))
		return p.Expedite(ctx, r, func() (*model.Snapshot, error) {
			return o.inventory(ctx, command.ErrOrStderr(), p.Namespace, r.HubNamespace, hubstate.Rollouts)
		})
	})
}
