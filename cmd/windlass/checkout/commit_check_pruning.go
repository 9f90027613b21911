// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
)

// A held pool makes its machines from the template that it had before the commit. Flux and Helm delete a template that is no longer
// rendered. Argo CD keeps it, because it has an owner.

const (
	resourcePolicyKey = "helm.sh/resource-policy"
)

func renamesTemplate(e commit.Edit) bool {
	return isTemplateKind(e.Document.Kind) && e.Field == "/metadata/name"
}

// renamedBy returns the templates whose names are edited, for a commit whose result cannot be rendered.
func renamedBy(edits []commit.Edit, objects []Object) (renamed []Object) {
	for _, o := range objects {
		if slices.ContainsFunc(edits, func(e commit.Edit) bool {
			return renamesTemplate(e) && e.Document.Kind == o.GetKind() && strings.Contains(o.GetName(), e.Value) // It may get a prefix.
		}) {
			renamed = append(renamed, o)
		}
	}
	return renamed
}

// addPruning names the renamed templates that the tool would delete. It warns only if that is certain, and a pool uses the template.
func addPruning(r *findings.Rendering, wc *fleetv1.WorkloadCluster, objects, renamed []Object) {
	if wc.Status.ClusterClass != "" { // Its pools use copies.
		return
	}
	tool := ptr.Deref(wc.Status.GitOps, fleetv1.GitOpsStatus{})
	for _, template := range renamed {
		applier, annotation, certain := deleterOf(template, tool.Object)
		if applier == "" {
			continue
		}
		condition := ""
		if !certain {
			condition = "with prune: true, "
		}
		finding := fmt.Sprintf("%s%s deletes the old %s, so a held pool that uses it cannot replace a lost worker; add the annotation %s, "+
			"or let the CLI add it (docs/platforms/gitops.md)", condition, applier, nameOf(template), annotation)
		isUsed := slices.ContainsFunc(objects, func(o Object) bool {
			return isPool(o) && slices.Contains(referencesOf(o), referenceTo(template))
		})
		switch {
		case isUsed && tool.Read: // The hub has checked the templates of pools.
		case isUsed && certain:
			r.Warnings = append(r.Warnings, finding)
		case isUsed, !slices.ContainsFunc(objects, isPool): // Other files may declare its pools.
			r.Notes = append(r.Notes, finding)
		}
	}
}

// deleterOf returns the object that deletes a template, or an empty string, and the annotation that prevents it. recorded is the object
// that the inventory names, whose settings are unknown.
func deleterOf(template Object, recorded string) (applier, annotation string, certain bool) {
	applier, certain = recorded, false
	if template.Tool != "" {
		if !template.Pruned {
			return "", "", false
		}
		applier, certain = template.Source, true
	}
	annotations := template.GetAnnotations()
	isKeptByFlux := strings.EqualFold(annotations[pruneKey], "disabled") || strings.EqualFold(template.GetLabels()[pruneKey], "disabled")
	switch {
	case strings.HasPrefix(applier, "Helm") && annotations[resourcePolicyKey] != "keep":
		return applier, resourcePolicyKey + ": keep", true
	case strings.HasPrefix(applier, "Kustomization") && !isKeptByFlux:
		return applier, pruneKey + ": disabled", certain
	}
	return "", "", false
}
