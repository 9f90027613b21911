// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"io"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// withCommonFlags returns a usage template that shows only the common connection flags, as kubectl does. All of them work.
func withCommonFlags(root *cobra.Command) string {
	root.InitDefaultHelpFlag()
	root.InitDefaultVersionFlag()
	common := pflag.NewFlagSet("", pflag.ContinueOnError)
	for _, name := range []string{"all-namespaces", "context", "help", "kubeconfig", "namespace", "version"} {
		common.AddFlag(root.Flag(name))
	}
	const (
		local = "{{.LocalFlags.FlagUsages | trimTrailingWhitespaces}}"
		more  = `  Run "{{.Root.CommandPath}} options" for all flags that select the hub and the namespace.`
	)
	return strings.NewReplacer(
		local, "{{if .HasParent}}"+local+"{{else}}"+common.FlagUsages()+"\n"+more+"{{end}}",
		"{{.InheritedFlags.FlagUsages | trimTrailingWhitespaces}}", more,
	).Replace(root.UsageTemplate())
}

func optionsCommand() *cobra.Command {
	return &cobra.Command{
		Use: "options", Short: "List the flags that all commands take", Example: "  windlass options", Args: flagsOnly,
		RunE: func(c *cobra.Command, _ []string) error {
			_, err := io.WriteString(c.OutOrStdout(), c.Root().PersistentFlags().FlagUsages())
			return err
		},
	}
}
