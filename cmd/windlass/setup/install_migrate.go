// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// storageFormat returns the storage format of the installed CRDs, or 0 if there are none.
func (h Installer) storageFormat(ctx context.Context) (int, error) {
	crd := &apiextensionsv1.CustomResourceDefinition{}
	if err := h.Client.Get(ctx, client.ObjectKey{Name: "managementclusters." + fleetv1.GroupVersion.Group}, crd); err != nil {
		return 0, client.IgnoreNotFound(err)
	}
	if _, found := crd.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"].Properties["refresh"]; !found {
		return 1, nil
	}
	return 2, nil
}

// stopFormat1Hub scales a hub of storage format 1 to zero. It would take migrated objects for invalid ones, and report their
// clusters as unreachable. Helm scales the new hub up.
func (h Installer) stopFormat1Hub(ctx context.Context) error {
	if format, err := h.storageFormat(ctx); err != nil || format != 1 {
		return err
	}
	d, err := h.deployment(ctx)
	if err != nil || d == nil {
		return err
	}
	h.printf("Stopping the hub to migrate its objects from storage format 1.")
	if err := h.Client.Patch(ctx, d, mergePatch(`{"spec":{"replicas":0}}`)); err != nil {
		return fmt.Errorf("stopping the hub: %w", err)
	}
	err = wait.PollUntilContextTimeout(ctx, pollInterval, h.Timeout, true, func(ctx context.Context) (bool, error) {
		err := h.Client.Get(ctx, hubKey, d)
		return d.Status.Replicas == 0, err
	})
	if err != nil {
		return fmt.Errorf("waiting for the pods of Deployment %s to stop: %w; run this command again", hubKey, err)
	}
	return nil
}

func mergePatch(text string) client.Patch { return client.RawPatch(types.MergePatchType, []byte(text)) }

// Migrate converts the ManagementClusters of storage format 1 and returns their number. It is idempotent, and continues
// after an object fails. The hub converts all other objects itself.
func (h Installer) Migrate(ctx context.Context) (int, error) {
	format, err := h.storageFormat(ctx)
	if err != nil || format == 0 {
		return 0, err
	}
	var all fleetv1.ManagementClusterList
	if err := h.Client.List(ctx, &all); err != nil {
		return 0, fmt.Errorf("listing ManagementClusters: %w", err)
	}
	var errs []error
	for _, mc := range all.Items {
		// The current CRD adds the default of spec.refresh. Then only the status shows which hub has read it last.
		if format == 1 || mc.Status.Engine != nil && mc.Status.Engine.KeyPrefix != "" {
			errs = append(errs, h.migrate(ctx, &mc))
		}
	}
	return len(errs), errors.Join(errs...)
}

// migrate writes the spec last, since the hub starts to use the ManagementCluster then.
func (h Installer) migrate(ctx context.Context, mc *fleetv1.ManagementCluster) error {
	name := client.ObjectKeyFromObject(mc)
	if err := client.IgnoreAlreadyExists(h.Client.Create(ctx, secretsBinding(mc.Namespace))); err != nil {
		return fmt.Errorf("granting the hub access to the Secret of ManagementCluster %s: %w", name, err)
	}
	secret := &corev1.Secret{Namespace: mc.Namespace, Name: mc.Spec.KubeconfigSecretRef.Name}
	err := h.Client.Patch(ctx, secret, mergePatch(fmt.Sprintf(`{"metadata":{"labels":{%q:"true"}}}`, fleetv1.CredentialLabel)))
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("labeling the Secret of ManagementCluster %s: %w", name, err)
	}
	refresh := fleetv1.RefreshK8sd
	if mc.Spec.Engine == fleetv1.EngineProvider { //nolint:staticcheck // it is the default of format 1
		refresh = fleetv1.RefreshProvider
	} else if err := h.setRefresh(ctx, mc, refresh); err != nil {
		return fmt.Errorf("setting spec.refresh of ManagementCluster %s: %w", name, err)
	}
	h.printf("Migrated ManagementCluster %s: engine %s, refresh %s.", name, mc.Spec.Engine, refresh)
	return nil
}

// setRefresh retries for some seconds while the field is refused: an API server needs time to load a replaced admission policy.
func (h Installer) setRefresh(ctx context.Context, mc *fleetv1.ManagementCluster, refresh fleetv1.Refresh) error {
	var err error
	_ = wait.PollUntilContextTimeout(ctx, pollInterval, 10*time.Second, true, func(context.Context) (bool, error) { // err has the result
		err = h.Client.Patch(ctx, mc, mergePatch(fmt.Sprintf(`{"spec":{"refresh":%q}}`, refresh)))
		return !apierrors.IsInvalid(err) || len(mc.Spec.Unknown) > 0, nil
	})
	if apierrors.IsInvalid(err) {
		return fmt.Errorf("%w; if refresh is the unknown field, install the new manifests first, or run %s", err, term.ForHub("windlass", h.Flags)+" init")
	}
	return err
}

// secretsBinding is the RoleBinding that the chart creates in its namespaces. A hub of format 1 could read Secrets in all of them.
func secretsBinding(namespace string) *rbacv1.RoleBinding {
	const name = "windlass-hub-secrets"
	return &rbacv1.RoleBinding{
		Namespace: namespace, Name: name,
		RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: name},
		Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: config.Namespace, Name: hubKey.Name}},
	}
}
