// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package doctor

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// catalogs reports the VersionCatalogs that are not ready, and those that a policy follows and that do not exist.
func (d *Diagnosis) catalogs(all *fleetv1.VersionCatalogList, policies []fleetv1.RolloutPolicy) {
	if all == nil {
		return
	}
	for _, c := range all.Items {
		ready := meta.FindStatusCondition(c.Status.Conditions, fleetv1.ReadyCondition)
		if ready == nil || ready.Status == metav1.ConditionTrue {
			continue
		}
		message := ready.Message
		if c.Status.Failures > 0 {
			message += "; the next attempt is at " + fleetv1.UntilText(c.Status.NextReadAt)
		}
		d.toDo("kubectl edit versioncatalog "+c.Name+" -n "+c.Namespace, "VersionCatalog %s in namespace %s is not ready: %s", c.Name, c.Namespace, message)
	}
	for _, p := range policies {
		f := p.Spec.Target.Follow
		if f != nil && !slices.ContainsFunc(all.Items, func(c fleetv1.VersionCatalog) bool { return c.Namespace == p.Namespace && c.Name == f.Catalog }) {
			d.toDo("kubectl apply -n "+p.Namespace+" -f …", "policy %s in namespace %s starts nothing, because VersionCatalog %s does not exist; apply its manifest",
				p.Name, p.Namespace, f.Catalog)
		}
	}
}
