// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"bytes"
	"context"
	"errors"
	"time"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/board"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
)

const defaultBoardPort = 8765

func boardCommand(o *options) *cobra.Command {
	port, hubNamespace := 0, ""
	var shared bool
	var sharing board.Sharing
	command := &cobra.Command{
		Use:   "board",
		Short: "Show the fleet in a browser",
		Long: "board serves a live dashboard of required actions, the fleet, rollouts, clusters and versions.\n" +
			"It runs until Ctrl-C, with the permissions of your kubeconfig. It listens only on localhost, and requires\n" +
			"the secret URL that it prints.\n\n" +
			"With --shared it is read-only and has no secret, for a port-forward or a proxy with a login. The chart value\n" +
			"dashboard.namespaces runs it like that in the hub's cluster.",
		Example: "  windlass board\n  windlass board --port 9000 --context hub-eu",
		Args:    flagsOnly,
		RunE: func(c *cobra.Command, _ []string) error {
			hub, namespace, err := o.hub()
			if err != nil {
				return err
			}
			local := o.Dependencies // Dialogs have the zone of the pages.
			local.Now = func() time.Time { return o.Now().Local() }
			options := board.Options{
				Hub: hub, Namespace: namespace, HubNamespace: hubNamespace, Port: port, Out: c.OutOrStdout(), Now: o.Now, Zone: time.Local,
				HubFlags: hubFlags(c),
				Run:      func(ctx context.Context, args []string) (string, error) { return local.runWithHub(ctx, hub, args) },
				Preview: func(ctx context.Context, args []string) (text string, exact []string, err error) {
					w := local
					w.exact = func(args []string) { exact = args }
					text, err = w.runWithHub(ctx, hub, args)
					return text, exact, err
				},
			}
			switch {
			case shared:
				return withAdvice(board.ServeShared(c.Context(), options, sharing))
			case c.Flags().Changed("address"), c.Flags().Changed("hosts"):
				return errors.New("--address and --hosts require --shared, since this dashboard acts with your permissions")
			case sharing.ProbeAddress != "":
				return errors.New("--health-probe-bind-address requires --shared")
			}
			return withAdvice(board.Serve(c.Context(), options))
		},
	}
	command.Flags().IntVar(&port, "port", defaultBoardPort, "Port on this machine; 0 chooses a free one")
	command.Flags().BoolVar(&shared, "shared", false, "Serve one namespace read-only, without a secret URL")
	command.Flags().StringVar(&sharing.Address, "address", "127.0.0.1", "IP address to listen on, with --shared. Whoever reaches it sees the namespace")
	command.Flags().StringSliceVar(&sharing.Hosts, "hosts", nil, "Host names to accept besides localhost, with --shared")
	command.Flags().StringVar(&sharing.ProbeAddress, "health-probe-bind-address", "", "Address of /healthz, such as :8766, with --shared. It serves no data")
	hubNamespaceFlag(command.Flags(), &hubNamespace)
	return command
}

// runWithHub runs another command with the given hub client and returns its output.
func (w Dependencies) runWithHub(ctx context.Context, hub client.WithWatch, args []string) (string, error) {
	w.hubClient = hub
	var out bytes.Buffer
	command := root("windlass", w)
	command.SetArgs(args)
	command.SetOut(term.Escaped{Writer: &out})
	command.SetErr(term.Escaped{Writer: &out})
	err := command.ExecuteContext(ctx)
	return out.String(), err
}
