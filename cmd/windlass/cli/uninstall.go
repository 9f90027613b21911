// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/client-go/discovery"

	"github.com/windlass-dev/windlass/cmd/internal/program"
	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
)

func uninstallCommand(o *options) *cobra.Command {
	var force bool
	var timeout time.Duration
	command := &cobra.Command{
		Use:   "uninstall",
		Short: "Remove the hub from the current context",
		Long: "uninstall removes the Helm release of the hub, and the finalizers that it has set, so that namespaces can be\n" +
			"deleted. It also completes a helm uninstall. The CRDs are kept, with all policies and records.",
		Args: flagsOnly,
		RunE: func(c *cobra.Command, _ []string) error {
			client, _, err := o.hub()
			if err != nil {
				return err
			}
			hub := setup.Installer{Getter: o.flags, Client: client, Timeout: timeout, Out: c.OutOrStdout(), Flags: hubFlags(c)}
			if err := hub.Uninstall(c.Context(), force); err != nil {
				return withSetupAdvice(err)
			}
			_, err = fmt.Fprint(c.OutOrStdout(), "The CRDs and namespaces are kept. To delete all policies and records, run:\n"+
				"  "+term.ForHub("kubectl delete crd", hubFlags(c))+" -l app.kubernetes.io/part-of=windlass\n")
			return err
		},
	}
	command.Flags().BoolVar(&force, "force", false, "Proceed even while clusters are being upgraded; windlass cleanup removes the "+
		"remaining annotations")
	command.Flags().Var(program.NewDurationFlag(&timeout, 5*time.Minute), "timeout", "How long to wait until the objects are deleted")
	return command
}

// cleanupCommand removes the leftovers of upgrades from a management cluster.
func cleanupCommand(o *options) *cobra.Command {
	var there memberFlags
	var dryRun bool
	var namespaces []string
	var hold, registration string
	command := &cobra.Command{
		Use:   "cleanup --member-context <context>",
		Short: "Remove the leftovers of upgrades, or a whole registration, from a management cluster",
		Long: "cleanup removes what interrupted upgrades have left in a management cluster. It needs no hub, and no hub may be\n" +
			"upgrading clusters there. Cluster API continues to replace the machines of a MachineDeployment whose hold is\n" +
			"removed, so try --dry-run first.\n" +
			"\n" +
			"It also names the registrations of the management cluster. If a hub is gone, --registration removes its\n" +
			"ServiceAccount, RBAC permissions, admission policies and agent.",
		Example: "  windlass cleanup --member-context mgmt-eu --dry-run\n  windlass cleanup --member-context mgmt-eu\n" +
			"  windlass cleanup --member-context mgmt-eu --registration fleet/mgmt-eu",
		Args: flagsOnly,
		RunE: func(c *cobra.Command, _ []string) error {
			config, err := there.config(*o.flags.KubeConfig)
			if err != nil {
				return err
			}
			if config == nil {
				return errors.New("--member-context is required: the context of your kubeconfig for the management cluster")
			}
			client, err := o.Connect(config)
			if err != nil {
				return err
			}
			if c.Flags().Changed("hold") {
				return setup.Cleaner{Client: client, DryRun: dryRun, Out: c.OutOrStdout()}.ReleaseHold(c.Context(), hold)
			}
			served, err := discovery.NewDiscoveryClientForConfig(config)
			if err != nil {
				return err
			}
			cleaner := setup.Cleaner{Client: client, Discovery: served, Namespaces: namespaces, DryRun: dryRun, Out: c.OutOrStdout()}
			cleaner.Command = programName(c) + " cleanup " + term.HubFlags(c.Flags(), "member-kubeconfig", "member-context")
			if c.Flags().Changed("registration") {
				return cleaner.RemoveRegistration(c.Context(), registration)
			}
			return cleaner.Run(c.Context())
		},
	}
	there.flags(command.Flags())
	command.Flags().StringSliceVar(&namespaces, "namespaces", nil, "The namespaces to clean, or '*'. Default: all, unless the management cluster has several registrations")
	command.Flags().StringVar(&hold, "hold", "", "Release only the hold on this `kind/namespace/name`, as windlass status prints it. The hub may be running")
	command.Flags().BoolVar(&dryRun, "dry-run", false, "Print what would be removed, and change nothing")
	command.Flags().StringVar(&registration, "registration", "", "Also remove the registration with this `namespace/name`, and clean only its namespaces")
	command.MarkFlagsMutuallyExclusive("hold", "namespaces", "registration")
	return command
}
