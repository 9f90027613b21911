// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package drive

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/remote/member"
)

// Version is the target that is requested from Cluster API.
type Version struct {
	// Version is the Kubernetes version of all machines, such as v1.34.2.
	Version string
	// Class is the ClusterClass to switch to. If it is empty, the cluster keeps its current class.
	Class string
	// PreviousTemplate is recorded on a MachineDeployment that gets another template, if it is not empty.
	PreviousTemplate string
	// Variables is nil for a target without variables, whose write removes the record of earlier ones.
	Variables *Variables
}

// Replace makes Cluster API replace the machines of a node group with machines of the given version. With a
// ClusterClass, the version is set for the whole cluster, and Cluster API upgrades one node group after another.
func (m Member) Replace(ctx context.Context, seen capi.Cluster, o NodeGroup, v Version) error {
	if _, err := m.readClaimed(ctx, seen); err != nil {
		return err
	}
	if err := m.MayWrite(); err != nil {
		return fmt.Errorf("requesting %s: %w", v.Version, err)
	}
	err := m.writeVersion(ctx, seen, o, v)
	if isStale(err) {
		return fmt.Errorf("requesting %s: %w", v.Version, ErrStale)
	}
	return err
}

// Unmark removes the annotation that Replace has written together with the version.
func (m Member) Unmark(ctx context.Context, seen capi.Cluster, o NodeGroup) error {
	return m.patchGroup(ctx, seen, o, remove(workload.ReplacingKey))
}

// ForgetTemplate removes the record of a MachineDeployment's previous template.
func (m Member) ForgetTemplate(ctx context.Context, seen capi.Cluster, o NodeGroup) error {
	return m.patchGroup(ctx, seen, o, remove(workload.PreviousTemplateKey))
}

// Refusal returns why Cluster API would refuse a Replace, or warns against it; empty if it does neither. It changes nothing.
func (m Member) Refusal(ctx context.Context, seen capi.Cluster, o NodeGroup, v Version) (string, error) {
	var warnings []string
	err := m.writeVersion(member.CollectWarnings(ctx, &warnings), seen, o, v, client.DryRunAll)
	if err == nil && len(warnings) > 0 {
		return m.relevantWarning(ctx, seen, o, warnings)
	}
	refused := apierrors.APIStatus(nil)
	switch {
	case err == nil, apierrors.IsConflict(err), apierrors.IsNotFound(err): // The next reconcile sees the changed object.
		return "", nil
	case apierrors.IsInvalid(err) && errors.As(err, &refused):
		return "Cluster API rejected the change: " + refused.Status().Message, nil
	case apierrors.IsForbidden(err) && errors.As(err, &refused):
		return "Cluster API rejected the change: " + refused.Status().Message + "; if the hub lacks a permission, register the management cluster again", nil
	}
	return "", err
}

// relevantWarning returns a warning about the ClusterClass, or one that the change causes. Others, such as deprecations, come with every
// write to the object.
func (m Member) relevantWarning(ctx context.Context, seen capi.Cluster, o NodeGroup, warnings []string) (string, error) {
	if seen.Class != "" {
		o = NodeGroup{Meta: seen.Meta, GVK: m.Kinds.Cluster}
	}
	var always []string
	if err := m.merge(member.CollectWarnings(ctx, &always), o.GVK, o.Meta, nil, nil, client.DryRunAll); err != nil {
		return "", fmt.Errorf("comparing the warnings of %s %s: %w", o.GVK.Kind, o.Key(), err)
	}
	for _, text := range warnings {
		if !slices.Contains(always, text) || strings.Contains(text, "ClusterClass") {
			return "the dry run returns a warning: " + text, nil
		}
	}
	return "", nil
}

// writeVersion writes a version to the field from which Cluster API reads it.
func (m Member) writeVersion(ctx context.Context, seen capi.Cluster, o NodeGroup, v Version, options ...client.PatchOption) error {
	kind, of, spec := o.GVK, o.Meta, object{"version": v.Version}
	switch {
	case v.Variables != nil && len(v.Variables.Changes) > 0:
		return m.writeVariables(ctx, seen, v, options...)
	case seen.Class != "":
		kind, of = m.Kinds.Cluster, seen.Meta
		if v.Class != "" {
			_ = unstructured.SetNestedField(spec, v.Class, m.ClassField()[2:]...) // below spec.topology, which is a map
		}
		spec = object{"topology": spec}
	case kind == m.Kinds.MachineDeployment, kind == m.Kinds.MachinePool:
		spec = object{"template": object{"spec": spec}}
	}
	annotations := set(workload.ReplacingKey, m.Holder.String())
	if v.PreviousTemplate != "" && o.Template.Name != "" {
		annotations[workload.PreviousTemplateKey] = new(v.PreviousTemplate + "," + o.Template.Name)
	}
	if v.Variables == nil && of.Annotations[workload.PreviousVariablesKey] != "" {
		annotations[workload.PreviousVariablesKey] = nil
	}
	return m.merge(ctx, kind, of, annotations, withTemplate(spec, o.Template), options...)
}

// ClassField is the path of the ClusterClass's name in the served version of a Cluster.
func (m Member) ClassField() []string {
	if m.Kinds.Cluster.Version == "v1beta1" {
		return []string{"spec", "topology", "class"}
	}
	return []string{"spec", "topology", "classRef", "name"}
}
