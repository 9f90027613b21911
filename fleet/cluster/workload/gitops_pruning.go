// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"context"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/policy"
)

// A commit gives a changed template a new name, and Flux and Helm delete the object with the old one. The MachineSet of a held pool
// still refers to that, so it cannot replace a lost worker. Argo CD keeps an object that has an owner, as each template does.

const (
	pruneKey          = "kustomize.toolkit.fluxcd.io/prune"
	resourcePolicyKey = "helm.sh/resource-policy"
)

// PoolTemplate is the machine template or the bootstrap template of a pool with some version.
type PoolTemplate struct {
	capi.Ref

	Version string
}

// WithTemplates adds a warning about the templates of pools that the tool would delete. Those of a ClusterClass are copies, which Cluster
// API deletes itself.
func (t Tool) WithTemplates(ctx context.Context, get Getter, cluster capi.Cluster, templates []PoolTemplate) (Tool, error) {
	if cluster.Class != "" || ToolRefOf(cluster.Labels, cluster.Annotations).Kind == application {
		return t, nil
	}
	var names, annotations []string
	for i, p := range templates {
		if p.Name == "" || slices.Index(templates, p) < i { // Pools often share a template.
			continue
		}
		template, err := get(ctx, cluster.Namespace, p.Ref)
		if err != nil && !apierrors.IsForbidden(err) {
			return t, err
		}
		if annotation := t.missingAnnotation(template, p.Version); annotation != "" {
			names = append(names, p.Kind+"/"+p.Name)
			annotations = append(annotations, annotation)
			t.prunedTemplate = &stampedTemplate{StampedObject{p.Ref, cluster.Namespace}, object{}.stampOf(template)}
		}
	}
	if len(names) > 0 {
		slices.Sort(annotations)
		t.pruning = fmt.Sprintf("a commit that renames %s deletes the old template, so a held pool cannot replace a lost worker; add the annotation %s, "+
			"or let the CLI add it (docs/platforms/gitops.md)", policy.JoinNames(names), strings.Join(slices.Compact(annotations), " or "))
	}
	return t, nil
}

// missingAnnotation returns the annotation that would keep a template after an upgrade from a version. It is empty if the template is
// nil, or needs none.
func (t Tool) missingAnnotation(template *unstructured.Unstructured, version string) string {
	if template == nil || !changesWithRelease(template, version) {
		return ""
	}
	labels, annotations := template.GetLabels(), template.GetAnnotations()
	switch applier := ToolRefOf(labels, annotations); applier.Kind {
	case helmRelease, plainHelm:
		if annotations[resourcePolicyKey] != "keep" {
			return resourcePolicyKey + ": keep"
		}
	case kustomization:
		kept := strings.EqualFold(annotations[pruneKey], "disabled") || strings.EqualFold(labels[pruneKey], "disabled")
		neverPrunes := slices.ContainsFunc(t.chain, func(o object) bool { return o.ref == applier && !o.Spec.Prune })
		if !kept && !neverPrunes {
			return pruneKey + ": disabled"
		}
	}
	return ""
}

// changesWithRelease reports whether a template has a node image or the version. An upgrade has no reason to rename any other.
func changesWithRelease(template *unstructured.Unstructured, version string) bool {
	if len(nodeimage.Read(template, nil).Images) > 0 {
		return true
	}
	number, _, _ := strings.Cut(strings.TrimPrefix(version, "v"), "+")
	content := fmt.Sprint(template.GetName(), " ", template.Object["spec"])
	hasNumber := strings.Contains(content, number) || strings.Contains(content, strings.ReplaceAll(number, ".", "-"))
	return number != "" && hasNumber
}
