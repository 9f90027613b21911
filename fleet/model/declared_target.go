// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// If Git declares a cluster, the hub edits marked lines, and a chart may turn them into any field. It therefore cannot derive from the
// policy which fields change. This file derives what the cluster should show afterwards, such as the image ami-2 in one of its variables.

// DeclaredTarget is ClusterTarget for a cluster that Git declares. Markers decide what changes there, so the result only has
// expectations: a ClusterClass, variables and images, and in clusterAPI.values the names of the values that the inventory does not show.
// Its values are the cluster's own. The target must have clusterAPI.
func DeclaredTarget(t fleetv1.Target, wc *fleetv1.WorkloadCluster) (filled fleetv1.Target, missing []string) {
	expected, hasClass := &fleetv1.ClusterAPITarget{}, wc.Status.ClusterClass != ""
	if hasClass {
		expected.ClusterClass, expected.Variables = t.ClusterAPI.ClusterClass, t.ClusterAPI.Variables
	}
	var own []fleetv1.ReleaseValue
	var unseen []string
	seen := expected.ValueNames()
	t.ClusterAPI = new(*t.ClusterAPI)
	t.ClusterAPI.Images = usedImages(t.ClusterAPI, wc)
	expected.Images = t.ClusterAPI.Images
	for _, name := range t.ClusterAPI.ValueNames() {
		v, found := fleetv1.ValueFor(t.Values, name, wc.Labels)
		if found {
			own = append(own, fleetv1.ReleaseValue{Name: name, Value: v})
		}
		// Like any cluster with a ClusterClass, it does not wait for a value that only machine templates refer to.
		if !slices.Contains(seen, name) && (found || !hasClass || slices.Contains(t.ClusterAPI.MarkedValues(), name)) {
			unseen = append(unseen, name)
		}
	}
	if len(unseen) > 0 {
		expected.Values = unseen
	}
	t.ClusterAPI, t.Values = expected, own
	return t.ForCluster(wc.Labels)
}

// valuesByName returns the values of a result of DeclaredTarget, or nil.
func valuesByName(filled fleetv1.Target) map[string]string {
	if len(filled.Values) == 0 {
		return nil
	}
	all := make(map[string]string, len(filled.Values))
	for _, v := range filled.Values {
		all[v.Name] = v.Value
	}
	return all
}

// hasCommitted reports whether a cluster was last verified with those of its values that the inventory does not show, and
// still has the machine templates of that time. Other templates may have other values.
func hasCommitted(wc *fleetv1.WorkloadCluster, t *fleetv1.ClusterAPITarget, values map[string]string) bool {
	if len(t.MarkedValues()) == 0 {
		return true
	}
	entries := strings.Split(wc.Annotations[fleetv1.CommittedValuesAnnotation], ",")
	for _, o := range NodeGroupsOf(wc, policy.ControlPlaneFirst) {
		group := o.Kind + "/" + o.Name + ":"
		if slices.ContainsFunc(entries, func(e string) bool { return strings.HasPrefix(e, group) && e != group+o.MachineTemplate }) {
			return false
		}
	}
	return !slices.ContainsFunc(t.MarkedValues(), func(name string) bool { return !slices.Contains(entries, name+"="+values[name]) })
}

// upgradeRepository returns spec.repository of a ClusterUpgrade. An in-place upgrade has none, because it changes no spec.
func upgradeRepository(t fleetv1.Target, wc *fleetv1.WorkloadCluster, repo *fleetv1.ClusterRepository) *fleetv1.UpgradeRepository {
	if repo == nil || !Method(t.ClusterAPI).Traits().WritesVersion {
		return nil
	}
	filled, _ := DeclaredTarget(t, wc)
	timeout := repo.Spec.TimeoutOfSync(wc.Status.GitOps)
	return &fleetv1.UpgradeRepository{Name: repo.Name, SyncTimeout: metav1.Duration{Duration: timeout}, Values: valuesByName(filled)}
}
