// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/windlass-dev/windlass/cmd/windlass/draft"
	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	k8sversion "github.com/windlass-dev/windlass/policy/version"
)

func policyCommand(o *options) *cobra.Command {
	command := &cobra.Command{Use: "policy", Short: "Generate a RolloutPolicy"}
	var paths, windows []string
	var request draft.Request
	var upgrade draft.MinorRequest
	generate := &cobra.Command{
		Use: "new [name]", Short: "Generate a starter policy for your clusters",
		Long: "new prints a RolloutPolicy with what is particular to your fleet, such as its canary and its node images. All other\n" +
			"settings keep their defaults. A mixed fleet gets one policy for each distribution, and for each source of node images.\n" +
			"Standard error names the clusters that it does not patch, and the commands that it needs.\n" +
			"With --follow it installs each patch release, in staging first if the labels suggest that. With --version it installs that\n" +
			"version. Otherwise it targets the current snap channel, or the newest known patch of the next minor version.\n" +
			"With --minor it drafts a temporary policy that takes a fleet which follows patches to the next minor version.\n" +
			"It reads the hub, or the inventory in -f. Review the plan of the policy, then apply it.",
		Example: "  windlass policy new --follow > policy.yaml\n  windlass policy new -f fleet.yaml --version v1.34.2 > policy.yaml\n" +
			"  windlass policy new --minor v1.36 --except team=bank > policy.yaml\n  windlass plan -f policy.yaml\n  kubectl apply -f policy.yaml",
		Args: onePolicy,
		RunE: func(c *cobra.Command, args []string) error {
			if upgrade.Version+strings.Join(upgrade.Except, "") != "" {
				upgrade.Name = strings.Join(args, "")
				return o.draftMinor(c, upgrade, paths)
			}
			request.Name = strings.Join(args, "")
			request.Window = strings.Join(windows, ";")
			return o.draftPolicy(c, request, paths)
		},
	}
	generate.Flags().StringSliceVarP(&paths, "filename", "f", nil, "File with the output of windlass inventory -o yaml, or - for standard input")
	draftFlags(generate, &request, &windows)
	minorFlags(generate.Flags(), &upgrade)
	command.AddCommand(generate)
	return command
}

// draftPolicy prints a policy, and on standard error its warnings and further steps.
func (o *options) draftPolicy(c *cobra.Command, request draft.Request, paths []string) error {
	if err := checkDraftFlags(request); err != nil {
		return err
	}
	objects, namespace, err := o.draftInput(c, paths, 0)
	if err != nil {
		return err
	}
	request.Namespace = namespace
	request.HubFlags = hubFlags(c)
	result, err := request.Generate(objects, o.Now())
	if err != nil {
		return err
	}
	printFindings(c, result)
	printSteps(c, result.Steps)
	_, err = io.WriteString(c.OutOrStdout(), result.YAML)
	return err
}

// printFindings prints the findings of a draft as comments.
func printFindings(c *cobra.Command, result draft.Result) {
	c.PrintErr(result.Findings.Text(findings.Style{Prefix: "# ", HubFlags: hubFlags(c)}))
	c.PrintErr(strings.Join(result.ClassChanges, ""))
}

// printSteps prints the commands of a draft as comments. Consecutive ones share a reason.
func printSteps(c *cobra.Command, steps []draft.Step) {
	for i, step := range steps {
		if i == 0 || step.Reason != steps[i-1].Reason {
			c.PrintErr(term.Wrap(term.DefaultWidth, "# ", "# ", term.Line(step.Reason)+":"))
		}
		c.PrintErrln("#  ", term.Line(step.Command))
	}
}

func checkDraftFlags(r draft.Request) error {
	switch _, err := k8sversion.Parse(r.Target); {
	case r.Target == "":
	case r.Follow:
		return errors.New("--follow and --version are mutually exclusive")
	case err != nil, k8sversion.OnlyMinor(r.Target), !strings.HasPrefix(r.Target, "v"):
		return fmt.Errorf("--version %q must be a whole Kubernetes version, for example v1.34.2", r.Target)
	}
	return nil
}

// draftInput reads an inventory and its namespace from files, or else from the hub.
func (o *options) draftInput(c *cobra.Command, paths []string, with model.Kinds) (*model.Snapshot, string, error) {
	if len(paths) == 0 {
		_, namespace, err := o.oneNamespace(c)
		if err != nil {
			return nil, "", err
		}
		objects, err := o.inventory(c.Context(), c.ErrOrStderr(), namespace, namespace, with)
		return objects, namespace, err
	}
	objects, err := input.Read(c.InOrStdin(), paths...)
	if warn(c.ErrOrStderr(), objects.Notes); err != nil {
		return nil, "", err
	}
	if len(objects.WorkloadClusters) == 0 {
		return nil, "", errors.New("the files have no WorkloadCluster; create an inventory with windlass inventory -o yaml")
	}
	namespace := cmp.Or(*o.flags.Namespace, objects.WorkloadClusters[0].Namespace, config.FleetNamespace)
	if i := slices.IndexFunc(objects.WorkloadClusters, func(wc *fleetv1.WorkloadCluster) bool { return cmp.Or(wc.Namespace, namespace) != namespace }); i >= 0 {
		return nil, "", fmt.Errorf("cluster %s is in namespace %s, not %s; use an inventory of one namespace",
			objects.WorkloadClusters[i].Path(), objects.WorkloadClusters[i].Namespace, namespace)
	}
	return objects, namespace, nil
}

func draftFlags(generate *cobra.Command, request *draft.Request, windows *[]string) {
	generate.Flags().BoolVar(&request.Follow, "follow", false, "Install each patch release of a cluster's minor version")
	generate.Flags().StringVar(&request.FromCatalog, "catalog", "", "With --follow, take the releases from this existing VersionCatalog")
	generate.Flags().StringVar(&request.Target, "version", "", "Install this version, such as v1.34.2")
	generate.Flags().StringArrayVar(windows, "window", nil, "Upgrade only in this weekly window, such as 'Sat 22:00-04:00' or 'Mon-Fri 01:00-05:00'; can be repeated")
	generate.Flags().StringVar(&request.Zone, "zone", "", "Time zone of the windows, such as Europe/Berlin, or cluster for that of each cluster. Default: UTC")
}
