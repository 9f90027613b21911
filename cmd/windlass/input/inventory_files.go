// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package input

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// InventoryNamespace returns the given namespace, else that of the clusters, else that of the catalogs. It is empty if there is none.
func InventoryNamespace(objects *model.Snapshot, given string) (string, error) {
	found := namespacesOf(objects.WorkloadClusters)
	if len(found) == 0 {
		found = namespacesOf(objects.Catalogs)
	}
	if given == "" && len(found) > 1 {
		return "", fmt.Errorf("the files have several namespaces (%s); choose one with --namespace", strings.Join(found, ", "))
	}
	return cmp.Or(given, cmp.Or(found...)), nil
}

func namespacesOf[T metav1.Object](objects []T) (all []string) {
	for _, o := range objects {
		if namespace := o.GetNamespace(); namespace != "" && !slices.Contains(all, namespace) {
			all = append(all, namespace)
		}
	}
	return all
}

// Restrict removes the clusters and catalogs of other namespaces, and returns notes that name them. Those without a namespace get this one.
func Restrict(objects *model.Snapshot, namespace string) []string {
	return append(restrict(&objects.WorkloadClusters, "WorkloadCluster", namespace), restrict(&objects.Catalogs, "VersionCatalog", namespace)...)
}

func restrict[T metav1.Object](objects *[]T, kind, namespace string) []string {
	var kept []T
	var skipped []string
	for _, o := range *objects {
		if o.SetNamespace(cmp.Or(o.GetNamespace(), namespace)); o.GetNamespace() == namespace {
			kept = append(kept, o)
		} else {
			skipped = append(skipped, o.GetNamespace()+"/"+o.GetName())
		}
	}
	if *objects = kept; len(skipped) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("skipped %s objects outside namespace %s: %s", kind, namespace, policy.JoinNames(skipped))}
}

// ApplyCatalogs gives the catalogs of files the status that they would have on a hub with the stored ones, before it reads
// their sources again.
func ApplyCatalogs(objects *model.Snapshot, stored []*fleetv1.VersionCatalog, now time.Time) {
	for _, c := range objects.Catalogs {
		if i := slices.IndexFunc(stored, func(other *fleetv1.VersionCatalog) bool { return other.Name == c.Name }); i >= 0 {
			c.Status = stored[i].Status
			if c.Spec.Versions == nil { // Applying the file keeps those of catalog add.
				c.Spec.Versions = stored[i].Spec.Versions
			}
		}
		c.Status.Versions = model.WithListed(c, nil, now)
	}
}
