// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// A server-side apply removes a field only if no other manager owns it, and the API server gives all fields of a new object to its
// creator. A cluster that is removed from a policy in Git would therefore stay in the restored one. A second write returns the fields
// to their managers, and a Secret to its ManagementCluster, whose new UID is known by then.

// appliedKinds are the restored kinds that users may keep in Git. The managedFields of the others would only enlarge the backup.
var appliedKinds = []string{
	"Secret", "ManagementCluster", "ClusterRepository", "MaintenanceCalendar", "Check", "VersionCatalog", "Freeze", "RolloutPolicy",
}

// Field managers.
const (
	// creator creates the objects. One that still has this manager lacks the second write.
	creator = "windlass-restore"
	// annotator makes the second write, and owns fleetv1.RestoredFromAnnotation from then on.
	annotator = "windlass-restore-metadata"
	// unknownManager is the API server's name for the owner of fields without a record.
	unknownManager = "before-first-apply"
)

// lacksOwners reports whether a restore has created an object, and has not made the second write.
func lacksOwners(o client.Object) bool {
	return slices.ContainsFunc(o.GetManagedFields(), func(e metav1.ManagedFieldsEntry) bool { return e.Manager == creator })
}

// restoreOwners makes the second write to the object that was created from a saved one.
func restoreOwners(ctx context.Context, hub client.Client, from client.Object) error {
	current := from.DeepCopyObject().(client.Object)
	if err := hub.Get(ctx, client.ObjectKeyFromObject(from), current); err != nil || !lacksOwners(current) {
		return client.IgnoreNotFound(err)
	}
	kind, err := hub.GroupVersionKindFor(from)
	if err != nil {
		return err
	}
	next := current.DeepCopyObject().(client.Object)
	next.SetManagedFields(fieldManagers(from.GetManagedFields(), current.GetManagedFields(), kind.GroupVersion().String()))
	if owner, found := secretOwner(from); found && isManagementCluster(owner) {
		mc := &fleetv1.ManagementCluster{}
		if err := hub.Get(ctx, client.ObjectKey{Namespace: from.GetNamespace(), Name: owner.Name}, mc); client.IgnoreNotFound(err) != nil {
			return err
		}
		if owner.UID = mc.UID; owner.UID != "" {
			next.SetOwnerReferences([]metav1.OwnerReference{owner})
		}
	}
	return hub.Patch(ctx, next, client.MergeFromWithOptions(current, client.MergeFromWithOptimisticLock{}), client.FieldOwner(annotator))
}

// fieldManagers returns the saved managers, and those that have written to the restored object since.
//
// Without saved ones, the fields get no owner: a guess could let a GitOps tool remove a pause or a block that it has not set. The next
// apply then owns what it sets, so that later removals work.
func fieldManagers(saved, current []metav1.ManagedFieldsEntry, apiVersion string) []metav1.ManagedFieldsEntry {
	ownAnnotation := func(manager string) metav1.ManagedFieldsEntry {
		return metav1.ManagedFieldsEntry{
			Manager: manager, Operation: metav1.ManagedFieldsOperationUpdate, APIVersion: apiVersion, FieldsType: "FieldsV1",
			FieldsV1: metav1.NewFieldsV1(fmt.Sprintf(`{"f:metadata":{"f:annotations":{%q:{}}}}`, "f:"+fleetv1.RestoredFromAnnotation)),
		}
	}
	if len(saved) == 0 {
		// Flux skips an object that equals its manifest, unless it finds this manager to replace.
		saved = []metav1.ManagedFieldsEntry{ownAnnotation(unknownManager)}
	}
	isOfStatus := func(e metav1.ManagedFieldsEntry) bool { return e.Subresource != "" }
	managers := []metav1.ManagedFieldsEntry{ownAnnotation(annotator)}
	for _, e := range slices.Concat(slices.DeleteFunc(slices.Clone(saved), isOfStatus), current) {
		isSame := func(other metav1.ManagedFieldsEntry) bool {
			return other.Manager == e.Manager && other.Operation == e.Operation && other.Subresource == e.Subresource
		}
		if e.Manager != creator && !slices.ContainsFunc(managers, isSame) {
			managers = append(managers, e)
		}
	}
	return managers
}

// secretOwner returns the controller of a saved Secret, or else its first owner.
func secretOwner(o client.Object) (owner metav1.OwnerReference, found bool) {
	if _, isSecret := o.(*corev1.Secret); !isSecret || len(o.GetOwnerReferences()) == 0 {
		return owner, false
	}
	if controller := metav1.GetControllerOf(o); controller != nil {
		return *controller, true
	}
	return o.GetOwnerReferences()[0], true
}

func isManagementCluster(owner metav1.OwnerReference) bool {
	return owner.APIVersion == fleetv1.GroupVersion.String() && owner.Kind == "ManagementCluster"
}

// lostOwner is an owner of a Secret that no backup has, such as a SealedSecret.
type lostOwner struct {
	secret objectID
	owner  metav1.OwnerReference
}

// lostOwners returns the owners that some saved objects do not get back.
func lostOwners(saved []client.Object) (lost []lostOwner) {
	for _, o := range saved {
		if owner, found := secretOwner(o); found && !isManagementCluster(owner) {
			lost = append(lost, lostOwner{idOf(o), owner})
		}
	}
	return lost
}
