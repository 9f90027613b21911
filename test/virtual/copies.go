// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"errors"
	"maps"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

const copyLabel = "windlass.dev/copy-for"

// RegisterTemplates sets the kinds of machine templates that Windlass may copy, in its role and in the ManagementCluster.
func (e *Env) RegisterTemplates(managementCluster string, kinds ...string) {
	mc := e.members[managementCluster]
	mc.CopyTemplates = kinds
	e.members[managementCluster] = mc
	Edit(e, managementCluster, func(mc *fleetv1.ManagementCluster) { mc.Spec.CopyTemplates = kinds })
	e.probe(managementCluster)
}

func isMachineTemplate(kind string) bool { return strings.HasSuffix(kind, "MachineTemplate") }

// authorize applies the role of Windlass to a request for machine templates, other than a get.
func (mc ManagementCluster) authorize(verb, kind, name string) error {
	granted := slices.Contains(mc.CopyTemplates, kind) && slices.Contains([]string{"lists", "creates", "deletes"}, verb)
	if granted || !isMachineTemplate(kind) {
		return nil
	}
	return apierrors.NewForbidden(schema.GroupResource{Group: templateKind.Group, Resource: kind}, name, errors.New("the role does not allow it"))
}

// Copies returns the names of the machine templates that have the label of a copy.
func (e *Env) Copies(managementCluster string) (names []string) {
	for _, o := range e.copies(managementCluster) {
		names = append(names, o.GetName())
	}
	return names
}

func (e *Env) copies(server string) (all []*unstructured.Unstructured) {
	for _, kind := range slices.Sorted(maps.Keys(e.objects[server])) {
		if isMachineTemplate(kind) {
			all = append(all, e.Objects(server, kind)...)
		}
	}
	return slices.DeleteFunc(all, func(o *unstructured.Unstructured) bool { return o.GetLabels()[copyLabel] == "" })
}

// reconcileMachineSets keeps a MachineSet for each template that has workers, in clusters with an Infrastructure or a Snap.
func (e *Env) reconcileMachineSets(cluster key, groups []*group) {
	needed := map[string]bool{}
	for _, g := range groups {
		modeled := g.infrastructure() != nil || g.snap() != nil
		if g.isControlPlane() || !modeled {
			continue
		}
		for _, m := range g.machines {
			template := text(m, "spec", "infrastructureRef", "name")
			name := g.object.GetName() + "-" + checksum(template)
			if needed[name] = true; e.Object(cluster.server, Kinds.MachineSet.Kind, name) != nil {
				continue
			}
			kind := text(g.object, "spec", "template", "spec", "infrastructureRef", "kind")
			ref := fields{"apiGroup": templateKind.Group, "kind": kind, "name": template}
			labels := map[string]string{capi.ClusterNameLabel: cluster.name, capi.DeploymentNameLabel: g.object.GetName()}
			spec := fields{"clusterName": cluster.name, "template": fields{"spec": fields{"infrastructureRef": ref}}}
			set := object(Kinds.MachineSet, name, labels, spec)
			g.copyTemplateAnnotations(set)
			e.create(cluster.server, set)
		}
	}
	for _, set := range e.objectsOf(cluster, Kinds.MachineSet.Kind) {
		if !needed[set.GetName()] {
			e.RemoveObject(cluster.server, Kinds.MachineSet.Kind, set.GetName())
		}
	}
}
