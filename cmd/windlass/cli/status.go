// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/status"
)

// findingError means that a command ran successfully and found a problem.
type findingError struct{ found string }

func (e *findingError) Error() string { return e.found }

// statusCommand prints the report once.
func statusCommand(o *options) *cobra.Command {
	var output, hubNamespace string
	var failOn []string
	var all bool
	command := &cobra.Command{
		Use:   "status [policy]",
		Short: "Show the state of the fleet, or of one policy",
		Long: "status starts with broken clusters, Freezes and the required actions with their commands. It then sums up each\n" +
			"policy, and the clusters that do more than wait for their turn.\n" +
			"With a policy it lists every cluster and machine of its rollout.",
		Example: "  windlass status\n  windlass status production -o json\n  windlass status --fail-on=halted,unreachable",
		Args:    onePolicy, ValidArgsFunction: o.completePolicies,
		RunE: func(c *cobra.Command, args []string) error {
			troubles, err := parseTroubles(failOn)
			if err != nil {
				return err
			}
			r, err := o.report(c, strings.Join(args, ""), hubNamespace)
			if err != nil {
				return err
			}
			if err := term.Print(c.OutOrStdout(), output, r, func(w io.Writer) error { return r.Text(w, all) }); err != nil {
				return err
			}
			return troubleError(r, troubles)
		},
	}
	outputFlag(command, &output, "table")
	command.Flags().BoolVar(&all, "all", false, "List all rollouts, waits, warnings and clusters, with the names of their reasons; JSON and YAML always do")
	command.Flags().StringSliceVar(&failOn, "fail-on", nil,
		"Exit with code 2 if the report contains one of: halted, failed, skipped, stalled, unreachable; or if the hub is not running")
	hubNamespaceFlag(command.Flags(), &hubNamespace)
	return command
}

// report reads the hub and builds the report of a policy; an empty name means all.
func (o *options) report(c *cobra.Command, policy, hubNamespace string) (show.Report, error) {
	hub, namespace, err := o.hub()
	if err != nil {
		return show.Report{}, err
	}
	s, err := hubstate.Read(c.Context(), hub, hubstate.Scope{Namespace: namespace, HubNamespace: hubNamespace, With: hubstate.Rollouts | hubstate.Lease})
	if err != nil {
		return show.Report{}, withAdvice(err)
	}
	fleet := status.Of(s, o.Now())
	r, err := show.ReportFrom(fleet, policy)
	if err != nil {
		return r, err
	}
	r.HubFlags = hubFlags(c)
	r.AddNextUpgrades(fleet)
	return r, nil
}

func parseTroubles(texts []string) ([]show.Trouble, error) {
	var list []show.Trouble
	for _, text := range texts {
		t, err := show.ParseTrouble(text)
		if err != nil {
			return nil, fmt.Errorf("--fail-on: %w", err)
		}
		list = append(list, t)
	}
	return list, nil
}

// troubleError returns an error if the report contains a problem of one of the given kinds.
func troubleError(r show.Report, troubles []show.Trouble) error {
	var found []string
	for _, t := range troubles {
		for _, text := range r.Find(t) {
			found = append(found, term.Line(string(t)+": "+text))
		}
	}
	if found == nil {
		return nil
	}
	return &findingError{"--fail-on: " + strings.Join(found, "; ")}
}
