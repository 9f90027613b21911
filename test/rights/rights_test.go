// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rights_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	authorizationv1 "k8s.io/api/authorization/v1"
	auditv1 "k8s.io/apiserver/pkg/apis/audit/v1"

	"github.com/windlass-dev/windlass/test/rights"
)

func TestCompareFindsUnusedAndMissingPermissions(t *testing.T) {
	may := func(group, resource string, names []string, verbs ...string) authorizationv1.ResourceRule {
		return authorizationv1.ResourceRule{
			APIGroups: []string{group}, Resources: []string{resource}, ResourceNames: names, Verbs: verbs,
		}
	}
	did := func(verb, resource, name string) auditv1.Event {
		return auditv1.Event{Verb: verb, ObjectRef: &auditv1.ObjectReference{Resource: resource, Name: name}}
	}
	status := did("patch", "pods", "a")
	status.ObjectRef.Subresource = "status"
	streamed := did("watch", "pods", "")
	streamed.RequestURI = "/api/v1/pods?sendInitialEvents=true&watch=true"
	refused := did("get", "secrets", "a")
	refused.Annotations = map[string]string{"authorization.k8s.io/decision": "forbid"}
	for name, c := range map[string]struct {
		rules    []authorizationv1.ResourceRule
		requests []auditv1.Event
		want     rights.Difference
	}{
		"all are used": {
			rules:    []authorizationv1.ResourceRule{may("", "pods", nil, "get", "watch")},
			requests: []auditv1.Event{did("get", "pods", "a"), did("watch", "pods", ""), {Verb: "get", RequestURI: "/version"}},
		},
		"one is unused, although two roles grant it": {
			rules:    []authorizationv1.ResourceRule{may("apps", "deployments", nil, "get", "list"), may("apps", "deployments", nil, "get")},
			requests: []auditv1.Event{did("get", "deployments", "a")}, // of another group
			want:     rights.Difference{Unused: []string{"get deployments.apps", "list deployments.apps"}},
		},
		"for one object, and another was read": {
			rules:    []authorizationv1.ResourceRule{may("", "namespaces", []string{"a", "b"}, "get")},
			requests: []auditv1.Event{did("get", "namespaces", "a")},
			want:     rights.Difference{Unused: []string{"get namespaces b"}},
		},
		"a subresource is another resource": {
			rules:    []authorizationv1.ResourceRule{may("", "pods", nil, "patch"), may("", "pods/status", nil, "patch")},
			requests: []auditv1.Event{status},
			want:     rights.Difference{Unused: []string{"patch pods"}},
		},
		"a watch that starts with a list": {
			rules:    []authorizationv1.ResourceRule{may("", "pods", nil, "list", "watch")},
			requests: []auditv1.Event{streamed},
		},
		"self-reviews are ignored": {
			rules: []authorizationv1.ResourceRule{may("authorization.k8s.io", "selfsubjectaccessreviews", nil, "create")},
		},
		"something was forbidden, twice": {
			requests: []auditv1.Event{refused, refused},
			want:     rights.Difference{Forbidden: []string{"get secrets a"}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(c.want, rights.Compare(c.rules, c.requests)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
