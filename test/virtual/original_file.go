// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"context"
	"encoding/json"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// SaveFile writes the current versions and machine templates of a cluster without a ClusterClass into a file, and applies that as a field
// manager. It returns a function that applies the file again, and overrules conflicts.
func (o Owner) SaveFile(manager string) (apply func()) {
	var file []*unstructured.Unstructured
	for _, g := range o.env.groupsOf(o.cluster) {
		manifest := &unstructured.Unstructured{}
		manifest.SetGroupVersionKind(g.object.GroupVersionKind())
		manifest.SetNamespace(g.object.GetNamespace())
		manifest.SetName(g.object.GetName())
		version, template := g.paths()
		for _, path := range [][]string{version, template[:len(template)-1], {"spec", "clusterName"}} {
			if value, found, _ := unstructured.NestedFieldCopy(g.object.Object, path...); found {
				o.env.must(unstructured.SetNestedField(manifest.Object, value, path...))
			}
		}
		file = append(file, manifest)
	}
	apply = func() {
		for _, manifest := range file {
			body, err := json.Marshal(manifest)
			o.env.must(err)
			patch := client.RawPatch(types.ApplyPatchType, body)
			o.env.must(o.env.Client(o.cluster.server).Patch(context.Background(), manifest.DeepCopy(), patch, client.FieldOwner(manager), client.ForceOwnership))
		}
	}
	apply()
	return apply
}

// RegisterGuard sets spec.guardVersions of a ManagementCluster. The admission policy applies only to the GitOps tool.
func (e *Env) RegisterGuard(managementCluster string) {
	Edit(e, managementCluster, func(mc *fleetv1.ManagementCluster) { mc.Spec.GuardVersions = true })
	e.probe(managementCluster)
}
