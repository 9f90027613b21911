// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"errors"
	"fmt"
	"io"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
)

const hubIDUsage = "The `ID` of a hub that runs without its Deployment. Default: that in the Deployment"

// backupOptions has the flags that backup and restore share.
type backupOptions struct {
	*options

	hubID string
}

func (o *backupOptions) backup() *cobra.Command {
	var overwrite bool
	command := &cobra.Command{
		Use:   "backup <file>",
		Short: "Save the hub's objects, history and credentials in a file",
		Long: "backup saves the policies, catalogs, registrations and records of all namespaces, with the Secrets that they use.\n" +
			"The file holds credentials and is not encrypted, so only its owner may read it. With - it goes to standard output.",
		Example: "  windlass backup hub.json\n  windlass backup - | gpg --encrypt -r ops@example.com > hub.json.gpg",
		Args:    oneBackupFile,
		RunE: func(c *cobra.Command, args []string) error {
			out, isTerminal := terminal(c.OutOrStdout())
			if args[0] == "-" && isTerminal {
				return errors.New("a backup holds credentials, so it is not printed on a terminal; name a file, or use a pipe")
			}
			hub, id, err := o.wholeHub(c)
			if err != nil {
				return err
			}
			archive, warnings, err := setup.TakeBackup(c.Context(), hub, id, o.Now())
			if err != nil {
				return withAdminAdvice(err)
			}
			warn(c.ErrOrStderr(), warnings)
			where, messages := args[0], c.OutOrStdout()
			if where == "-" {
				where, messages = "standard output", c.ErrOrStderr()
				err = archive.Encode(out)
			} else {
				err = archive.WriteFile(where, overwrite)
			}
			if err == nil {
				_, err = io.WriteString(messages, archive.Summary(where))
			}
			return err
		},
	}
	command.Flags().BoolVar(&overwrite, "overwrite", false, "Replace the file if it is an earlier backup of this hub")
	command.Flags().StringVar(&o.hubID, "hub-id", "", hubIDUsage)
	return command
}

func (o *backupOptions) restore() *cobra.Command {
	var dryRun bool
	command := &cobra.Command{
		Use:   "restore <file>",
		Short: "Restore a backup on a new hub, under a Freeze",
		Long: "restore creates the objects of a backup on a hub that windlass init has installed with the same hubID. Stop the old\n" +
			"hub first: two hubs with one ID undo each other's work. With - it reads standard input.\n" +
			"\n" +
			"It overwrites nothing, and can be repeated. No upgrade starts until you lift its Freeze. Skips, rejections, halts\n" +
			"and cancellations outlast that, and it prints the command that ends each.",
		Example: "  windlass restore hub.json --dry-run\n  windlass restore hub.json",
		Args:    oneBackupFile,
		RunE: func(c *cobra.Command, args []string) error {
			archive, err := readBackup(c.InOrStdin(), args[0])
			if err != nil {
				return err
			}
			hub, id, err := o.wholeHub(c)
			if err != nil {
				return err
			}
			plan, err := setup.PrepareRestore(c.Context(), hub, id, archive, o.Now())
			if err != nil {
				return withAdminAdvice(err)
			}
			if !dryRun {
				if err := plan.Apply(c.Context(), hub); err != nil {
					return fmt.Errorf("%w\nThe restore is incomplete. Run the same command again to continue it", withAdminAdvice(err))
				}
			}
			printer := setup.RestorePrinter{Program: c.Root().CommandPath(), HubFlags: hubFlags(c), Now: o.Now(), DryRun: dryRun}
			_, err = io.WriteString(c.OutOrStdout(), printer.Text(plan))
			return err
		},
	}
	command.Flags().BoolVar(&dryRun, "dry-run", false, "Check the file and print what would be restored, and change nothing")
	command.Flags().StringVar(&o.hubID, "hub-id", "", hubIDUsage)
	return command
}

func oneBackupFile(c *cobra.Command, args []string) error {
	if len(args) != 1 || args[0] == "" {
		return fmt.Errorf("one file is required, for example: %s hub.json", c.CommandPath())
	}
	return nil
}

func readBackup(stdin io.Reader, path string) (*setup.Archive, error) {
	if path != "-" {
		return setup.ReadBackup(path)
	}
	archive, err := setup.DecodeBackup(stdin)
	if err != nil {
		return nil, fmt.Errorf("reading standard input: %w", err)
	}
	return archive, nil
}

// wholeHub returns a client for a command that covers all namespaces, and the ID of the hub.
func (o *backupOptions) wholeHub(c *cobra.Command) (hub client.Client, id string, err error) {
	if c.Flags().Changed("namespace") {
		return nil, "", fmt.Errorf("%s covers all namespaces; omit --namespace", c.CommandPath())
	}
	o.flags.WrapConfigFn = func(config *rest.Config) *rest.Config {
		config.QPS = -1 // The requests are sequential, and years of records would take an hour at the default rate.
		return config
	}
	if hub, _, err = o.hub(); err != nil {
		return nil, "", err
	}
	id, err = setup.HubID(c.Context(), hub, o.hubID)
	return hub, id, withAdminAdvice(err)
}

// withAdminAdvice is withAdvice for commands that no role of Windlass allows.
func withAdminAdvice(err error) error {
	if apierrors.IsForbidden(err) {
		return fmt.Errorf("%w; this command needs an administrator of the hub, as with the ClusterRole cluster-admin", err)
	}
	return withAdvice(err)
}
