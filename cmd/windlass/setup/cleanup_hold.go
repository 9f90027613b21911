// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
)

// ReleaseHold removes only the holds on one object, which is named as <kind>/<namespace>/<name>. A hub may be running.
func (c Cleaner) ReleaseHold(ctx context.Context, name string) error {
	parts := strings.Split(name, "/")
	if len(parts) != 3 || slices.Contains(parts, "") || !slices.Contains([]string{"Cluster", "MachineDeployment"}, parts[0]) {
		return fmt.Errorf("--hold %q must be Cluster/<namespace>/<name> or MachineDeployment/<namespace>/<name>", name)
	}
	mapping, err := c.Client.RESTMapper().RESTMapping(schema.GroupKind{Group: capi.Group, Kind: parts[0]})
	if err != nil {
		return fmt.Errorf("finding Cluster API: %w; choose a management cluster with --member-context", err)
	}
	o := capi.Named(mapping.GroupVersionKind, parts[1], parts[2])
	if err := c.Client.Get(ctx, client.ObjectKeyFromObject(o), o); err != nil {
		return fmt.Errorf("reading %s: %w", name, err)
	}
	result := "Released the hold on %s.\n"
	if c.DryRun {
		c.Client, result = client.NewDryRunClient(c.Client), "Would release the hold on %s. Nothing was changed.\n"
	}
	find := holdsOf
	if claimed, err := c.isInClaimedCluster(ctx, o); err != nil {
		return fmt.Errorf("reading the Cluster of %s: %w", name, err)
	} else if claimed {
		find = pausesOf
	}
	removed, err := c.remove(ctx, o, find)
	if err != nil {
		return fmt.Errorf("releasing the hold on %s: %w", name, err)
	}
	if len(removed.paths) == 0 {
		result = "Windlass has no hold on %s.\n"
	}
	_, err = fmt.Fprintf(c.Out, result, name)
	return err
}

// isInClaimedCluster reports whether an object is a MachineDeployment of a cluster whose upgrade is in progress.
func (c Cleaner) isInClaimedCluster(ctx context.Context, o *unstructured.Unstructured) (bool, error) {
	name := o.GetLabels()[capi.ClusterNameLabel]
	if o.GetKind() == "Cluster" || name == "" {
		return false, nil
	}
	cluster := capi.Named(o.GroupVersionKind().GroupVersion().WithKind("Cluster"), o.GetNamespace(), name)
	err := c.Client.Get(ctx, client.ObjectKeyFromObject(cluster), cluster)
	return cluster.GetAnnotations()[drive.ClaimKey] != "", client.IgnoreNotFound(err)
}

// pausesOf returns the fields that hold an object, except the annotation that names the holder. That tells its upgrade not to pause the
// pool again, and is removed when it ends.
func pausesOf(o *unstructured.Unstructured) leftovers {
	l := holdsOf(o)
	l.paths = slices.DeleteFunc(l.paths, func(path string) bool { return path == drive.AnnotationPath(protocol.OwnPrefix+"held") })
	return l
}
