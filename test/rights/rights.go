// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package rights checks that a user of an API server has exactly the RBAC permissions that it uses.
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

// Difference lists the mismatches between granted and needed permissions, each in the form "get secrets".
type Difference struct {
	// Unused lists the permissions that were granted but never used.
	Unused []string
	// Forbidden lists the requests that were denied.
	Forbidden []string
}

// Check compares a user's permissions in a namespace with its requests in all namespaces since the API server
// started. The user must be one that is listed in test/env/testdata/audit.yaml.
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

// ServeManagedControlPlanes installs the control plane CRDs of AKS and GKE, and that of CK8sConfigTemplates,
// without which the hub cannot use its permissions for them.
func ServeManagedControlPlanes(ctx context.Context, s *env.Server) error {
	v := schema.GroupVersion{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta1"}
	template := schema.GroupVersionKind{Group: "bootstrap.cluster.x-k8s.io", Version: "v1beta2", Kind: "CK8sConfigTemplate"}
	return s.InstallSchemaless(ctx, template,
		v.WithKind("AzureManagedControlPlane"), v.WithKind("AzureASOManagedControlPlane"), v.WithKind("GCPManagedControlPlane"))
}

// Compare compares RBAC rules with audited requests.
func Compare(rules []authorizationv1.ResourceRule, requests []auditv1.Event) Difference {
	var d Difference
	used := map[string]bool{}
	for _, r := range requests {
		if r.ObjectRef == nil {
			continue // This is a non-resource URL.
		}
		group, resource := r.ObjectRef.APIGroup, path.Join(r.ObjectRef.Resource, r.ObjectRef.Subresource)
		if r.Annotations["authorization.k8s.io/decision"] == "forbid" {
			d.Forbidden = append(d.Forbidden, permission(r.Verb, group, resource, r.ObjectRef.Name))
		}
		used[permission(r.Verb, group, resource, "")], used[permission(r.Verb, group, "*", "")] = true, true
		used[permission(r.Verb, group, resource, r.ObjectRef.Name)] = true
		// Such a watch starts with a list. Kubernetes before 1.34 refuses it, and the client then sends a list and
		// a watch.
		if strings.Contains(r.RequestURI, "sendInitialEvents=true") {
			used[permission("list", group, resource, "")], used[permission("list", group, "*", "")] = true, true
		}
	}
	for _, rule := range list(rules) {
		if !used[rule] {
			d.Unused = append(d.Unused, rule)
		}
	}
	slices.Sort(d.Forbidden)
	d.Forbidden = slices.Compact(d.Forbidden)
	return d
}

// list returns each permission in the rules once, except the self-reviews that every user may create, and the ClusterTrustBundles that
// Kubernetes lets every ServiceAccount read.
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
			for _, resource := range slices.DeleteFunc(slices.Clone(rule.Resources), isPublic) {
				for _, verb := range rule.Verbs {
					for _, name := range names {
						all = append(all, permission(verb, group, resource, name))
					}
				}
			}
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

func isPublic(resource string) bool { return resource == "clustertrustbundles" }

// permission formats a permission, such as "patch machines.cluster.x-k8s.io" or, for one object, "get namespaces
// kube-system".
func permission(verb, group, resource, name string) string {
	return strings.TrimSpace(verb + " " + schema.GroupResource{Group: group, Resource: resource}.String() + " " + name)
}
