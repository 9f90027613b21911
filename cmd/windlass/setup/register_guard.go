// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"context"
	"errors"
	"fmt"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/version"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// guardPolicy is the name of each object in config/member/guard.yaml.
const guardPolicy = "windlass-member-guard"

// guardsVersions reports whether an admission policy keeps other clients from undoing the hub's upgrades.
func (r Registration) guardsVersions() bool { return r.replacesMachines() && r.Spec.GuardVersions }

func checkGuardVersions(r Registration) error {
	if r.Spec.GuardVersions && !r.replacesMachines() {
		return errors.New("--guard-versions requires --cluster-api and --access Upgrade")
	}
	return nil
}

// limitGuard limits the guard to the namespaces of the registration. It runs after personalize, which could rename them.
func (r Registration) limitGuard(o *unstructured.Unstructured) error {
	if len(r.Spec.Namespaces) == 0 || objectKey(o) != "ValidatingAdmissionPolicyBinding "+guardPolicy+r.Identity.Suffix {
		return nil
	}
	return edit(o, func(b *admissionv1.ValidatingAdmissionPolicyBinding) {
		named := metav1.LabelSelectorRequirement{Key: corev1.LabelMetadataName, Operator: metav1.LabelSelectorOpIn, Values: r.Spec.Namespaces}
		b.Spec.MatchResources = &admissionv1.MatchResources{
			NamespaceSelector: &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{named}},
		}
	})
}

// missingGuardFlag returns --guard-versions if the registration asks for a guard that is neither given nor installed. A guard restricts
// the other clients of the management cluster, so an edit on the hub alone must not add one.
func (m Member) missingGuardFlag(ctx context.Context, r Registration, given Settings) ([]string, error) {
	if !r.guardsVersions() || given.GuardVersions != nil {
		return nil, nil
	}
	if found, err := m.hasGuard(ctx, r.Identity); found || err != nil {
		return nil, err
	}
	return []string{"--guard-versions"}, nil
}

// hasGuard is also true if the management cluster has no admission policies, so that a guard would change nothing.
func (m Member) hasGuard(ctx context.Context, id Identity) (bool, error) {
	err := m.Get(ctx, client.ObjectKey{Name: guardPolicy + id.Suffix}, &admissionv1.ValidatingAdmissionPolicyBinding{})
	switch {
	case err == nil, meta.IsNoMatchError(err):
		return true, nil
	case apierrors.IsNotFound(err):
		return false, nil
	}
	return false, fmt.Errorf("reading the admission policies of the management cluster: %w", err)
}

// describeGuard describes the guard in a management cluster with this version of Kubernetes.
func describeGuard(serverVersion string) string {
	if v, err := version.ParseGeneric(serverVersion); err == nil && v.LessThan(version.MajorMinor(1, 30)) {
		return "Warning: --guard-versions has no effect before Kubernetes 1.30. After you have upgraded the management cluster, register " +
			"it again with that flag."
	}
	return "An admission policy keeps other clients, such as kubectl and Helm, from undoing the hub's upgrades."
}
