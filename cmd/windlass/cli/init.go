// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"bytes"
	"cmp"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"helm.sh/helm/v4/pkg/chart/v2/loader"
	"helm.sh/helm/v4/pkg/strvals"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/windlass-dev/windlass/cmd/internal/program"
	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func initCommand(o *options) *cobra.Command {
	var file, out string
	var set []string
	var timeout time.Duration
	command := &cobra.Command{
		Use:   "init",
		Short: "Install the hub in the current context, or upgrade it to the version of this CLI",
		Long: "init installs its embedded Helm chart as release windlass in namespace windlass-system, and waits\n" +
			"until a replica is the leader. Run it again to upgrade the hub or to change a value; other values are kept.\n" +
			"\n" +
			"The values are described in docs/reference/values.md.",
		Example: "  windlass init\n" +
			"  windlass init --set 'namespaces={fleet,bank}' --set monitoring.alerts=true\n" +
			"  windlass init --set image.repository=registry.example.com/windlass-hub --set image.tag=v0.1.0\n" +
			"  windlass init --out hub.yaml    # for Git: write the objects instead",
		Args: flagsOnly,
		RunE: func(c *cobra.Command, _ []string) error {
			chart, err := config.Chart(program.Version, program.HubImage, program.DashboardImage)
			if err != nil {
				return err
			}
			values, err := chartValues(file, set)
			if err != nil {
				return err
			}
			if out != "" {
				if err := setup.CheckImage(chart, values); err != nil {
					return err
				}
				text, err := config.Manifests(chart, values)
				if err != nil {
					return err
				}
				return os.WriteFile(out, text, 0o600)
			}
			client, _, err := o.hub()
			if err != nil {
				return cmp.Or(setup.CheckImage(chart, values), err)
			}
			hub := setup.Installer{Getter: o.flags, Client: client, Timeout: timeout, Out: c.OutOrStdout(), Flags: hubFlags(c)}
			if err := hub.Install(c.Context(), chart, values); err != nil {
				return withSetupAdvice(err)
			}
			var registered fleetv1.ManagementClusterList
			if client.List(c.Context(), &registered) == nil && len(registered.Items) > 0 {
				return printParagraph(c, "Next: %s doctor -A checks the hub and its management clusters.", programName(c))
			}
			return printParagraph(c, "Next: %s register <name> -n %s --member-context <context> registers a management cluster (docs/start/register.md).",
				programName(c), config.FleetNamespace)
		},
	}
	flags := command.Flags()
	flags.StringVarP(&file, "values", "f", "", "File with chart values")
	flags.StringArrayVar(&set, "set", nil, "Chart value, as name=value")
	flags.StringVar(&out, "out", "", "Write the objects to this file instead of applying them")
	flags.Var(program.NewDurationFlag(&timeout, 5*time.Minute), "timeout", "How long to wait until the hub is running")
	return command
}

// chartValues merges the chart values from --values and --set.
func chartValues(file string, set []string) (map[string]any, error) {
	values := map[string]any{}
	if file != "" {
		text, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		if values, err = loader.LoadValues(bytes.NewReader(text)); err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
	}
	for _, text := range set {
		parse := strvals.ParseInto
		if strings.HasPrefix(text, "image.tag=") && !strings.Contains(text, ",") {
			parse = strvals.ParseIntoString // a tag such as 20261226 must remain a string
		}
		if err := parse(text, values); err != nil {
			return nil, fmt.Errorf("--set %q: %w; write name=value, for example replicas=3", text, err)
		}
	}
	// The chart cannot parse certificates, and the hub would not start with a damaged one.
	if text, _ := values["extraCACertificates"].(string); text != "" {
		if _, err := program.ParseCertificates([]byte(text)); err != nil {
			return nil, fmt.Errorf("extraCACertificates %w", err)
		}
	}
	return values, nil
}

// migrateCommand converts objects that an older release has stored.
func migrateCommand(o *options) *cobra.Command {
	return &cobra.Command{
		Use:   "migrate",
		Short: "Convert the ManagementClusters of storage format 1 after an upgrade with Helm, kustomize or GitOps",
		Long: "migrate sets spec.refresh of ManagementClusters of storage format 1, labels their Secrets, and lets the hub read\n" +
			"Secrets in their namespaces. windlass init does this automatically. Running it again changes nothing.",
		Args: flagsOnly,
		RunE: func(c *cobra.Command, _ []string) error {
			client, _, err := o.hub()
			if err != nil {
				return err
			}
			migrated, err := setup.Installer{Client: client, Timeout: time.Minute, Out: c.OutOrStdout(), Flags: hubFlags(c)}.Migrate(c.Context())
			if err != nil || migrated > 0 {
				return withSetupAdvice(err)
			}
			return printParagraph(c, "No ManagementCluster needs a migration.")
		},
	}
}

// withSetupAdvice adds advice to errors of commands that require a cluster administrator.
func withSetupAdvice(err error) error {
	if apierrors.IsForbidden(err) {
		return fmt.Errorf("%w; only an administrator of the cluster can run this command", err)
	}
	return withAdvice(err)
}

// printParagraph prints a paragraph.
func printParagraph(c *cobra.Command, text string, args ...any) error {
	_, err := fmt.Fprint(c.OutOrStdout(), term.Wrap(term.DefaultWidth, "", "  ", fmt.Sprintf(text, args...)))
	return err
}
