// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/notify"
)

// savedKinds has each request before its effect, so that a stop which is carried out during the backup is in one of them.
// WorkloadClusters and CheckRuns are observed again.
var savedKinds = []string{
	"RolloutAction", "Approval", "RolloutPolicy", "Rollout", "ClusterUpgrade", "RolloutRecord",
	"Freeze", "VersionCatalog", "MaintenanceCalendar", "Check", "ClusterRepository", "ManagementCluster",
}

// secretFields are the fields with which a kind names a Secret of its namespace.
var secretFields = map[string][][]string{
	"ManagementCluster": {{"spec", "kubeconfigSecretRef", "name"}},
	"ClusterRepository": {{"spec", "secretRef", "name"}},
	"VersionCatalog":    {{"spec", "secretRef", "name"}},
	"Check":             {{"spec", "prometheus", "secretRef", "name"}, {"spec", "webhook", "secretRef", "name"}},
}

// TakeBackup reads all namespaces of a hub. The warnings name Secrets that objects refer to, and that do not exist, and a
// size that a restore would refuse.
func TakeBackup(ctx context.Context, hub client.Reader, hubID string, now time.Time) (a *Archive, warnings []string, err error) {
	a = &Archive{header: header{archiveKind, archiveFormat}, HubID: hubID, TakenAt: now.UTC().Truncate(time.Second)}
	for _, kind := range savedKinds {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(fleetv1.GroupVersion.WithKind(kind + "List"))
		if err := hub.List(ctx, list); err != nil {
			return nil, nil, fmt.Errorf("listing %s objects: %w", kind, err)
		}
		for i := range list.Items {
			o := &list.Items[i]
			if isRestoring(o) {
				return nil, nil, fmt.Errorf("the restore of %s %s has not finished; repeat it first", kind, client.ObjectKeyFromObject(o))
			}
			a.add(o)
		}
	}
	if len(a.Items) == 0 { // A scheduled backup of a new hub would replace the one that it needs.
		return nil, nil, errors.New("the hub has no objects to save; check the context")
	}
	if err := a.addReachedClusters(ctx, hub); err != nil {
		return nil, nil, err
	}
	if warnings, err = a.addSecrets(ctx, hub); err != nil {
		return nil, nil, err
	}
	if a.RoleBindings, err = readRoleBindings(ctx, hub, a.Items); err != nil {
		return nil, nil, err
	}
	tooLarge, err := a.sizeWarnings(maxBytes)
	return a, append(warnings, tooLarge...), err
}

// addReachedClusters sets fleetv1.ReachedClustersAnnotation on the saved ManagementClusters.
func (a *Archive) addReachedClusters(ctx context.Context, hub client.Reader) error {
	clusters := &fleetv1.WorkloadClusterList{}
	if err := hub.List(ctx, clusters); err != nil {
		return fmt.Errorf("listing WorkloadCluster objects: %w", err)
	}
	for _, o := range a.Items {
		if o.GetKind() != "ManagementCluster" {
			continue
		}
		if keys := model.ReachedClusters(o, clusters.Items); keys != "" {
			o.SetAnnotations(labels.Merge(o.GetAnnotations(), labels.Set{fleetv1.ReachedClustersAnnotation: keys}))
		}
	}
	return nil
}

func (a *Archive) addSecrets(ctx context.Context, hub client.Reader) (warnings []string, err error) {
	for _, ref := range secretsOf(a.Items) {
		secret := &unstructured.Unstructured{}
		secret.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Secret"))
		switch err := hub.Get(ctx, ref.key, secret); {
		case err == nil:
			a.add(secret)
		case !apierrors.IsNotFound(err):
			return nil, fmt.Errorf("reading Secret %s: %w", ref.key, err)
		case ref.neededBy != "":
			warnings = append(warnings, fmt.Sprintf("Secret %s of %s does not exist, so the backup lacks it", ref.key, ref.neededBy))
		}
	}
	return warnings, nil
}

func (a *Archive) add(o *unstructured.Unstructured) {
	if !slices.Contains(appliedKinds, o.GetKind()) {
		o.SetManagedFields(nil)
	}
	a.Items = append(a.Items, o)
}

// secretRef is a Secret that the hub reads. neededBy is empty for an optional one.
type secretRef struct {
	key      client.ObjectKey
	neededBy string
}

// secretsOf returns each Secret once that the hub reads for some objects.
func secretsOf(items []*unstructured.Unstructured) (all []secretRef) {
	for _, o := range items {
		add := func(name, neededBy string) {
			key := client.ObjectKey{Namespace: o.GetNamespace(), Name: name}
			if name != "" && !slices.ContainsFunc(all, func(ref secretRef) bool { return ref.key == key }) {
				all = append(all, secretRef{key, neededBy})
			}
		}
		for _, path := range secretFields[o.GetKind()] {
			name, _, _ := unstructured.NestedString(o.Object, path...) // The schema allows only a string.
			add(name, o.GetKind()+" "+o.GetName())
		}
		if o.GetKind() == "ManagementCluster" {
			mc := &fleetv1.ManagementCluster{}
			mc.Name = o.GetName()
			add(mc.RenewedTokenSecret(), "")
			add(mc.HashKeySecret(), "")
		}
		add(notify.SecretName, "")
	}
	return all
}
