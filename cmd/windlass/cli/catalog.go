// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"io"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/act"
	"github.com/windlass-dev/windlass/cmd/windlass/draft"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
)

func versionCatalogCommand(o *options) *cobra.Command {
	var values []string
	var selector string
	var checkVersion bool
	add := withCatalogEdit(o, &cobra.Command{
		Use: "add <catalog> <version>", Short: "List a release in a VersionCatalog, and set its values",
		Long: "add sets the given values for the clusters that --selector matches, and keeps all other entries.\n" +
			"A cluster gets the first entry that matches it, so a new entry goes before more general ones.\n" +
			"It prints how many clusters each value applies to. If there are none, it warns and still succeeds.\n" +
			"Several pipelines can run it at the same time. A blocked release stays blocked, and running rollouts keep their values.",
		Example: "  windlass catalog add upstream v1.34.2 --value image=ubuntu-2404-20261201\n" +
			"  windlass catalog add upstream v1.34.2 --value image=ami-0a1b2c3d -l region=eu-west-1",
	}, func() (act.CatalogEdit, error) {
		edit, err := act.SetValues(values, selector)
		edit.CheckVersion = checkVersion
		return edit, err
	})
	add.Flags().BoolVar(&checkVersion, "check-version", false,
		"Refuse a value that does not name the version where the previous value names its own. Default: warn")
	add.Flags().StringArrayVar(&values, "value", nil, "A value as NAME=VALUE, which policies use as ${values.NAME}; can be repeated")
	add.Flags().StringVarP(&selector, "selector", "l", "", "Labels of the WorkloadClusters that get the values. Default: all clusters")
	var reason string
	block := withCatalogEdit(o, &cobra.Command{
		Use: "block <catalog> <version>", Short: "Block a release in a VersionCatalog",
		Long: "Policies no longer follow the release, and its rollouts halt. A version without a build blocks all its builds.\n" +
			"With --value, it blocks only the releases of the version that have this value, such as one node image.\n" +
			"It then prints how to publish the previous value again. No rollback replaces running Nodes with a blocked release.",
		Example: "  windlass catalog block upstream v1.34.2 --reason=\"breaks the CNI\"\n" +
			"  windlass catalog block upstream v1.34.2 --value image=ami-0a1b2c3d",
	}, func() (act.CatalogEdit, error) { return act.Block(values, reason) })
	block.Flags().StringVar(&reason, "reason", "", "Why it is blocked, for reports")
	block.Flags().StringArrayVar(&values, "value", nil, "A current or replaced value as NAME=VALUE; can be repeated. Default: the whole version")
	command := &cobra.Command{
		Use: "catalog", Short: "Add, block or unblock releases in a VersionCatalog",
		// Without these, a misspelled subcommand would succeed in a pipeline.
		Args: cobra.NoArgs, RunE: func(c *cobra.Command, _ []string) error { return c.Help() },
	}
	command.AddCommand(add, block, unblockCommand(o))
	return command
}

func unblockCommand(o *options) *cobra.Command {
	var values []string
	command := withCatalogEdit(o, &cobra.Command{
		Use: "unblock <catalog> <version>", Short: "Lift the block of a release in a VersionCatalog",
		Long: "Policies follow the release again, and clusters can be rolled back to it. The version stays listed in spec.versions.\n" +
			"Without --value, it lifts only the block of the whole version. Continue a halted rollout with windlass resume.",
		Example: "  windlass catalog unblock upstream v1.34.2\n" +
			"  windlass catalog unblock upstream v1.34.2 --value image=ami-0a1b2c3d",
	}, func() (act.CatalogEdit, error) { return act.Unblock(values) })
	command.Flags().StringArrayVar(&values, "value", nil, "A blocked value as NAME=VALUE; can be repeated. Default: the whole version")
	return command
}

// withCatalogEdit adds the arguments, --dry-run and the run function to a command that edits one release.
func withCatalogEdit(o *options, command *cobra.Command, parse func() (act.CatalogEdit, error)) *cobra.Command {
	dryRun := command.Flags().String("dry-run", "none", "With \"server\", validate the request without persisting it")
	command.Args = func(c *cobra.Command, args []string) error {
		switch selector := c.Flags().Lookup("selector"); {
		case len(args) != 2:
			return fmt.Errorf("specify a VersionCatalog and a version: %s", usage(c))
		case *dryRun != "none" && *dryRun != "server":
			return fmt.Errorf("--dry-run=%s is not supported; use --dry-run=server", *dryRun)
		case selector != nil && selector.Changed && selector.Value.String() == "": // an unset variable of a pipeline
			return fmt.Errorf("--%s is empty; omit it for all clusters, or write, for example, region=eu-west-1", selector.Name)
		}
		return nil
	}
	command.RunE = func(c *cobra.Command, args []string) error {
		edit, err := parse()
		if err != nil {
			return err
		}
		hub, namespace, err := o.oneNamespace(c)
		if err != nil {
			return err
		}
		release := act.CatalogRelease{Catalog: client.ObjectKey{Namespace: namespace, Name: args[0]}, Version: args[1]}
		result, err := release.Apply(c.Context(), hub, edit, *dryRun == "server")
		if err != nil {
			return withCatalogAdvice(err)
		}
		_, err = io.WriteString(c.OutOrStdout(), result.Report)
		for _, warning := range result.Warnings {
			c.PrintErr(term.Wrap(term.DefaultWidth, "", "  ", "Warning: "+term.Line(warning)))
		}
		c.PrintErr(draft.NoticeText(result.Notices, hubFlags(c)))
		return err
	}
	return command
}

// withCatalogAdvice adds the required role to an authorization error. The message of an admission policy already includes advice.
func withCatalogAdvice(err error) error {
	if !apierrors.IsForbidden(err) {
		return withAdvice(err)
	}
	if _, byAdmission := apierrors.StatusCause(err, ""); byAdmission { // Its cause has no type, and RBAC reports none.
		return err
	}
	return fmt.Errorf("%w; you need get and patch on this VersionCatalog, as in the ClusterRole windlass-editor or the Role of its pipeline", err)
}
