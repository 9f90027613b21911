// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/restmapper"
)

// sparseMapper keeps only the mappings that it has returned. At its first use, the mapper of controller-runtime loads every kind
// of an API server, which takes more memory than the cached objects of a small management cluster.
type sparseMapper struct {
	// RESTMapper has the methods that the hub does not call.
	meta.RESTMapper

	known     meta.RESTMapper
	discovery discovery.DiscoveryInterface

	mu    sync.Mutex
	found map[mappingQuery]*meta.RESTMapping
}

type mappingQuery struct {
	kind     schema.GroupKind
	versions string
}

// newSparseMapper returns a mapper that discovers the kinds that are not known. It uses complete for anything but RESTMapping.
func newSparseMapper(known, complete meta.RESTMapper, d discovery.DiscoveryInterface) *sparseMapper {
	return &sparseMapper{RESTMapper: complete, known: known, discovery: d, found: map[mappingQuery]*meta.RESTMapping{}}
}

// RESTMapping returns a NoKindMatchError only if the API server lacks the kind. That result is not kept, since its CRD may be
// installed later.
func (m *sparseMapper) RESTMapping(kind schema.GroupKind, versions ...string) (*meta.RESTMapping, error) {
	if mapping, err := m.known.RESTMapping(kind, versions...); err == nil {
		return mapping, nil
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	query := mappingQuery{kind, strings.Join(versions, ",")}
	if mapping := m.found[query]; mapping != nil {
		return mapping, nil
	}
	group, err := m.discoverGroup(kind.Group)
	if err != nil {
		return nil, fmt.Errorf("discovering %s: %w", kind, err)
	}
	mapping, err := group.RESTMapping(kind, versions...)
	if err != nil {
		return nil, err
	}
	m.found[query] = mapping
	m.found[mappingQuery{kind, mapping.GroupVersionKind.Version}] = mapping // A client asks for this next.
	return mapping, nil
}

// discoverGroup returns a mapper for one API group, which may not exist.
func (m *sparseMapper) discoverGroup(name string) (meta.RESTMapper, error) {
	all, err := m.discovery.WithLegacy().ServerGroups() // Aggregated discovery would return the kinds of all groups.
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(all.Groups, func(g metav1.APIGroup) bool { return g.Name == name })
	if i < 0 {
		return meta.NewDefaultRESTMapper(nil), nil
	}
	group := &restmapper.APIGroupResources{Group: all.Groups[i], VersionedResources: map[string][]metav1.APIResource{}}
	for _, v := range group.Group.Versions {
		resources, err := m.discovery.ServerResourcesForGroupVersion(v.GroupVersion)
		if apierrors.IsNotFound(err) {
			continue // Its last CRD was just deleted.
		}
		if err != nil {
			return nil, err
		}
		group.VersionedResources[v.Version] = resources.APIResources
	}
	return restmapper.NewDiscoveryRESTMapper([]*restmapper.APIGroupResources{group}), nil
}
