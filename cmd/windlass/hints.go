// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"slices"

	"github.com/spf13/cobra"

	"github.com/windlass-dev/windlass/cmd/windlass/internal/hint"
)

// hubFlags returns the flags with which the user has selected the hub. Credentials are never printed.
func hubFlags(c *cobra.Command) string {
	return hint.Flags(c.Root().PersistentFlags(), "kubeconfig", "context", "server")
}

// namespaceHint is the namespace for a command that is printed without reading the kubeconfig.
func namespaceHint(c *cobra.Command) string {
	return cmp.Or(c.Flag("namespace").Value.String(), "<namespace>")
}

// completeHints adds the hub's flags to the commands in the output, unless that is data: objects, manifests or an audit record.
func completeHints(c *cobra.Command, _ []string) {
	output, _ := c.Flags().GetString("output") // not all commands have these flags
	file, _ := c.Flags().GetString("out")
	if slices.Contains([]string{"", "text", "table"}, output) && file == "" && !slices.Contains([]string{"new", "import", "report"}, c.Name()) {
		c.SetOut(hint.Writer{Out: c.OutOrStdout(), Flags: hubFlags(c)})
	}
}
