// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/windlass-dev/windlass/cmd/windlass/why"
)

func explainCommand(o *options) *cobra.Command {
	hubNamespace := ""
	command := &cobra.Command{
		Use: "explain <cluster>", Short: "Explain why a cluster is waiting",
		Long: "explain repeats the decision of the hub and prints each start condition with yes, no, or until when it is\n" +
			"not met. For a cluster that has started, it prints the progress or the result.\n" +
			"A cluster is named by its path, such as mgmt-a/shop/eu-1, or by a unique suffix.",
		Example: "  windlass explain eu-1\n  windlass explain mgmt-a/shop/eu-1",
		Args: func(c *cobra.Command, args []string) error {
			if len(args) != 1 {
				return fmt.Errorf("specify one cluster: %s", usage(c))
			}
			return nil
		},
		RunE: func(c *cobra.Command, args []string) error {
			hub, namespace, err := o.oneNamespace(c)
			if err != nil {
				return err
			}
			in := why.In{Namespace: namespace, HubNamespace: hubNamespace}
			found, err := why.Find(c.Context(), hub, in, args[0], o.now())
			if err != nil {
				return withAdvice(err)
			}
			found.HubFlags = hubFlags(c)
			return found.Text(c.OutOrStdout(), c.Root().CommandPath())
		},
	}
	hubNamespaceFlag(command.Flags(), &hubNamespace)
	return command
}
