// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"helm.sh/helm/v4/pkg/action"
	"helm.sh/helm/v4/pkg/kube"
	"helm.sh/helm/v4/pkg/storage/driver"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// Uninstall removes the Helm release, and then the finalizers that no hub would remove any more. Without force it is refused while
// clusters are being upgraded. The CRDs and their objects stay. It also completes a helm uninstall.
func (h Installer) Uninstall(ctx context.Context, force bool) error {
	running, err := h.deployment(ctx)
	if err != nil {
		return err
	}
	upgrading, err := h.upgrading(ctx)
	if err != nil {
		return err
	}
	if len(upgrading) > 0 && running != nil && !force {
		return fmt.Errorf("clusters are being upgraded in %s: wait until they finish, cancel their rollouts, or use --force",
			strings.Join(upgrading, ", "))
	}
	helm, err := h.helm()
	if err != nil {
		return err
	}
	u := action.NewUninstall(helm)
	u.WaitStrategy, u.Timeout = kube.StatusWatcherStrategy, h.Timeout
	switch _, err := u.Run(config.Release); {
	case err == nil:
		h.printf("Removed the hub, its admission policies and its roles.")
	case !errors.Is(err, driver.ErrReleaseNotFound):
		return err
	case running != nil:
		return fmt.Errorf("the hub was not installed with Helm or windlass init: delete Deployment %s in the way that it was installed, "+
			"and run this command again", hubKey)
	default:
		h.printf("No hub is installed.")
	}
	if err := h.removeFinalizers(ctx); err != nil {
		return err
	}
	for _, name := range upgrading {
		h.printf("Upgrades in %s were interrupted. To remove their annotations run: %s", name,
			term.ForHub("windlass cleanup", h.Flags)+" --member-context <context> --namespaces <namespaces>")
	}
	return nil
}

// upgrading returns the management clusters with upgrades in progress.
func (h Installer) upgrading(ctx context.Context) ([]string, error) {
	var all fleetv1.ClusterUpgradeList
	if err := h.Client.List(ctx, &all); err != nil && !meta.IsNoMatchError(err) {
		return nil, fmt.Errorf("listing ClusterUpgrades: %w", err)
	}
	var names []string
	for _, cu := range all.Items {
		if model.InFlight(&cu) {
			names = append(names, cu.Namespace+"/"+cu.Spec.ManagementCluster)
		}
	}
	slices.Sort(names)
	return slices.Compact(names), nil
}

func (h Installer) removeFinalizers(ctx context.Context) error {
	return errors.Join(h.removeFinalizersOf(ctx, "Rollout"), h.removeFinalizersOf(ctx, "ClusterRepository"))
}

func (h Installer) removeFinalizersOf(ctx context.Context, kind string) error {
	return retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		var all metav1.PartialObjectMetadataList
		all.SetGroupVersionKind(fleetv1.GroupVersion.WithKind(kind + "List"))
		if err := h.Client.List(ctx, &all); err != nil && !meta.IsNoMatchError(err) {
			return fmt.Errorf("listing the objects of kind %s: %w", kind, err)
		}
		for _, o := range all.Items {
			o.SetGroupVersionKind(fleetv1.GroupVersion.WithKind(kind))
			base := o.DeepCopy()
			if !controllerutil.RemoveFinalizer(&o, fleetv1.RolloutFinalizer) {
				continue
			}
			if err := h.Client.Patch(ctx, &o, client.MergeFromWithOptions(base, client.MergeFromWithOptimisticLock{})); client.IgnoreNotFound(err) != nil {
				return fmt.Errorf("removing the finalizer of %s %s/%s: %w", kind, o.Namespace, o.Name, err)
			}
			h.printf("Removed the finalizer from %s %s/%s.", kind, o.Namespace, o.Name)
		}
		return nil
	})
}
