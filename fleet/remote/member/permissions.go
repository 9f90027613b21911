// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// permission is an RBAC permission that the hub needs in a management cluster.
type permission struct {
	verb     string
	resource schema.GroupResource
	// name limits it to one object.
	name string
	// everywhere means that it is needed cluster-wide, regardless of the watched namespaces.
	everywhere bool
	// upgrade means that it is needed only to upgrade clusters, and not to read them.
	upgrade bool
}

// String is, for example, "patch machines.cluster.x-k8s.io".
func (r permission) String() string { return r.verb + " " + r.resource.String() }

// permissionsFor lists the permissions that the hub needs in a management cluster. controlPlanes can be upgraded
// in place, and others cannot. A test checks that the roles in config/member grant the same permissions.
func permissionsFor(spec *fleetv1.ManagementClusterSpec, controlPlanes, others []schema.GroupResource) []permission {
	var all []permission
	need := func(like permission, resource string, verbs ...string) {
		for _, verb := range verbs {
			like.verb, like.resource = verb, schema.ParseGroupResource(resource)
			all = append(all, like)
		}
	}
	const clusters, machines = "clusters.cluster.x-k8s.io", "machines.cluster.x-k8s.io"
	owners := []string{"machinedeployments.cluster.x-k8s.io"}
	for _, resource := range controlPlanes {
		owners = append(owners, resource.String())
	}
	for _, resource := range append([]string{clusters, machines, "machinesets.cluster.x-k8s.io"}, owners...) {
		need(permission{}, resource, "list", "watch")
	}
	for _, resource := range others {
		need(permission{}, resource.String(), "list", "watch")
	}
	need(permission{}, clusters, "get")
	need(permission{everywhere: true}, "leases.coordination.k8s.io", "list")
	need(permission{everywhere: true, name: "kube-system"}, "namespaces", "get")
	if spec.Access != fleetv1.AccessUpgrade {
		return all
	}
	need(permission{upgrade: true}, clusters, "patch")
	need(permission{upgrade: true}, machines, "patch")
	for _, resource := range owners {
		need(permission{upgrade: true}, resource, "get", "patch")
	}
	if spec.ClusterAPI {
		need(permission{upgrade: true}, clusters, "replace") // writes.yaml requires this verb for version changes.
		need(permission{upgrade: true}, "*.infrastructure.cluster.x-k8s.io", "get")
		for _, resource := range others {
			need(permission{upgrade: true}, resource.String(), "get", "patch")
		}
	}
	if spec.Engine == fleetv1.EngineAgent {
		return all
	}
	need(permission{upgrade: true}, machines, "get")
	if spec.Refresh != fleetv1.RefreshK8sd {
		need(permission{upgrade: true}, "events", "list")
	} else {
		need(permission{upgrade: true}, "secrets", "get")
		need(permission{upgrade: true}, "configmaps", "get", "create", "delete")
		need(permission{upgrade: true}, "events.events.k8s.io", "create")
	}
	return all
}

// permissionsInterval is how often all permissions are rechecked. That takes about 25 requests, or 50 and one for each namespace.
const permissionsInterval = time.Hour

// readSecrets is the permission to read the kubeconfigs of workload clusters, which drains need.
var readSecrets = permission{verb: "get", resource: schema.GroupResource{Resource: "secrets"}}

// permissions tracks the permissions that the hub needs in one management cluster, and those missing at the last
// check.
type permissions struct {
	spec      *fleetv1.ManagementClusterSpec
	reviewer  reviewer
	needed    []permission
	missing   []missingPermission
	checkedAt time.Time
	// drain is whether the hub had readSecrets at drainCheckedAt.
	drain          bool
	drainCheckedAt time.Time

	confinement confinement
	guard       guardTest
}

// newPermissions returns the permissions needed in a management cluster that serves these kinds.
func newPermissions(spec *fleetv1.ManagementClusterSpec, r reviewer, kinds capi.Kinds, mapper meta.RESTMapper) (*permissions, error) {
	var of [2][]schema.GroupResource
	for i, list := range [...][]schema.GroupVersionKind{kinds.ControlPlanes, kinds.OtherControlPlanes} {
		for _, gvk := range list {
			mapping, err := mapper.RESTMapping(gvk.GroupKind(), gvk.Version)
			if err != nil {
				return nil, err
			}
			of[i] = append(of[i], mapping.Resource.GroupResource())
		}
	}
	return &permissions{spec: spec, reviewer: r, needed: permissionsFor(spec, of[0], of[1])}, nil
}

// missingPermission is a permission that the hub lacks in a namespace, or cluster-wide if the namespace is empty.
type missingPermission struct {
	permission
	namespace string
}

func (m missingPermission) String() string {
	if m.namespace == "" {
		return m.permission.String()
	}
	return m.permission.String() + " in namespace " + m.namespace
}

// notPermittedError lists the missing permissions for reading a management cluster.
type notPermittedError struct{ text string }

func (e *notPermittedError) Error() string { return e.text }

// due returns the permissions to check now. Missing ones are rechecked on every call, so that a new role takes effect quickly.
func (r *permissions) due(now time.Time) (due []permission) {
	for _, m := range r.missing {
		due = append(due, m.permission)
	}
	if len(due) == 0 && now.Sub(r.checkedAt) >= permissionsInterval {
		due = slices.Clone(r.needed)
	}
	if now.Sub(r.drainCheckedAt) >= infoInterval {
		due = append(due, readSecrets)
	}
	return due
}

// check reviews the permissions that are due. After an error the last results stay, and the next call repeats the review.
func (r *permissions) check(ctx context.Context, now time.Time) error {
	due := r.due(now)
	missing, err := r.reviewer.missing(ctx, due)
	if err != nil {
		return err
	}
	isSecrets := func(m missingPermission) bool { return m.permission == readSecrets }
	if slices.Contains(due, readSecrets) {
		r.drain = !slices.ContainsFunc(missing, isSecrets)
		r.drainCheckedAt = now
	}
	if slices.ContainsFunc(due, func(p permission) bool { return p != readSecrets }) {
		r.missing = slices.DeleteFunc(missing, isSecrets)
		r.checkedAt = now
	}
	return nil
}

// checkFirst is check for a new connection, whose caches would never sync without the permissions to read.
func (r *permissions) checkFirst(ctx context.Context, now time.Time) error {
	if err := r.check(ctx, now); err != nil {
		return err
	}
	return r.readError()
}

// readError returns an error if the last check found that the management cluster cannot even be read.
func (r *permissions) readError() error {
	if slices.ContainsFunc(r.missing, func(m missingPermission) bool { return !m.upgrade }) {
		return &notPermittedError{r.explain()}
	}
	return nil
}

// explain describes the missing permissions and how to grant them.
func (r *permissions) explain() string {
	if len(r.missing) == 0 {
		return ""
	}
	const shown = 6
	var words []string
	for _, m := range r.missing[:min(len(r.missing), shown)] {
		words = append(words, m.String())
	}
	if more := len(r.missing) - shown; more > 0 {
		words = append(words, fmt.Sprintf("and %d more", more))
	}
	return fmt.Sprintf("the hub's ServiceAccount may not %s; register the management cluster again", strings.Join(words, ", "))
}
