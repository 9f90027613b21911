// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/windlass-dev/windlass/cmd/windlass/draft"
)

// policyCommand has the commands for writing policies.
func policyCommand(o *options) *cobra.Command {
	command := &cobra.Command{Use: "policy", Short: "Generate a RolloutPolicy"}
	command.AddCommand(&cobra.Command{
		Use: "new [name]", Short: "Generate a starter policy for your clusters",
		Long: "new prints a RolloutPolicy with a comment for each field and with names that exist on this hub: one canary, then\n" +
			"the rest. Nothing is created. Review its plan, then apply it.",
		Example: "  windlass policy new > policy.yaml\n  windlass plan -f policy.yaml\n  kubectl apply -f policy.yaml",
		Args:    onePolicy,
		RunE: func(c *cobra.Command, args []string) error {
			_, namespace, err := o.oneNamespace(c)
			if err != nil {
				return err
			}
			objects, err := o.inventory(c.Context(), c.ErrOrStderr(), namespace, namespace)
			if err != nil {
				return err
			}
			text, err := draft.Policy(objects, namespace, strings.Join(args, ""), o.now())
			if err != nil {
				return err
			}
			_, err = io.WriteString(c.OutOrStdout(), text)
			return err
		},
	})
	return command
}
