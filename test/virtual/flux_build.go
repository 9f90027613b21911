// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"path"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// This file models the ways in which a Kustomization reacts to a commit that renames the templates of a cluster.

// PruneAnnotation with the value "disabled" keeps an object that is no longer in Git.
const PruneAnnotation = "kustomize.toolkit.fluxcd.io/prune"

// PatchOf returns the path of a Kustomize patch. Its content is the image after which the template that it targets is named.
func PatchOf(cluster string) string { return path.Join(path.Dir(FileOf(cluster)), "patch.txt") }

// buildError is empty unless the target of the patch has been renamed.
func (o Owner) buildError(c GitCommit) string {
	target := c.files[PatchOf(o.cluster.name)]
	if target == "" || target == valuesIn(c.files[FileOf(o.cluster.name)])["image"] {
		return ""
	}
	return "kustomize build failed: no matches for the target of a patch, " + target
}

// EnablePruning sets spec.prune of the Kustomization, and labels the current machine templates as its objects. It returns their names.
func (o Owner) EnablePruning() (templates []string) {
	o.editTool(func(u *unstructured.Unstructured) error {
		return unstructured.SetNestedField(u.Object, true, "spec", "prune")
	})
	for _, g := range o.env.groupsOf(o.cluster) {
		before := o.env.Object(o.cluster.server, templateKind.Kind, g.template())
		after := before.DeepCopy()
		after.SetLabels(map[string]string{kustomizationKind.Group + "/name": o.cluster.name, kustomizationKind.Group + "/namespace": ClusterNamespace})
		o.env.update(o.cluster.server, before, after)
		templates = append(templates, g.template())
	}
	return templates
}

// prune deletes the templates of the previous image. Like Flux, it ignores their owners.
func (o Owner) prune(previousImage string) {
	if tool := o.toolObject(kustomizationKind); tool == nil || !flag(tool, "spec", "prune") {
		return
	}
	for _, g := range o.env.groupsOf(o.cluster) {
		old := o.env.Object(o.cluster.server, templateKind.Kind, g.object.GetName()+"-"+checksum(previousImage))
		if old != nil && old.GetName() != g.template() && !strings.EqualFold(old.GetAnnotations()[PruneAnnotation], "disabled") {
			o.env.delete(o.cluster.server, old)
		}
	}
}

// RestoreTemplates applies the machine templates of an earlier image again.
func (o Owner) RestoreTemplates(image string) {
	for _, g := range o.env.groupsOf(o.cluster) {
		g.chartTemplate(image)
	}
}
