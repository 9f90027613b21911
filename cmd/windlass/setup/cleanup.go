// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/config"
	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/safety"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
)

// The code in cleanup*.go removes the leftovers of upgrades, and registrations, from a management cluster. It does not need a hub.

// Cleaner cleans one management cluster.
type Cleaner struct {
	Client    client.Client
	Discovery discovery.DiscoveryInterface
	// Namespaces limits the cleanup; "*" means all. It is required if the management cluster has several registrations.
	Namespaces []string
	// DryRun has the API server check each change without storing it.
	DryRun bool
	Out    io.Writer
	// Command is this command in printed text, with the flags that select the management cluster.
	Command string
}

// Run removes the leftovers, and names the registrations that stay.
func (c Cleaner) Run(ctx context.Context) error {
	if c.DryRun {
		c.Client = client.NewDryRunClient(c.Client)
	}
	namespaces, err := c.namespaces(ctx)
	if err == nil {
		err = c.clean(ctx, namespaces)
	}
	c.printRegistrations(ctx)
	return err
}

// clean removes the leftovers. Node groups come first and claims last, so that an agent starts no further machine, and an interrupted
// run can be repeated. An object that fails does not stop the others of its kind, but keeps the claims.
func (c Cleaner) clean(ctx context.Context, namespaces []string) error {
	kinds, err := c.kinds()
	if err != nil {
		return err
	}
	cleaned := 0
	for _, gvk := range slices.Concat(kinds.ControlPlanes, []schema.GroupVersionKind{kinds.MachineDeployment, kinds.Machine, lockKind, kinds.Cluster}) {
		for _, namespace := range namespaces {
			n, err := c.cleanKind(ctx, gvk, namespace)
			if cleaned += n; err != nil {
				return fmt.Errorf("%w; run this command again to complete the cleanup", err)
			}
		}
	}
	switch {
	case cleaned == 0 && namespaces[0] != corev1.NamespaceAll:
		_, err = fmt.Fprintf(c.Out, "Upgrades have left nothing in %s.\n", strings.Join(namespaces, ", "))
	case cleaned == 0:
		_, err = fmt.Fprintln(c.Out, "Upgrades have left nothing in this management cluster.")
	case c.DryRun:
		_, err = fmt.Fprintf(c.Out, "Would clean %s. Nothing was changed.\n", term.Plural(cleaned, "object"))
	default:
		_, err = fmt.Fprintf(c.Out, "Cleaned %s.\n", term.Plural(cleaned, "object"))
	}
	return err
}

// namespaces returns where to clean up. In a shared management cluster there is no default, since other tenants may be upgrading.
func (c Cleaner) namespaces(ctx context.Context) ([]string, error) {
	const advice = "specify the namespaces of your clusters, for example --namespaces shop, or --namespaces '*' for all"
	all := []string{corev1.NamespaceAll}
	switch {
	case slices.Contains(c.Namespaces, ""):
		return nil, errors.New("--namespaces contains an empty name; " + advice)
	case slices.Contains(c.Namespaces, "*"):
		return all, nil
	case len(c.Namespaces) > 0:
		return c.Namespaces, nil
	}
	var accounts corev1.ServiceAccountList
	if err := c.Client.List(ctx, &accounts, client.InNamespace(config.Namespace)); err != nil {
		return nil, fmt.Errorf("listing the registrations of the management cluster: %w; %s", err, advice)
	}
	hubs := slices.DeleteFunc(accounts.Items, func(sa corev1.ServiceAccount) bool { return !strings.HasPrefix(sa.Name, "windlass-member") })
	if len(hubs) > 1 {
		return nil, fmt.Errorf("the management cluster has %d registrations; %s", len(hubs), advice)
	}
	return all, nil
}

var lockKind = corev1.SchemeGroupVersion.WithKind("ConfigMap")

// kinds finds the kinds of Cluster API, with every kind of control plane.
func (c Cleaner) kinds() (capi.Kinds, error) {
	served, err := c.Discovery.ServerPreferredResources()
	if err != nil && !discovery.IsGroupDiscoveryFailedError(err) { // an unavailable aggregated API does not matter
		return capi.Kinds{}, fmt.Errorf("reading the management cluster: %w", err)
	}
	var controlPlanes []schema.GroupKind
	for _, list := range served {
		for _, r := range list.APIResources {
			gk := schema.FromAPIVersionAndKind(list.GroupVersion, r.Kind).GroupKind()
			if strings.HasSuffix(gk.Kind, "ControlPlane") && strings.HasPrefix(gk.Group, "controlplane.") {
				controlPlanes = append(controlPlanes, gk)
			}
		}
	}
	kinds, err := capi.Discover(c.Client.RESTMapper(), controlPlanes)
	if meta.IsNoMatchError(err) {
		return kinds, errors.New("this cluster does not serve Cluster API; choose a management cluster with --member-context")
	}
	return kinds, err
}

// cleanKind returns how many objects it has cleaned.
func (c Cleaner) cleanKind(ctx context.Context, gvk schema.GroupVersionKind, namespace string) (int, error) {
	list, clean := capi.List(gvk), c.removeLeftovers
	var selector []client.ListOption
	if gvk == lockKind {
		clean, selector = c.deleteLock, []client.ListOption{client.HasLabels{capi.ClusterNameLabel}}
	}
	if err := c.Client.List(ctx, list, append(selector, client.InNamespace(namespace))...); err != nil {
		return 0, fmt.Errorf("listing %s objects: %w", gvk.Kind, err)
	}
	cleaned, errs := 0, []error{}
	for _, o := range list.Items {
		name := gvk.Kind + " " + client.ObjectKeyFromObject(&o).String()
		l, err := clean(ctx, &o)
		if client.IgnoreNotFound(err) != nil {
			errs = append(errs, fmt.Errorf("cleaning %s: %w", name, err))
		}
		if err != nil || len(l.names) == 0 {
			continue
		}
		cleaned++
		_, _ = fmt.Fprintf(c.Out, "%s: %s\n", name, strings.Join(l.names, ", "))
		for _, warning := range l.warnings {
			_, _ = fmt.Fprintf(c.Out, "  Warning: %s\n", warning)
		}
	}
	return cleaned, errors.Join(errs...)
}

// deleteLock deletes a ConfigMap if it is a control plane lock that the engine has taken.
func (c Cleaner) deleteLock(ctx context.Context, o *unstructured.Unstructured) (leftovers, error) {
	if _, ours := o.GetAnnotations()[safety.LockMachineKey]; !ours {
		return leftovers{}, nil
	}
	return leftovers{names: []string{"lock"}}, c.Client.Delete(ctx, o, client.Preconditions{UID: new(o.GetUID())})
}

func (c Cleaner) removeLeftovers(ctx context.Context, o *unstructured.Unstructured) (leftovers, error) {
	return c.remove(ctx, o, leftoversOf)
}

// remove uses a JSON patch, which removes a hold whichever field manager owns it.
func (c Cleaner) remove(ctx context.Context, o *unstructured.Unstructured, find func(*unstructured.Unstructured) leftovers) (l leftovers, err error) {
	stale := false
	err = retry.RetryOnConflict(retry.DefaultRetry, func() error {
		if stale {
			if err := c.Client.Get(ctx, client.ObjectKeyFromObject(o), o); err != nil {
				return err
			}
		}
		if stale, l = true, find(o); len(l.paths) == 0 {
			return nil
		}
		return c.Client.Patch(ctx, o, drive.RemovalPatch(o, l.paths))
	})
	return l, err
}
