// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
)

// planOptions holds the options of the plan command.
type planOptions struct {
	*options
	contextFlags

	plan                forecast.PlanCommand
	checkouts, findings []string
	failOn              string
	servers             findings.RepositoryReader
}

// planCommand plans a policy for the clusters of the hub.
func planCommand(o *options) *cobra.Command {
	p := &planOptions{options: o}
	command := &cobra.Command{
		Use:   "plan [policy | -f policy.yaml]",
		Short: "Preview the order and times of a rollout",
		Long: "plan prints which clusters a policy selects, in which wave and order, and when each is expected to be upgraded.\n" +
			"It reads the inventory from the hub, from --member-context, or from the files if they contain one. Nothing is created.\n" +
			"If the files contain several policies and none is named, it prints the plan of each.\n" +
			"A running rollout of the policy is continued. Upgrades of other policies are not counted.\n" +
			"For a cluster that a ClusterRepository declares, it prints the changes in Git, or why the hub would refuse them. It fetches\n" +
			"the branch with the repository's Secret if you may read that. With --checkout it connects to no Git server,\n" +
			"and renders each commit with Kustomize and Helm.",
		Example: "  windlass plan production\n  windlass plan -f policy.yaml\n  windlass plan -f policy.yaml -f inventory.yaml -o json\n" +
			"  windlass plan -f policy.yaml -f repository.yaml --member-context mgmt-eu --checkout ./clusters\n" +
			"  windlass plan -f hub -f inventory.yaml --checkout . --fail-on refused",
		Args: onePolicy, ValidArgsFunction: o.completePolicies,
		RunE: func(c *cobra.Command, args []string) error {
			attach(c, &p.plan.CommonOptions)
			p.plan.Policy = cmp.Or(strings.Join(args, ""), p.plan.Policy)
			return p.print(c)
		},
	}
	flags := command.Flags()
	commonFlags(flags, &p.plan.CommonOptions)
	flags.StringArrayVar(&p.checkouts, "checkout", nil, "Local clone to read instead of the Git server: DIR, or NAME=DIR for one ClusterRepository; can be repeated")
	flags.StringVar(&p.failOn, "fail-on", "", "Exit with code 2 if the hub would refuse a cluster or its files were not read (refused), or also if there is a warning (warning)")
	p.addTo(flags)
	return command
}

func (p *planOptions) print(c *cobra.Command) error {
	checkouts, err := findings.ParseCheckouts(p.checkouts)
	switch err = cmp.Or(err, p.validateContexts()); {
	case err != nil:
		return err
	case p.failOn == "refused", p.failOn == "warning":
		p.plan.Inspect = p.addFindings
	case p.failOn != "":
		return fmt.Errorf("--fail-on: %q is not valid; use refused or warning", p.failOn)
	}
	renderer := newCheckoutRenderer(p)
	defer renderer.close()
	p.plan.Repositories = func(repo *fleetv1.ClusterRepository) (findings.RepositoryContent, error) {
		if len(p.checkouts) > 0 {
			return renderer.read(c.Context(), checkouts, repo)
		}
		return p.servers.Fetch(c.Context(), repo), nil
	}
	read := p.throughHub
	if p.plan.Direct = len(p.contexts) > 0; p.plan.Direct {
		read = p.direct
	}
	if err := p.plan.Run(c.OutOrStdout(), p.Now(), func(namespace string) (*model.Snapshot, error) { return read(c, namespace) }); err != nil {
		return err
	}
	note(c.ErrOrStderr(), checkouts.Unused())
	if len(p.findings) > 0 {
		return &findingError{"--fail-on: " + policy.JoinNames(slices.Compact(slices.Sorted(slices.Values(p.findings))))}
	}
	return nil
}

// addFindings collects what makes --fail-on fail.
func (p *planOptions) addFindings(o forecast.SeriesSummary) {
	for _, f := range o.Findings {
		switch {
		case f.Severity == findings.Refusal:
			p.findings = append(p.findings, f.Object+" is refused")
		case f.Rule == findings.FilesNotRead:
			p.findings = append(p.findings, f.Object+" is not checked")
		case f.Severity == findings.Warning && p.failOn == "warning":
			p.findings = append(p.findings, f.Object+" has a warning")
		}
	}
}

func (p *planOptions) throughHub(c *cobra.Command, namespace string) (*model.Snapshot, error) {
	objects, err := p.inventory(c.Context(), c.ErrOrStderr(), namespace, p.plan.HubNamespace, hubstate.Rollouts)
	if err != nil {
		return nil, err
	}
	p.servers.Stored, p.servers.Open = objects.Repositories, p.openBranch
	p.servers.Hub, _, err = p.hub()
	return objects, err
}

func (p *planOptions) direct(c *cobra.Command, namespace string) (*model.Snapshot, error) {
	objects, err := input.CollectInventory(c.Context(), p.contextSources(p.contextFlags), cmp.Or(namespace, *p.flags.Namespace, config.FleetNamespace), p.Now())
	note(c.ErrOrStderr(), objects.Notes)
	return objects, err
}

// inventory reads the objects of a namespace, and the Freezes of the hub's own. It also reads optional kinds, if the user may list them.
func (o *options) inventory(ctx context.Context, warnings io.Writer, namespace, hubNamespace string, with model.Kinds) (*model.Snapshot, error) {
	hub, given, err := o.hub()
	if err != nil {
		return nil, err
	}
	namespace = cmp.Or(namespace, given)
	s, err := hubstate.Read(ctx, hub, hubstate.Scope{Namespace: namespace, HubNamespace: hubNamespace, With: with})
	if with != 0 && apierrors.IsForbidden(err) { // the forecast warns if it lacks a Rollout
		s, err = hubstate.Read(ctx, hub, hubstate.Scope{Namespace: namespace, HubNamespace: hubNamespace})
	}
	if err = cmp.Or(err, s.Err(model.KindCalendar), s.Err(model.KindFreeze)); err != nil {
		return nil, withAdvice(fmt.Errorf("reading namespace %q: %w", namespace, err))
	}
	if len(s.ManagementClusters) == 0 {
		return nil, term.HubError(func(flags string) string {
			return fmt.Sprintf("namespace %q of the hub has no ManagementCluster; register one with %s, or choose another namespace with --namespace "+
				"or in the policy's metadata", namespace, term.ForHub("windlass register", flags)+" mgmt-eu -n "+namespace+" --member-context=…")
		})
	}
	for _, warning := range s.Warnings() {
		_, err = io.WriteString(warnings, term.Wrap(term.Width(), "", "  ", "Note: "+warning))
	}
	return &s.Snapshot, err
}
