// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"context"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery"

	"github.com/windlass-dev/windlass/engine/capi"
)

// otherControlPlanes returns the preferred versions of the served control plane kinds that cannot be upgraded in
// place.
func otherControlPlanes(d discovery.DiscoveryInterface, inPlace []schema.GroupVersionKind) ([]schema.GroupVersionKind, error) {
	groups, err := d.ServerGroups()
	if err != nil {
		return nil, err
	}
	known := map[string]bool{}
	for _, gvk := range inPlace {
		known[gvk.Kind] = gvk.Group == capi.ControlPlaneGroup
	}
	var found []schema.GroupVersionKind
	for _, group := range groups.Groups {
		if group.Name != capi.ControlPlaneGroup && group.Name != capi.InfrastructureGroup {
			continue
		}
		for _, v := range append([]metav1.GroupVersionForDiscovery{group.PreferredVersion}, group.Versions...) {
			resources, err := d.ServerResourcesForGroupVersion(v.GroupVersion)
			if err != nil {
				return nil, err
			}
			for _, r := range resources.APIResources {
				if strings.HasSuffix(r.Kind, "ControlPlane") && capi.ProviderOf(r.Kind).Group == group.Name && !strings.Contains(r.Name, "/") && !known[r.Kind] {
					known[r.Kind] = true
					found = append(found, schema.FromAPIVersionAndKind(v.GroupVersion, r.Kind))
				}
			}
		}
	}
	return found, nil
}

// listable returns the kinds that the hub may list. A registration of storage format 1 has no permissions for other control planes;
// their clusters are reported as unsupported, and the management cluster stays usable.
func listable(ctx context.Context, r reviewer, mapper meta.RESTMapper, kinds []schema.GroupVersionKind) ([]schema.GroupVersionKind, error) {
	needed := make([]permission, len(kinds))
	for i, gvk := range kinds {
		mapping, err := mapper.RESTMapping(gvk.GroupKind(), gvk.Version)
		if err != nil {
			return nil, err
		}
		needed[i] = permission{verb: "list", resource: mapping.Resource.GroupResource()}
	}
	missing, err := r.missing(ctx, needed)
	if err != nil {
		return nil, err
	}
	var found []schema.GroupVersionKind
	for i, gvk := range kinds {
		if !slices.ContainsFunc(missing, func(m missingPermission) bool { return m.permission == needed[i] }) {
			found = append(found, gvk)
		}
	}
	return found, nil
}
