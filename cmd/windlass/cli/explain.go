// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"

	"github.com/windlass-dev/windlass/cmd/windlass/act"
	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/cmd/windlass/show"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
)

func explainCommand(o *options) *cobra.Command {
	var hubNamespace, output, manifestPath string
	var paths []string
	var all bool
	command := &cobra.Command{
		Use: "explain <cluster>", Short: "Explain what a cluster runs, what is happening to it, and what comes next",
		Long: "For a cluster that waits, explain repeats the decision of the hub and prints the start conditions that are not met.\n" +
			"For one that has started, it prints the progress or the result.\n" +
			"A cluster is named by its path, such as mgmt-a/shop/eu-1, or by a unique suffix.\n" +
			"With --all, it adds the other conditions, where each node group gets its kubelet, and the values that the manifest,\n" +
			"chart or code of the cluster needs. With --manifest, it prints that file with those values, and keeps its comments\n" +
			"and layout. JSON and YAML have those values and the required actions.\n" +
			"With -f, it shows only the node groups, and needs no hub.",
		Example: "  windlass explain eu-1\n  windlass explain mgmt-a/shop/eu-1\n  windlass explain eu-1 -f fleet.yaml\n" +
			"  windlass explain eu-1 --manifest eu-1.yaml > eu-1.new.yaml",
		Args: oneCluster, ValidArgsFunction: o.completeClusters,
		RunE: func(c *cobra.Command, args []string) error {
			if len(paths) > 0 && output != "text" {
				return errors.New("--output " + output + " needs a hub; omit it, or omit --filename")
			}
			if len(paths) > 0 {
				return explainOffline(c, paths, args[0])
			}
			hub, namespace, err := o.oneNamespace(c)
			if err != nil {
				return err
			}
			in := show.SearchScope{Namespace: namespace, HubNamespace: hubNamespace}
			found, err := show.FindCluster(c.Context(), hub, in, args[0], o.Now())
			if err != nil {
				return withAdvice(err)
			}
			if c.Flags().Changed("manifest") {
				return printManifest(c, found, manifestPath)
			}
			found.HubFlags = hubFlags(c)
			found.All = all
			return term.Print(c.OutOrStdout(), output, found.Summary(), func(w io.Writer) error { return found.Text(w, c.Root().CommandPath()) })
		},
	}
	outputFlag(command, &output, "text")
	hubNamespaceFlag(command.Flags(), &hubNamespace)
	command.Flags().StringSliceVarP(&paths, "filename", "f", nil, "File or directory with an inventory, or - for standard input; can be repeated")
	command.Flags().StringVar(&manifestPath, "manifest", "", "Print this `file`, or - for standard input, with the present versions and machine templates of the cluster")
	command.Flags().BoolVar(&all, "all", false, "Also print the conditions that are met, the node groups, and the values for the manifest")
	command.MarkFlagsMutuallyExclusive("manifest", "filename")
	command.MarkFlagsMutuallyExclusive("manifest", "output")
	return command
}

func printManifest(c *cobra.Command, cluster show.Explanation, path string) error {
	content, err := readManifest(c.InOrStdin(), path)
	if err != nil {
		return fmt.Errorf("--manifest: %w", err)
	}
	updated, warnings, err := cluster.Manifest(string(content))
	if err != nil {
		return fmt.Errorf("--manifest %s: %w", path, err)
	}
	warn(c.ErrOrStderr(), warnings)
	out := c.OutOrStdout()
	_, isTerminal := terminal(out)
	if escaped, is := out.(term.Escaped); is && !isTerminal { // Escapes would change the user's own bytes, such as CRLF.
		out = escaped.Writer
	}
	_, err = io.WriteString(out, updated)
	return err
}

// readManifest reads a file or standard input, up to the limit of --filename.
func readManifest(in io.Reader, path string) ([]byte, error) {
	if path != input.Stdin {
		file, err := os.Open(path)
		if err != nil {
			return nil, err
		}
		defer func() { _ = file.Close() }()
		in = file
	}
	content, err := io.ReadAll(io.LimitReader(in, input.MaxBytes+1))
	if len(content) > input.MaxBytes {
		return nil, fmt.Errorf("%s exceeds the limit of %d MiB", path, input.MaxBytes>>20)
	}
	return content, err
}

func explainOffline(c *cobra.Command, paths []string, name string) error {
	objects, err := input.Read(c.InOrStdin(), paths...)
	if warn(c.ErrOrStderr(), objects.Notes); err != nil {
		return err
	}
	if len(objects.WorkloadClusters) == 0 {
		return errors.New("the files have no WorkloadCluster; create an inventory with windlass inventory -o yaml")
	}
	wc, err := act.WorkloadCluster(name, "the inventory", objects.WorkloadClusters)
	if err != nil {
		return err
	}
	summary := fmt.Sprintf("%s runs %s. Only a hub knows its rollouts.", wc.Path(), cmp.Or(wc.Status.Kubelets, "an unknown version"))
	_, err = fmt.Fprint(c.OutOrStdout(), term.Wrap(term.DefaultWidth, "", "  ", summary), findings.ImageSources(wc))
	return err
}
