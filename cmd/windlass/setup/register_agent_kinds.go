// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"fmt"
	"regexp"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/windlass-dev/windlass/engine/capi"
)

// customKind matches Kind.group. The group of a CRD has at least one dot.
var customKind = regexp.MustCompile(`^[A-Z][A-Za-z0-9]*(\.[a-z0-9][-a-z0-9]*){2,}$`)

func validateKinds(kinds []string) error {
	for _, kind := range kinds {
		if !customKind.MatchString(kind) {
			return fmt.Errorf("--engine-control-plane-kinds %q must be a kind with its group, for example KubeadmControlPlane.%s", kind, capi.ControlPlaneGroup)
		}
	}
	return nil
}

// kinds returns the control plane kinds that the agent upgrades.
func (a Agent) kinds() []string {
	if len(a.ControlPlaneKinds) > 0 {
		return a.ControlPlaneKinds
	}
	var kinds []string
	for _, kind := range capi.DefaultControlPlanes() {
		kinds = append(kinds, kind.String())
	}
	return kinds
}

// allowKinds extends a role or an admission policy to the agent's control plane kinds.
func (r Registration) allowKinds(o *unstructured.Unstructured) error {
	if !r.hasAgent() {
		return nil
	}
	for _, kind := range r.Agent.ControlPlaneKinds {
		// Cluster API requires that a CRD is named after the plural of its kind.
		resource, _ := meta.UnsafeGuessKindToResource(schema.ParseGroupKind(kind).WithVersion(""))
		if err := allowResource(o, resource.GroupResource()); err != nil {
			return err
		}
	}
	return nil
}

func allowResource(o *unstructured.Unstructured, resource schema.GroupResource) error {
	groups, resources := []string{resource.Group}, []string{resource.Resource}
	grant := func(verbs ...string) error {
		return edit(o, func(role *rbacv1.ClusterRole) {
			role.Rules = append(role.Rules, rbacv1.PolicyRule{APIGroups: groups, Resources: resources, Verbs: verbs})
		})
	}
	switch name := objectKey(o); {
	case name == "ClusterRole "+agentAccount:
		return grant("get", "list", "watch", "patch")
	case name == "ClusterRole windlass-member-upgrade":
		return grant("get", "patch")
	case resource.Group == capi.ControlPlaneGroup: // the following objects cover this whole group
	case name == "ClusterRole "+readRole:
		return grant("list", "watch")
	case name == "ValidatingAdmissionPolicy "+writesPolicy:
		return edit(o, func(p *admissionv1.ValidatingAdmissionPolicy) {
			rule := p.Spec.MatchConstraints.ResourceRules[0]
			rule.APIGroups, rule.Resources = groups, resources
			p.Spec.MatchConstraints.ResourceRules = append(p.Spec.MatchConstraints.ResourceRules, rule)
		})
	}
	return nil
}
