// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/windlass-dev/windlass/engine/capi"
)

// Deleting a namespace also deletes the hub's RoleBindings there. The hub cannot tell that from revoked access, so it continues with the
// other namespaces, and treats the clusters of this one as unreachable.

var listClusters = permission{verb: "list", resource: schema.GroupResource{Group: capi.Group, Resource: "clusters"}}

// forbiddenNamespaces returns the namespaces in which the hub may not list Clusters. It returns none if no other would remain, since the
// whole management cluster is unauthorized then.
func (r reviewer) forbiddenNamespaces(ctx context.Context) ([]string, error) {
	registered := len(r.namespaces)
	if registered < 2 {
		return nil, nil
	}
	var forbidden []string
	for len(r.namespaces) > 0 {
		missing, err := r.missing(ctx, []permission{listClusters})
		if err != nil || len(missing) == 0 {
			return forbidden, err
		}
		forbidden = append(forbidden, missing[0].namespace)
		r.namespaces = r.namespaces[slices.Index(r.namespaces, missing[0].namespace)+1:]
	}
	if len(forbidden) == registered {
		return nil, nil
	}
	return forbidden, nil
}

// readableNamespaces is empty for all namespaces.
func (e *entry) readableNamespaces() []string {
	return slices.DeleteFunc(slices.Clone(e.namespaces), func(namespace string) bool { return slices.Contains(e.forbidden, namespace) })
}

// namespacesChanged reports whether the hub has lost or regained access to a namespace. That takes a request for each one, so an idle
// connection is checked only together with its other permissions.
func (p *Provider) namespacesChanged(ctx context.Context, e *entry, upgrading bool) bool {
	suspicious := len(e.forbidden) > 0 || !e.cache.failingSince().IsZero()
	due := upgrading || suspicious || len(e.permissions.due(p.opts.Clock.Now())) > 0
	if !due || p.Health(e.Name).State != Ready {
		return false
	}
	forbidden, err := reviewer{p, e.Cluster.GetClient(), e.probe, e.namespaces}.forbiddenNamespaces(ctx)
	return err == nil && !slices.Equal(forbidden, e.forbidden)
}
