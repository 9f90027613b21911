// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/windlass-dev/windlass/cmd/windlass/dryrun"
	"github.com/windlass-dev/windlass/cmd/windlass/files"
	"github.com/windlass-dev/windlass/cmd/windlass/format"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/hint"
	"github.com/windlass-dev/windlass/fleet/hubstate"
)

// planCommand plans a policy for the clusters of the hub.
func planCommand(o *options) *cobra.Command {
	p := &dryrun.Plan{}
	command := &cobra.Command{
		Use:   "plan [policy | -f policy.yaml]",
		Short: "Preview the order and times of a rollout",
		Long: "plan prints which clusters a policy selects, in which wave and order, and when each is expected to be upgraded.\n" +
			"It reads the inventory from the hub, or from the files if they contain one. Nothing is created.\n" +
			"If the files contain several policies and none is named, it prints the plan of each.\n" +
			"A running rollout of the policy is continued. Upgrades of other policies are not counted.",
		Example: "  windlass plan k8s-1-33\n  windlass plan -f policy.yaml\n  windlass plan -f policy.yaml -f inventory.yaml -o json",
		Args:    onePolicy, ValidArgsFunction: o.completePolicies,
		RunE: func(c *cobra.Command, args []string) error {
			attach(c, &p.Common)
			p.Policy = cmp.Or(strings.Join(args, ""), p.Policy)
			return p.Run(c.OutOrStdout(), o.now(), func(namespace string) (*files.Objects, error) {
				return o.inventoryWith(c.Context(), c.ErrOrStderr(), namespace, p.HubNamespace, hubstate.Rollouts)
			})
		},
	}
	commonFlags(command.Flags(), &p.Common)
	return command
}

// inventory reads the objects of a namespace, and the Freezes of the hub's own namespace.
func (o *options) inventory(ctx context.Context, warnings io.Writer, namespace, hubNamespace string) (*files.Objects, error) {
	return o.inventoryWith(ctx, warnings, namespace, hubNamespace, 0)
}

// inventoryWith also reads optional kinds, if the user may list them.
func (o *options) inventoryWith(ctx context.Context, warnings io.Writer, namespace, hubNamespace string, with hubstate.Kinds) (*files.Objects, error) {
	hub, given, err := o.hub()
	if err != nil {
		return nil, err
	}
	namespace = cmp.Or(namespace, given)
	s, err := hubstate.Read(ctx, hub, hubstate.Scope{Namespace: namespace, HubNamespace: hubNamespace, With: with})
	if with != 0 && apierrors.IsForbidden(err) { // the forecast warns if it lacks a Rollout
		s, err = hubstate.Read(ctx, hub, hubstate.Scope{Namespace: namespace, HubNamespace: hubNamespace})
	}
	if err = cmp.Or(err, s.Unread["MaintenanceCalendar"], s.Unread["Freeze"]); err != nil {
		return nil, withAdvice(fmt.Errorf("reading namespace %q: %w", namespace, err))
	}
	if len(s.ManagementClusters) == 0 {
		return nil, hint.Error(func(flags string) string {
			return fmt.Sprintf("namespace %q of the hub has no ManagementCluster; register one with %s, or choose another namespace with --namespace "+
				"or in the policy's metadata", namespace, hint.ForHub("windlass register", flags)+" mgmt-eu -n "+namespace+" --member-context=…")
		})
	}
	for _, warning := range s.Warnings() {
		_, err = io.WriteString(warnings, format.Wrap(format.Width, "", "  ", "Warning: "+warning))
	}
	return &files.Objects{
		Policies: s.Policies, Members: s.ManagementClusters, Clusters: s.WorkloadClusters, Calendars: s.Calendars, Checks: s.Checks, Catalogs: s.Catalogs, Freezes: s.Freezes,
		Rollouts: s.Rollouts, Upgrades: s.ClusterUpgrades, Approvals: s.Approvals,
	}, err
}
