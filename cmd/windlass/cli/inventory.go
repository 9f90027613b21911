// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/cmd/windlass/show"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/config"
)

// inventoryCommand lists the clusters of management clusters without a hub.
func inventoryCommand(o *options) *cobra.Command {
	var members contextFlags
	var dumps []string
	var output string
	command := &cobra.Command{
		Use:   "inventory (--member-context <context> | -f dump.yaml)...",
		Short: "List the clusters of management clusters, without a hub",
		Long: "inventory reads management clusters with your kubeconfig, or from the output of kubectl get, and prints how each\n" +
			"workload cluster can be upgraded. It changes nothing. With -o yaml it prints the input for policy new, plan and simulate.\n" +
			"If a management cluster cannot be read, it prints the others and exits with code 1.",
		Example: "  windlass inventory --member-context mgmt-eu --member-context mgmt-us\n" +
			"  windlass inventory --member-context mgmt-eu -o yaml > fleet.yaml\n  windlass inventory -f mgmt-eu.yaml",
		Args: flagsOnly,
		RunE: func(c *cobra.Command, _ []string) error {
			sources := o.contextSources(members)
			for _, path := range dumps {
				sources = append(sources, input.DumpSource(path, c.InOrStdin()))
			}
			if len(sources) == 0 {
				return errors.New("--member-context or --filename is required; kubectl config get-contexts lists your contexts")
			}
			namespace := cmp.Or(*o.flags.Namespace, config.FleetNamespace)
			progress := progressOn(c.ErrOrStderr())
			progress("Reading management clusters")
			objects, err := input.CollectInventory(c.Context(), sources, namespace, o.Now().UTC().Truncate(time.Second))
			progress("")
			warn(c.ErrOrStderr(), objects.Notes)
			if len(objects.ManagementClusters) == 0 {
				return err
			}
			return errors.Join(show.PrintInventory(c.OutOrStdout(), output, objects), err)
		},
	}
	flags := command.Flags()
	members.addTo(flags)
	flags.StringSliceVarP(&dumps, "filename", "f", nil, "File or directory with the Cluster API objects of one management cluster, or - for "+
		"standard input; can be repeated")
	outputFlag(command, &output, "table")
	return command
}

// contextFlags name the management clusters that a command reads without a hub.
type contextFlags struct {
	contexts, namespaces []string
	kubeconfig           string
}

func (f *contextFlags) addTo(flags *pflag.FlagSet) {
	flags.StringArrayVar(&f.contexts, "member-context", nil, "Context of your kubeconfig for a management cluster to read without a hub; can be repeated")
	flags.StringVar(&f.kubeconfig, "member-kubeconfig", "", "The kubeconfig with these contexts. Default: as for kubectl")
	flags.StringSliceVar(&f.namespaces, "namespaces", nil, "Namespaces to read in each context. Default: all")
}

func (f contextFlags) validateContexts() error {
	if len(f.contexts) == 0 && (len(f.namespaces) > 0 || f.kubeconfig != "") {
		return errors.New("--namespaces and --member-kubeconfig require --member-context")
	}
	return nil
}

// contextSources returns a source for each distinct context.
func (o *options) contextSources(f contextFlags) (sources []input.Source) {
	for i, name := range f.contexts {
		if !slices.Contains(f.contexts[:i], name) {
			sources = append(sources, input.ContextSource(name, f.namespaces, o.connectTo(memberFlags{context: name, kubeconfig: f.kubeconfig})))
		}
	}
	return sources
}

// connectTo returns a function that connects to a management cluster with the user's own credentials.
func (o *options) connectTo(m memberFlags) func() (client.Client, error) {
	return func() (client.Client, error) {
		config, err := m.config(*o.flags.KubeConfig)
		if err != nil {
			return nil, err
		}
		if config == nil {
			return nil, errors.New("--member-context must not be empty")
		}
		config.Timeout = 30 * time.Second
		return o.Connect(config)
	}
}

func warn(out io.Writer, notes []string) {
	for _, text := range notes {
		_, _ = fmt.Fprintln(out, "Warning:", term.Line(text))
	}
}

// note is warn for a command whose warnings can fail a pipeline.
func note(out io.Writer, notes []string) {
	for _, text := range notes {
		_, _ = fmt.Fprintln(out, "Note:", term.Line(text))
	}
}
