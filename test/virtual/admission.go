// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"
	utilversion "k8s.io/apimachinery/pkg/util/version"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/remote/member"
)

// Admit applies the permissions of Windlass and the webhook of Cluster API to a write. after is nil for a deletion.
func (c *hooks) Admit(ctx context.Context, before, after client.Object) error {
	old, is := before.(*unstructured.Unstructured)
	if !is || isMachineTemplate(old.GetKind()) {
		return nil
	}
	next, _ := after.(*unstructured.Unstructured)
	k := keyOf(c.server, old)
	if c.process != nil && !permitted(c.env.members[c.server], old, next) {
		return apierrors.NewForbidden(schema.GroupResource{Resource: k.kind}, k.name,
			errors.New("Windlass may not make this change")) //nolint:staticcheck // a name
	}
	if c.process != nil && next != nil {
		if err := c.admitVersion(k, old, next); err != nil {
			return err
		}
	}
	if next == nil || text(next, "spec", "topology", "version") == "" {
		return nil
	}
	if problem := c.env.validateTopology(ctx, k, old, next); problem != "" {
		return apierrors.NewInvalid(Kinds.Cluster.GroupKind(), k.name, field.ErrorList{field.Forbidden(field.NewPath("spec", "topology"), problem)})
	}
	return nil
}

var plainName = regexp.MustCompile(`^[A-Za-z0-9/][-A-Za-z0-9._:/@+ ]*$`)

func permitted(mc ManagementCluster, before, after *unstructured.Unstructured) bool {
	if after == nil {
		return !mc.OldPermissions && text(before, "status", "nodeRef", "name") == ""
	}
	previous, current := variablesOf(before), variablesOf(after)
	for _, at := range changedVariables(previous, current) {
		if _, existed := previous[at]; !existed || !slices.Contains(mc.Variables, at.field) || !plainName.MatchString(current[at]) {
			return false
		}
	}
	return !mc.OldPermissions || before.GetAnnotations()[capi.PausedAnnotation] == after.GetAnnotations()[capi.PausedAnnotation]
}

func (e *Env) validateTopology(ctx context.Context, k key, before, after *unstructured.Unstructured) (problem string) {
	name := text(after, "spec", "topology", "classRef", "name")
	class := e.Object(k.server, classKind.Kind, name)
	if class == nil {
		return fmt.Sprintf("ClusterClass %s/%s not found", k.namespace, name)
	}
	if flag(class, "spec", "broken") {
		warn(ctx, fmt.Sprintf("Cluster refers to ClusterClass %s/%s, but this ClusterClass hasn't been successfully reconciled. "+
			"Cluster topology has not been fully validated. Please take a look at the ClusterClass status", k.namespace, name))
	}
	from, to := text(before, "spec", "topology", "version"), text(after, "spec", "topology", "version")
	switch _, unchecked := after.GetAnnotations()[capi.SkipVersionCheckAnnotation]; {
	case unchecked:
		warn(ctx, fmt.Sprintf("Skipping version validation for Cluster because annotation %q is set.", capi.SkipVersionCheckAnnotation))
	case from == to:
		return ""
	case utilversion.MustParseSemantic(to).LessThan(utilversion.MustParseSemantic(from)):
		return fmt.Sprintf("version cannot be decreased from %q to %q", from, to)
	case slices.ContainsFunc(e.groupsOf(k), func(g *group) bool { return g.version() != from || g.upgrading() }):
		return "version cannot be changed: the cluster is still completing a previous upgrade"
	}
	return ""
}

func warn(ctx context.Context, text string) {
	member.WarningHandler{}.HandleWarningHeaderWithContext(ctx, 299, "", text)
}
