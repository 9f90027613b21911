// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"errors"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/windlass-dev/windlass/cmd/internal/program"
	"github.com/windlass-dev/windlass/cmd/windlass/board"
	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
)

// simulateCommand runs a policy in virtual time.
func simulateCommand(now func() time.Time) *cobra.Command {
	s, serve, port := &forecast.SimulateCommand{}, false, 0
	command := &cobra.Command{
		Use:   "simulate -f policy.yaml -f inventory.yaml",
		Short: "Simulate a rollout day by day, with optional failures",
		Long: "simulate runs a RolloutPolicy in virtual time, with the same code as the hub, and prints what happens on which\n" +
			"day, which clusters wait and why, and when the rollout ends. It only reads files: the policy, and the output of\n" +
			"windlass inventory -o yaml or of kubectl get mc,wc,cal,fz,vc,checks,crepo -n fleet -o yaml. No cluster is read or changed.\n" +
			"To continue a running rollout, also export rollouts, clusterupgrades and approvals.",
		Example: "  windlass simulate -f policy.yaml -f inventory.yaml --from 2026-12-01 --approve\n" +
			"  windlass simulate -f fleet/ --events events.yaml --svg rollout.svg\n" +
			"  windlass simulate -f fleet/ --approve --board\n" +
			"  windlass simulate -f - -f inventory.yaml --approve --must-succeed < policy.yaml",
		Args: flagsOnly,
		RunE: func(c *cobra.Command, _ []string) error {
			attach(c, &s.CommonOptions)
			if serve {
				recording, zone, err := s.Record(c.OutOrStdout(), now())
				if err != nil {
					return err
				}
				return board.ServeSimulation(c.Context(), board.Options{Port: port, Out: c.OutOrStdout(), Zone: zone}, recording)
			}
			if c.Flags().Changed("port") {
				return errors.New("--port requires --board")
			}
			return s.Run(c.OutOrStdout(), now())
		},
	}
	flags := command.Flags()
	commonFlags(flags, &s.CommonOptions)
	flags.Var(singleValueFlag{&s.Events}, "events", "File with events to simulate: failures, approvals, unreachable management clusters")
	flags.StringVar(&s.Until, "until", "", "When the simulation stops at the latest. Default: one year after --from")
	flags.BoolVar(&s.Approve, "approve", false, "Approve every wave automatically")
	flags.Var(program.NewDurationFlag(&s.ReviewTime, 24*time.Hour), "review-time", "How long each proposal of a ClusterRepository with pushBranch awaits its merge")
	flags.StringVar(&s.SVG, "svg", "", "Also write the timeline as a picture to this file")
	flags.BoolVar(&s.MustSucceed, "must-succeed", false, "Exit with code 2 if a rollout is blocked or does not succeed, or a Check is missing")
	flags.BoolVar(&s.Log, "log", false, "Print every change before the summary")
	flags.BoolVar(&serve, "board", false, "Then show the simulation in a read-only dashboard, until Ctrl-C")
	flags.IntVar(&port, "port", defaultBoardPort, "Port of --board on this machine; 0 chooses a free one")
	return command
}

// attach gives plan or simulate the streams and the hub's flags of its command.
func attach(c *cobra.Command, to *forecast.CommonOptions) {
	to.Stdin, to.Warnings = c.InOrStdin(), c.ErrOrStderr()
	to.Progress, to.HubFlags = progressOn(c.ErrOrStderr()), textFlags(c)
}

// commonFlags adds the flags that plan and simulate share.
func commonFlags(flags *pflag.FlagSet, c *forecast.CommonOptions) {
	flags.StringSliceVarP(&c.Files, "filename", "f", nil, "File or directory with the policy and the inventory, or - for standard "+
		"input; can be repeated")
	flags.StringVar(&c.Policy, "policy", "", "Name of the policy, if the files contain several")
	flags.StringVar(&c.From, "from", "", "When the rollout starts: a date or a time, such as 2026-12-01 02:00. Default: now")
	flags.StringVar(&c.Zone, "zone", "UTC", "Time zone of the dates in flags and in the output")
	flags.StringVarP(&c.Output, "output", "o", "text", "Output format: text, json or yaml")
	hubNamespaceFlag(flags, &c.HubNamespace)
}

// hubNamespaceFlag adds the flag for the namespace whose Freezes apply to all namespaces.
func hubNamespaceFlag(flags *pflag.FlagSet, namespace *string) {
	flags.StringVar(namespace, "hub-namespace", "windlass-system", "Namespace of the hub itself, with its Lease and the Freezes for all namespaces")
}

// singleValueFlag is a string flag that rejects a second value instead of dropping the first.
type singleValueFlag struct{ value *string }

func (o singleValueFlag) String() string { return *o.value }
func (singleValueFlag) Type() string     { return "string" }

func (o singleValueFlag) Set(value string) error {
	if *o.value != "" {
		return errors.New("the flag can be set only once; join the files with --- between them")
	}
	*o.value = value
	return nil
}
