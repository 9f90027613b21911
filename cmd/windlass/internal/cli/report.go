// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"errors"

	"github.com/spf13/cobra"

	"github.com/windlass-dev/windlass/cmd/windlass/audit"
	"github.com/windlass-dev/windlass/cmd/windlass/format"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/hint"
)

// reportCommand prints the record of a rollout that has ended.
func reportCommand(o *options) *cobra.Command {
	output := ""
	command := &cobra.Command{
		Use:   "report <rollout>",
		Short: "Print the audit record of a rollout that has ended",
		Long: "report prints the record of a rollout: its approvals and actions, when each cluster was upgraded, and\n" +
			"any upgrade outside a maintenance window. It also works after the rollout and its policy were deleted.",
		Example: "  windlass report k8s-1-33-7c2f1\n  windlass report k8s-1-33-7c2f1 -o csv > clusters.csv",
		Args: func(c *cobra.Command, args []string) error {
			if len(args) != 1 {
				return errors.New("specify one rollout; " + hint.ForHub("kubectl get", hubFlags(c)) + " rolloutrecords -n " + namespaceHint(c) +
					" lists those that have ended")
			}
			return nil
		},
		ValidArgsFunction: o.completeRecords,
		RunE: func(c *cobra.Command, args []string) error {
			if err := format.Check(output, "text", "csv"); err != nil {
				return err
			}
			hub, namespace, err := o.hub()
			if err != nil {
				return err
			}
			if o.allNamespaces {
				return errors.New("a rollout is in one namespace: use --namespace instead of --all-namespaces")
			}
			r, err := audit.Load(c.Context(), hub, namespace, args[0])
			if err != nil {
				return withAdvice(err)
			}
			if output == "csv" {
				return r.CSV(c.OutOrStdout())
			}
			return format.Print(c.OutOrStdout(), output, r, r.Text)
		},
	}
	command.Flags().StringVarP(&output, "output", "o", "text", "Output format: text, json, yaml or csv")
	return command
}

// completeRecords returns the names of rollouts that have a record, for shell completion.
func (o *options) completeRecords(c *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	hub, namespace, err := o.hub()
	if err != nil {
		return nil, cobra.ShellCompDirectiveError
	}
	names, err := audit.Rollouts(c.Context(), hub, namespace, "")
	if err != nil {
		return nil, cobra.ShellCompDirectiveError
	}
	return names, cobra.ShellCompDirectiveNoFileComp
}
