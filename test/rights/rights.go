// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package rights tells whether a user of an API server has exactly the rights that it needs: those that it has used.
package rights

import (
	"context"
	"path"
	"slices"
	"strings"

	authorizationv1 "k8s.io/api/authorization/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	auditv1 "k8s.io/apiserver/pkg/apis/audit/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/test/env"
)

// Difference between the rights that a user has and those that it needs. Each is written like "get secrets".
type Difference struct {
	// Unused are rights that it has and never used.
	Unused []string
	// Forbidden is what it tried without the right to.
	Forbidden []string
}

// Check compares what a user may do in a namespace with what it has done in any since the API server started. The user must be one
// that is listed in test/env/testdata/audit.yaml.
func Check(ctx context.Context, s *env.Server, user, namespace string) (Difference, error) {
	cfg := rest.CopyConfig(s.Config)
	cfg.Impersonate.UserName = user
	c, err := client.New(cfg, client.Options{})
	if err != nil {
		return Difference{}, err
	}
	may := &authorizationv1.SelfSubjectRulesReview{Spec: authorizationv1.SelfSubjectRulesReviewSpec{Namespace: namespace}}
	if err := c.Create(ctx, may); err != nil {
		return Difference{}, err
	}
	did, err := s.Requests(user)
	return Compare(may.Status.ResourceRules, did), err
}

// ServeManagedControlPlanes installs the kinds of AKS and GKE, without which the hub cannot use its rights to them.
func ServeManagedControlPlanes(ctx context.Context, s *env.Server) error {
	v := schema.GroupVersion{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta1"}
	return s.InstallSchemaless(ctx, v.WithKind("AzureManagedControlPlane"), v.WithKind("AzureASOManagedControlPlane"), v.WithKind("GCPManagedControlPlane"))
}

// Compare compares rights with requests.
func Compare(rules []authorizationv1.ResourceRule, requests []auditv1.Event) Difference {
	var d Difference
	used := map[string]bool{}
	for _, r := range requests {
		if r.ObjectRef == nil {
			continue // a path that is no resource
		}
		group, resource := r.ObjectRef.APIGroup, path.Join(r.ObjectRef.Resource, r.ObjectRef.Subresource)
		if r.Annotations["authorization.k8s.io/decision"] == "forbid" {
			d.Forbidden = append(d.Forbidden, right(r.Verb, group, resource, r.ObjectRef.Name))
		}
		used[right(r.Verb, group, resource, "")], used[right(r.Verb, group, "*", "")] = true, true
		used[right(r.Verb, group, resource, r.ObjectRef.Name)] = true
		// Such a watch begins with a list. Kubernetes before 1.34 refuses it, and the client then sends a list and a watch.
		if strings.Contains(r.RequestURI, "sendInitialEvents=true") {
			used[right("list", group, resource, "")], used[right("list", group, "*", "")] = true, true
		}
	}
	for _, one := range list(rules) {
		if !used[one] {
			d.Unused = append(d.Unused, one)
		}
	}
	slices.Sort(d.Forbidden)
	d.Forbidden = slices.Compact(d.Forbidden)
	return d
}

// list is every right in the rules once, but for those that everybody has: to ask who they are, and what they may do.
func list(rules []authorizationv1.ResourceRule) []string {
	var all []string
	for _, rule := range rules {
		names := rule.ResourceNames
		if len(names) == 0 {
			names = []string{""}
		}
		for _, group := range rule.APIGroups {
			if group == "authentication.k8s.io" || group == authorizationv1.GroupName {
				continue
			}
			for _, resource := range rule.Resources {
				for _, verb := range rule.Verbs {
					for _, name := range names {
						all = append(all, right(verb, group, resource, name))
					}
				}
			}
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// right is for example "patch machines.cluster.x-k8s.io" or, for one object, "get namespaces kube-system".
func right(verb, group, resource, name string) string {
	return strings.TrimSpace(verb + " " + schema.GroupResource{Group: group, Resource: resource}.String() + " " + name)
}
