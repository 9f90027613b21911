// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// right is something that the hub must be allowed to do in a management cluster.
type right struct {
	verb     string
	resource schema.GroupResource
	// name limits it to one object.
	name string
	// everywhere: it is needed in all namespaces, whichever are watched.
	everywhere bool
	// upgrade: it is needed only to upgrade clusters, and not to read them.
	upgrade bool
}

// String is, for example, "patch machines.cluster.x-k8s.io".
func (r right) String() string { return r.verb + " " + r.resource.String() }

// rightsFor lists what the hub needs in a management cluster, with the control planes that can be upgraded in place there, and
// others. The roles in config/member allow the same; a test compares them.
func rightsFor(spec *fleetv1.ManagementClusterSpec, controlPlanes, others []schema.GroupResource) []right {
	var all []right
	need := func(like right, resource string, verbs ...string) {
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
		need(right{}, resource, "list", "watch")
	}
	for _, resource := range others {
		need(right{}, resource.String(), "list", "watch")
	}
	need(right{}, clusters, "get")
	need(right{everywhere: true}, "leases.coordination.k8s.io", "list")
	need(right{everywhere: true, name: "kube-system"}, "namespaces", "get")
	if spec.Access != fleetv1.AccessUpgrade {
		return all
	}
	need(right{upgrade: true}, clusters, "patch")
	need(right{upgrade: true}, machines, "patch")
	for _, resource := range owners {
		need(right{upgrade: true}, resource, "get", "patch")
	}
	if spec.ClusterAPI {
		need(right{upgrade: true}, clusters, "replace") // by which writes.yaml lets the hub set versions
		need(right{upgrade: true}, "*.infrastructure.cluster.x-k8s.io", "get")
		for _, resource := range others {
			need(right{upgrade: true}, resource.String(), "get", "patch")
		}
	}
	if spec.Engine == fleetv1.EngineAgent {
		return all
	}
	need(right{upgrade: true}, machines, "get")
	if spec.Refresh != fleetv1.RefreshK8sd {
		need(right{upgrade: true}, "events", "list")
	} else {
		need(right{upgrade: true}, "secrets", "get")
		need(right{upgrade: true}, "configmaps", "get", "create", "delete")
		need(right{upgrade: true}, "events.events.k8s.io", "create")
	}
	return all
}

// rightsInterval is how often the hub asks again whether it still has every right: it takes some 25 requests.
const rightsInterval = time.Hour

// rights are what the hub needs in one management cluster, and what it lacked when it last asked.
type rights struct {
	spec    *fleetv1.ManagementClusterSpec
	needed  []right
	missing []missingRight
	asked   time.Time

	confinement confinement
}

// newRights are what the hub needs in a management cluster that serves these kinds.
func newRights(spec *fleetv1.ManagementClusterSpec, kinds capi.Kinds, mapper meta.RESTMapper) (*rights, error) {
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
	return &rights{spec: spec, needed: rightsFor(spec, of[0], of[1])}, nil
}

// missingRight is a right that the hub does not have in a namespace; without one, in no namespace.
type missingRight struct {
	right
	namespace string
}

func (m missingRight) String() string {
	if m.namespace == "" {
		return m.right.String()
	}
	return m.right.String() + " in namespace " + m.namespace
}

// notPermittedError says which rights for reading a management cluster are missing.
type notPermittedError struct{ text string }

func (e *notPermittedError) Error() string { return e.text }

// check asks which rights are missing, unless that was asked recently. While some are missing it asks for these each
// time, so that a role that is applied has an effect soon. It returns why no cluster may be upgraded there; if the
// management cluster may not even be read, that is the error.
func (r *rights) check(ctx context.Context, c client.Client, now time.Time) (notUpgraded string, err error) {
	ask := r.needed
	switch {
	case len(r.missing) > 0:
		ask = nil
		for _, m := range r.missing {
			ask = append(ask, m.right)
		}
	case !r.asked.IsZero() && now.Sub(r.asked) < rightsInterval:
		return "", nil
	}
	var missing []missingRight
	for _, needed := range ask {
		namespace, allowed, err := allowed(ctx, c, needed, r.spec.Namespaces)
		if err != nil {
			return "", fmt.Errorf("checking whether the hub may %s there: %w", needed, err)
		}
		if !allowed {
			missing = append(missing, missingRight{needed, namespace})
		}
	}
	r.missing, r.asked = missing, now
	why := r.explain()
	if slices.ContainsFunc(missing, func(m missingRight) bool { return !m.upgrade }) {
		return "", &notPermittedError{why}
	}
	return why, nil
}

// explain says which rights are missing, and what gives them.
func (r *rights) explain() string {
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

// allowed asks whether the hub has a right in these namespaces; in all, if the list is empty. If not, it returns the
// first of them in which it has not.
func allowed(ctx context.Context, c client.Client, r right, namespaces []string) (notIn string, ok bool, err error) {
	ask := func(namespace string) (bool, error) {
		review := &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{
			ResourceAttributes: &authorizationv1.ResourceAttributes{
				Namespace: namespace, Verb: r.verb, Group: r.resource.Group, Resource: r.resource.Resource, Name: r.name,
			},
		}}
		err := c.Create(ctx, review)
		return review.Status.Allowed, err
	}
	// Most have a ClusterRoleBinding, so one question is enough for any number of namespaces.
	ok, err = ask(metav1.NamespaceAll)
	if ok || err != nil || r.everywhere {
		return "", ok, err
	}
	for _, namespace := range namespaces {
		if ok, err = ask(namespace); !ok || err != nil {
			return namespace, false, err
		}
	}
	return "", len(namespaces) > 0, nil
}
