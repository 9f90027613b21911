// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// This file models the rules of config/member/guard.yaml that go by the hub's records, as a GitOps tool meets them.
// test/integration/api runs the admission policy itself.

const guardDenial = "ValidatingAdmissionPolicy 'windlass-member-guard' denied request"

// earlierValues returns the entries of a Cluster's record, such as amiID=jan.
func earlierValues(cluster *unstructured.Unstructured) []string {
	return strings.FieldsFunc(cluster.GetAnnotations()[earlierValuesKey], func(r rune) bool { return r == ',' })
}

// guardRefusal returns the error for the values of a file that would undo an upgrade; empty for any others.
func (o Owner) guardRefusal(values map[string]string) string {
	mc, _ := o.env.objects.get(key{hubServer, "ManagementCluster", Namespace, o.cluster.server}).(*fleetv1.ManagementCluster)
	if mc == nil || !mc.Spec.GuardVersions {
		return ""
	}
	version := values["version"]
	refuse := func(resource string, refused *unstructured.Unstructured) string {
		if refused.GetAnnotations()[fleetv1.AllowVersionAnnotation] == version {
			return ""
		}
		return fmt.Sprintf("%s: this change would undo an upgrade. To go back on purpose, first run: kubectl annotate %s %s -n %s --overwrite %s=%s",
			guardDenial, resource, refused.GetName(), refused.GetNamespace(), fleetv1.AllowVersionAnnotation, version)
	}
	isReverted := func(u *unstructured.Unstructured) bool { return u.GetAnnotations()[revertedVersionKey] == version }
	if o.hasClass() {
		if returnsToEarlierValue(o.object(), o.rendered(values)) || isReverted(o.object()) {
			return refuse("clusters.cluster.x-k8s.io", o.object())
		}
		return ""
	}
	for _, g := range o.env.groupsOf(o.cluster) {
		verified := g.object.GetAnnotations()[verifiedVersionKey]
		goesBack := verified != "" && CompareVersions(version, verified) < 0 && CompareVersions(version, g.version()) < 0
		if !goesBack && !isReverted(g.object) {
			continue
		}
		if refusal := refuse(strings.ToLower(g.object.GetKind()), g.object); refusal != "" {
			return refusal
		}
	}
	return ""
}

func returnsToEarlierValue(before, after *unstructured.Unstructured) bool {
	if before.GetAnnotations()[pendingCommitKey] != "" {
		return false
	}
	previous, current := variablesOf(before), variablesOf(after)
	return slices.ContainsFunc(changedVariables(previous, current), func(at variableAt) bool {
		return slices.Contains(earlierValues(before), at.String()+"="+current[at])
	})
}
