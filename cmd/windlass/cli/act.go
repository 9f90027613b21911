// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/windlass-dev/windlass/cmd/internal/program"
	"github.com/windlass-dev/windlass/cmd/windlass/act"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// actionFunc runs a rollout control command with its positional arguments.
type actionFunc func(ctx context.Context, p *act.Commands, args []string) error

// withActionFlags adds the shared flags and the run function to a rollout control command. reason is an example for --reason.
func withActionFlags(o *options, command *cobra.Command, reason string, do actionFunc) *cobra.Command {
	var given act.Options
	flags := command.Flags()
	flags.StringVar(&given.Reason, "reason", "", fmt.Sprintf("Reason for the audit record. Required, for example %q", reason))
	flags.StringVar(&given.Reference, "reference", "", "Reference to an incident, change or commit")
	flags.StringVar(&given.DryRun, "dry-run", "none", "With \"server\", validate the request without persisting it")
	flags.StringVarP(&given.Output, "output", "o", "text", "With yaml or json print the object instead of creating it")
	flags.Var(program.NewDurationFlag(&given.Timeout, 30*time.Second), "timeout", "How long to wait for the result")
	command.RunE = func(c *cobra.Command, args []string) error {
		given.Digest, _ = flags.GetString("digest") // not all commands have it
		if err := given.Check(reason); err != nil {
			return err
		}
		hub, namespace, err := o.oneNamespace(c)
		if err != nil {
			return err
		}
		return withAdvice(do(c.Context(), &act.Commands{
			Options: given, Hub: hub, Namespace: namespace, Out: c.OutOrStdout(), Now: o.Now(), Suffix: o.Suffix(),
			Program: term.ForHub(c.Root().CommandPath(), o.hubFlags), HubFlags: o.hubFlags, Exact: o.exact,
		}, args))
	}
	return command
}

// actionCommands returns one command for each verb of a RolloutAction that takes a rollout.
func actionCommands(o *options) []*cobra.Command {
	var all []*cobra.Command
	for _, v := range []struct {
		verb                 fleetv1.Verb
		short, long, example string
	}{
		{
			fleetv1.VerbRetry, "Retry failed clusters",
			"Each cluster gets new attempts, in its wave or in catch-up. A halted rollout continues when\n" +
				"the remaining failures are within maxFailures.", "disk replaced",
		},
		{
			fleetv1.VerbSkip, "Skip clusters in a rollout",
			"The rollout no longer waits for them, and their failures no longer count.\n" +
				"A machine that is being upgraded finishes.", "in repair until May",
		},
		{
			fleetv1.VerbResume, "Continue a halted rollout",
			"Past failures, target moves and missed deadlines no longer halt it. It lifts no pause and no Freeze.",
			"the failure was a bad disk",
		},
		{
			fleetv1.VerbCancel, "Cancel a rollout",
			"No further machine starts. Machines that are being upgraded finish.", "wrong channel",
		},
		{
			fleetv1.VerbPromote, "End the soak of a wave now",
			"The next wave starts earlier. Approvals, calendars and freezes still apply.", "canaries checked, no alerts",
		},
		{
			fleetv1.VerbRestart, "Start a rollout of the same target again, after the last one has ended",
			"The hub makes a new plan, with canaries and approvals, for the clusters that are not at the target\n" +
				"or have not passed their checks.",
			"proxy repaired",
		},
		{
			fleetv1.VerbUpgradeNow, "Upgrade clusters next, regardless of their wave",
			"Limits, wave approvals, health checks and version rules still apply, and the canaries must have\n" +
				"succeeded. This requires the ClusterRole windlass-emergency.", "CVE-2026-1234",
		},
	} {
		all = append(all, actionCommand(o, v.verb, v.example, cobra.Command{Short: v.short, Long: v.short + ".\n" + v.long + neighbors(v.verb)}))
	}
	return all
}

func actionCommand(o *options, verb fleetv1.Verb, reason string, command cobra.Command) *cobra.Command {
	name, a := act.Command(verb), act.Action{Verb: verb}
	var ends expiryFlags
	about := ""
	command.Use, command.Args = name+" <rollout or policy>", oneRollout
	if act.AboutClusters(verb) {
		command.Use, command.Args, about = name+" [rollout or policy] <cluster>…", rolloutAndMoreArgs, " eu-1"
		command.Long += "\nThe rollout can be omitted if only one has yet to upgrade the first cluster."
	}
	command.Example = fmt.Sprintf("  windlass %s production%s --reason %q", name, about, reason)
	command.ValidArgsFunction = o.completePolicies
	switch verb {
	case fleetv1.VerbRetry:
		command.Example += fmt.Sprintf("\n  windlass retry production --failed --reason %q --reference INC4711", reason)
		command.Flags().BoolVar(&a.Failed, "failed", false, "All clusters that have failed")
	case fleetv1.VerbUpgradeNow:
		command.Example += "\n  windlass upgrade-now production eu-1 --for 4h --bypass calendar --reason " + strconv.Quote(reason)
		ends.flags(command.Flags(), "When it expires for clusters that have not started. Default: after 24h")
		command.Flags().StringSliceVar(&a.Bypass, "bypass", nil, "Restrictions to ignore: calendar, freeze, deferral, checks, health, obstacles")
	case fleetv1.VerbResume, fleetv1.VerbPromote:
		digestFlag(command.Flags())
	case fleetv1.VerbSkip, fleetv1.VerbCancel, fleetv1.VerbRestart, fleetv1.VerbRollback, fleetv1.VerbExpedite:
	}
	if verb == fleetv1.VerbPromote || verb == fleetv1.VerbSkip || verb == fleetv1.VerbUpgradeNow {
		command.Flags().BoolVar(&a.CountAsVerified, "count-as-verified", false, "Let the version count for follow.after although checks have not passed")
	}
	return withActionFlags(o, &command, reason, func(ctx context.Context, p *act.Commands, args []string) (err error) {
		a.Rollout, a.Clusters = args[0], args[1:]
		if a.Until, err = ends.from(p.Now); err != nil {
			return err
		}
		return p.Do(ctx, a)
	})
}

func rollbackCommand(o *options) *cobra.Command {
	const reason = "pods lose their volumes since the upgrade"
	command := &cobra.Command{
		Use: "rollback <cluster>", Short: "Undo the last upgrade of a cluster",
		Long: "rollback stops the upgrade of a cluster, and repairs it in a rollout of its own, with any policy:\n\n" +
			"  After a new image, the cluster returns to the previous one.\n" +
			"  After a new patch, its MachineDeployments return to the previous one, which replaces running\n" +
			"    Nodes. A control plane returns only if it has had no Node with the new patch. Both require\n" +
			"    register --rollback-patches.\n" +
			"  A cluster that cannot go back gets a correction, if you have published one for its version.\n\n" +
			"It waits for maintenance windows, Freezes, approvals and the policy's Jobs. If the release has\n" +
			"passed its canaries, other clusters still get it. To preview a rollback, use --dry-run=server.",
		Example: "  windlass rollback eu-1 --dry-run=server --reason preview\n" +
			"  windlass rollback eu-1 --reason " + strconv.Quote(reason) + " --reference INC4711",
		Args: oneCluster, ValidArgsFunction: o.completeClusters,
	}
	digestFlag(command.Flags())
	return withActionFlags(o, command, reason, func(ctx context.Context, p *act.Commands, args []string) error {
		return p.Do(ctx, act.Action{Verb: fleetv1.VerbRollback, Clusters: args})
	})
}

func approveCommand(o *options) *cobra.Command {
	var all bool
	command := &cobra.Command{
		Use: "approve <rollout or policy> [wave]…", Short: "Approve a wave of a rollout",
		Long: "approve shows the clusters, images and settings of each wave, and approves them as they are now. If the\n" +
			"plan changes so that it allows more, the approval becomes invalid. The default wave is the one waiting for approval.\n" +
			"To preview it, use --dry-run=server.",
		Example: "  windlass approve production --dry-run=server --reason preview\n" +
			"  windlass approve production rest --reason \"canaries checked, no alerts\"\n" +
			"  windlass approve minor-1-36 --all --reason \"staging works\"",
		ValidArgsFunction: o.completePolicies,
		Args: func(c *cobra.Command, args []string) error {
			switch {
			case len(args) == 0:
				return fmt.Errorf("specify a rollout or policy, and optionally its waves or --all: %s", usage(c))
			case all && len(args) > 1:
				return errors.New("--all and the names of waves are mutually exclusive")
			}
			return nil
		},
	}
	command.Flags().BoolVar(&all, "all", false, "All waves and rollbacks that need an approval and can still start a cluster")
	digestFlag(command.Flags())
	return withActionFlags(o, command, "canaries checked, no alerts", func(ctx context.Context, p *act.Commands, args []string) error {
		if len(args) == 1 && !all {
			return p.Approve(ctx, fleetv1.DecisionApproved, args[0], "")
		}
		return p.ApproveWaves(ctx, args[0], args[1:])
	})
}

func rejectCommand(o *options) *cobra.Command {
	command := &cobra.Command{
		Use: "reject <rollout or policy> [wave]", Short: "Reject a wave of a rollout",
		Long: "No cluster of the wave starts until you approve it, whatever is edited. Clusters in progress continue;\n" +
			"freeze stops them. The default wave is the one waiting for approval.",
		Example:           "  windlass reject production rest --reason \"alerts in eu-1 since the upgrade\"",
		ValidArgsFunction: o.completePolicies,
		Args: func(c *cobra.Command, args []string) error {
			if len(args) < 1 || len(args) > 2 {
				return fmt.Errorf("specify a rollout or policy, and at most one wave: %s", usage(c))
			}
			return nil
		},
	}
	digestFlag(command.Flags())
	return withActionFlags(o, command, "alerts in eu-1 since the upgrade", func(ctx context.Context, p *act.Commands, args []string) error {
		return p.Approve(ctx, fleetv1.DecisionRejected, args[0], strings.Join(args[1:], ""))
	})
}

func digestFlag(flags *pflag.FlagSet) {
	flags.String("digest", "", "Do nothing if the rollout has changed since --dry-run=server printed this digest")
}

func freezeCommand(o *options) *cobra.Command {
	var scope act.Scope
	var from string
	var ends expiryFlags
	command := &cobra.Command{
		Use: "freeze (--all | --policy p | --cluster c | --management-cluster m)", Short: "Stop upgrades now, or schedule a freeze",
		Long: "Machines that are being upgraded finish, and no other starts until the freeze ends.\n" +
			"The command returns when all affected clusters have stopped. After --timeout it lists the others and fails.\n" +
			"Without --until and --for it lasts until you run thaw. Times without a zone are in UTC.",
		Example: "  windlass freeze --all --reason \"nodes lose their disks after the upgrade\" --reference INC4711\n" +
			"  windlass freeze --cluster eu-1 --for 4h --reason \"data is being moved\"\n" +
			"  windlass freeze --management-cluster mgmt-a --from 2026-12-18T16:00 --until 2027-01-07 --reason holidays",
		Args: flagsOnly,
	}
	flags := command.Flags()
	flags.BoolVar(&scope.All, "all", false, "Every cluster")
	flags.StringSliceVar(&scope.Policies, "policy", nil, "The clusters of a policy; can be repeated")
	flags.StringSliceVar(&scope.Clusters, "cluster", nil, "One cluster; can be repeated")
	flags.StringSliceVar(&scope.ManagementClusters, "management-cluster", nil,
		"The clusters of a management cluster; can be repeated")
	flags.StringVar(&from, "from", "", "Start time. Default: now")
	ends.flags(flags, "End time. Default: none")
	const reason = "nodes lose their disks after the upgrade"
	return withActionFlags(o, command, reason, func(ctx context.Context, p *act.Commands, _ []string) error {
		begin, err := term.Instant("--from", from, time.UTC, time.Time{})
		if err != nil {
			return err
		}
		until, err := ends.from(policy.Later(begin, p.Now))
		if err != nil {
			return err
		}
		return p.Freeze(ctx, scope, begin, until)
	})
}

func thawCommand(o *options) *cobra.Command {
	return withActionFlags(o, &cobra.Command{
		Use: "thaw <freeze | cluster>", Short: "End a freeze now",
		Long: "The Freeze is kept, and records who ended it and why. Clusters continue unless something else stops them.\n" +
			"kubectl get freezes lists them. The name of a cluster ends the Freezes that cover only that cluster. For one that it\n" +
			"shares with others, and for a deferral by its owner, thaw changes nothing and prints the command that does.",
		Example: "  windlass thaw freeze-all-x7k2p --reason \"disks replaced\"\n  windlass thaw eu-1 --reason \"the launch is over\"",
		Args: func(c *cobra.Command, args []string) error {
			if len(args) != 1 {
				return fmt.Errorf("specify one Freeze or cluster: %s; %s lists the Freezes", usage(c), term.ForHub("kubectl get", hubFlags(c))+" freezes -n "+namespaceHint(c))
			}
			return nil
		},
	}, "disks replaced", func(ctx context.Context, p *act.Commands, args []string) error { return p.Thaw(ctx, args[0]) })
}

// expiryFlags holds the mutually exclusive flags --until and --for.
type expiryFlags struct {
	until string
	after time.Duration
}

func (e *expiryFlags) flags(flags *pflag.FlagSet, usage string) {
	flags.StringVar(&e.until, "until", "", usage)
	flags.Var(program.NewDurationFlag(&e.after, 0), "for", "Duration instead of --until, for example 4h")
}

// from returns the expiry for the given start time, or the zero time if neither flag is set.
func (e *expiryFlags) from(begin time.Time) (time.Time, error) {
	switch {
	case e.until != "" && e.after != 0:
		return time.Time{}, errors.New("--until and --for are mutually exclusive")
	case e.after < 0:
		return time.Time{}, fmt.Errorf("--for %s must be positive, for example 4h", text.Setting(e.after))
	case e.after > 0:
		return begin.Add(e.after), nil
	}
	at, err := term.Instant("--until", e.until, time.UTC, time.Time{})
	if err == nil && !at.IsZero() && !at.After(begin) {
		err = fmt.Errorf("--until %s is in the past", e.until)
	}
	return at, err
}
