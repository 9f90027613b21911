// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/dryrun"
	"github.com/windlass-dev/windlass/cmd/windlass/files"
	"github.com/windlass-dev/windlass/cmd/windlass/format"
	"github.com/windlass-dev/windlass/cmd/windlass/why"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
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
			"Upgrades of other rollouts that are in progress are not counted.",
		Example: "  windlass plan k8s-1-33\n  windlass plan -f policy.yaml\n  windlass plan -f policy.yaml -f inventory.yaml -o json",
		Args:    onePolicy, ValidArgsFunction: o.complete,
		RunE: func(c *cobra.Command, args []string) error {
			p.Stdin, p.Warnings = c.InOrStdin(), c.ErrOrStderr()
			p.Progress = progressOn(c.ErrOrStderr())
			p.Policy = cmp.Or(strings.Join(args, ""), p.Policy)
			return p.Run(c.OutOrStdout(), o.now(), func(namespace string) (*files.Objects, error) {
				return o.inventory(c.Context(), c.ErrOrStderr(), namespace, p.HubNamespace)
			})
		},
	}
	commonFlags(command.Flags(), &p.Common)
	return command
}

// inventory reads the objects of a namespace, and the Freezes of the hub's own namespace.
func (o *options) inventory(ctx context.Context, warnings io.Writer, namespace, hubNamespace string) (*files.Objects, error) {
	hub, given, err := o.hub()
	if err != nil {
		return nil, err
	}
	namespace = cmp.Or(namespace, given)
	objects := &files.Objects{}
	if err = list(ctx, hub, namespace, &fleetv1.RolloutPolicyList{}, &objects.Policies); err != nil {
		return nil, err
	}
	if err = list(ctx, hub, namespace, &fleetv1.ManagementClusterList{}, &objects.Members); err != nil {
		return nil, err
	}
	if len(objects.Members) == 0 {
		return nil, fmt.Errorf("namespace %q of the hub has no ManagementCluster; register one with windlass register mgmt-eu -n %[1]s "+
			"--member-context=…, or choose another namespace with --namespace or in the policy's metadata", namespace)
	}
	if err = list(ctx, hub, namespace, &fleetv1.WorkloadClusterList{}, &objects.Clusters); err != nil {
		return nil, err
	}
	if err = list(ctx, hub, namespace, &fleetv1.MaintenanceCalendarList{}, &objects.Calendars); err != nil {
		return nil, err
	}
	for _, err := range []error{
		list(ctx, hub, namespace, &fleetv1.CheckList{}, &objects.Checks), list(ctx, hub, namespace, &fleetv1.VersionCatalogList{}, &objects.Catalogs),
	} {
		if err != nil && !meta.IsNoMatchError(err) && !apierrors.IsForbidden(err) { // the hub and the user's role may be older than these kinds
			return nil, err
		}
	}
	for _, from := range slices.Compact([]string{namespace, hubNamespace}) {
		found := &files.Objects{}
		err = list(ctx, hub, from, &fleetv1.FreezeList{}, &found.Freezes)
		if from != namespace && apierrors.IsForbidden(err) {
			_, err = io.WriteString(warnings, format.Wrap(format.Width, "", "  ", "Warning: "+why.FreezesUnread(from)))
		}
		if err != nil {
			return nil, err
		}
		objects.Merge(found)
	}
	return objects, nil
}

// list adds the objects of one kind in a namespace to a list.
func list[T any](ctx context.Context, hub client.Reader, namespace string, all client.ObjectList, into *[]*T) error {
	if err := hub.List(ctx, all, client.InNamespace(namespace)); err != nil {
		return explain(fmt.Errorf("listing %s objects in namespace %q: %w", reflect.TypeFor[T]().Name(), namespace, err))
	}
	return meta.EachListItem(all, func(item runtime.Object) error {
		if object, is := any(item).(*T); is {
			*into = append(*into, object)
		}
		return nil
	})
}
