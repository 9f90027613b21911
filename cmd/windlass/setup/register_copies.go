// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// copiesRole is the name of each object in config/member/copies.yaml.
	copiesRole = "windlass-member-copies"
	// maxCopiedKinds and maxKindLength are the limits of spec.copyTemplates.
	maxCopiedKinds, maxKindLength = 16, 128
)

var (
	templateKind = regexp.MustCompile(`^[A-Z][A-Za-z0-9]*Template([.][-a-z0-9]+)*$`)
	// otherTemplateKind matches the templates of Cluster API that are not those of machines.
	otherTemplateKind = regexp.MustCompile(`(Cluster|Config|ControlPlane|MachinePool)Template\b`)
)

func isMachineTemplate(kind string) bool {
	return templateKind.MatchString(kind) && !otherTemplateKind.MatchString(kind) && len(kind) <= maxKindLength
}

func (r Registration) copiesTemplates() bool {
	return r.replacesMachines() && len(r.Spec.CopyTemplates) > 0
}

// allowCopies writes the kinds into the role and the admission policy. It runs after personalize, which could rename their groups.
func (r Registration) allowCopies(o *unstructured.Unstructured) error {
	switch name := copiesRole + r.Identity.Suffix; objectKey(o) {
	case "ClusterRole " + name:
		return edit(o, func(role *rbacv1.ClusterRole) {
			for _, kind := range r.Spec.CopyTemplates {
				resource := templateResource(kind)
				role.Rules = append(role.Rules, rbacv1.PolicyRule{
					APIGroups: []string{resource.Group}, Resources: []string{resource.Resource}, Verbs: []string{"get", "list", "create", "delete"},
				})
			}
		})
	case "ValidatingAdmissionPolicy " + name:
		return edit(o, func(p *admissionv1.ValidatingAdmissionPolicy) {
			rule := &p.Spec.MatchConstraints.ResourceRules[0]
			for _, kind := range r.Spec.CopyTemplates {
				if group := templateResource(kind).Group; !slices.Contains(rule.APIGroups, group) {
					rule.APIGroups = append(rule.APIGroups, group)
				}
			}
		})
	}
	return nil
}

// missingCopyFlags returns the flag that would confirm spec.copyTemplates, if that is not given, and has a kind of machine template that
// the management cluster does not let the hub create.
func (m Member) missingCopyFlags(ctx context.Context, r Registration, given Settings, granted grants) ([]string, error) {
	if !r.copiesTemplates() || given.CopyTemplates != nil {
		return nil, nil
	}
	var role rbacv1.ClusterRole
	if err := m.Get(ctx, client.ObjectKey{Name: copiesRole + r.Identity.Suffix}, &role); client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("reading the RBAC permissions in the management cluster: %w", err)
	}
	lacks := func(kind string) bool {
		resource := templateResource(kind)
		return !slices.ContainsFunc(role.Rules, func(rule rbacv1.PolicyRule) bool {
			return slices.Contains(rule.APIGroups, resource.Group) && slices.Contains(rule.Resources, resource.Resource) &&
				slices.Contains(rule.Verbs, "create")
		})
	}
	if granted.covers(copiesRole, granted[readRole]) && !slices.ContainsFunc(r.Spec.CopyTemplates, lacks) {
		return nil, nil
	}
	return []string{"--copy-templates=" + strings.Join(r.Spec.CopyTemplates, ",")}, nil
}
