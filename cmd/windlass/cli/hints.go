// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"slices"

	"github.com/spf13/cobra"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
)

// hubFlags returns the flags with which the user has selected the hub. Credentials are never printed.
func hubFlags(c *cobra.Command) string {
	return term.HubFlags(c.Root().PersistentFlags(), "kubeconfig", "context", "server")
}

// textFlags is like hubFlags, but returns "" for JSON and YAML output.
func textFlags(c *cobra.Command) string {
	if output, _ := c.Flags().GetString("output"); output == "json" || output == "yaml" { // not all commands have it
		return ""
	}
	return hubFlags(c)
}

// namespaceHint is the namespace for a command that is printed without reading the kubeconfig.
func namespaceHint(c *cobra.Command) string {
	return cmp.Or(c.Flag("namespace").Value.String(), "<namespace>")
}

// programName returns the name of the CLI followed by the flags that select the hub.
func programName(c *cobra.Command) string { return term.ForHub(c.Root().CommandPath(), hubFlags(c)) }

// usage is the synopsis of a subcommand for this hub.
func usage(c *cobra.Command) string {
	return term.ForHub(c.Parent().CommandPath(), hubFlags(c)) + " " + c.Use + " [flags]"
}

// flagsNote returns a note with the hub's flags for commands whose output can quote messages from the hub, which cannot
// include those flags.
func flagsNote(c *cobra.Command, failed, refused bool) string {
	quoting := []string{"doctor", "explain", "plan", "preflight", "register", "run", "status", "versions", "watch"}
	if failed {
		quoting = []string{"new", "register"}
	}
	if textFlags(c) == "" || !refused && !slices.Contains(quoting, c.Name()) {
		return ""
	}
	return "If a message quotes a command for the hub, add: " + hubFlags(c) + "\n"
}
